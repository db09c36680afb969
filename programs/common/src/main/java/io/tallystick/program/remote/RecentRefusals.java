package io.tallystick.program.remote;

import io.tallystick.client.LedgerClient;
import io.tallystick.client.SettledTransfer;
import io.tallystick.program.ledger.RefusedTransfers;
import io.tallystick.program.ledger.Settled;
import java.util.ArrayList;
import java.util.List;

/** Reads refused transfers from the newest batches, since no search returns them. */
final class RecentRefusals {
  /** Each batch costs a request, and one of a clearing file has thousands of records. */
  private static final int BATCHES_MAX = 150;

  private static final int RECORDS_MAX = 20_000;

  private RecentRefusals() {}

  static RefusedTransfers read(LedgerClient client, int code, long fromNs) {
    List<Settled> refused = new ArrayList<>();
    long newest = client.api().get("/v1/status").path("sealed_height").asLong();
    long oldestNs = Long.MAX_VALUE;
    long records = 0;
    for (long height = newest; height > 0 && oldestNs >= fromNs; height--) {
      if (newest - height == BATCHES_MAX || records > RECORDS_MAX) {
        return new RefusedTransfers(refused, oldestNs);
      }
      for (SettledTransfer one : client.transfersIn(height)) {
        records++;
        oldestNs = Math.min(oldestNs, one.timestampNs());
        if (one.type().equals("transfer_refused") && one.transfer().code() == code) {
          refused.add(Translation.settled(one));
        }
      }
    }
    return new RefusedTransfers(refused, fromNs);
  }
}

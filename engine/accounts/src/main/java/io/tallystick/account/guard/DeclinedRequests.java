package io.tallystick.account.guard;

import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The newest declines of an account, by request and by transfer. */
final class DeclinedRequests {
  /** A request that is older than this many declines would wait for approvals again. */
  static final int KEPT = 4_096;

  private static final byte[] NO_SIGNATURE = new byte[0];

  private final Map<Id, GuardEvent.Declined> byRequest = new LinkedHashMap<>();
  private final Map<Id, GuardEvent.Declined> byTransfer = new HashMap<>();

  /**
   * Adds a decline. Its signature and reason stay in the journal's event, and are left out here.
   */
  void add(GuardEvent.Declined event) {
    GuardEvent.Declined kept =
        new GuardEvent.Declined(
            event.what(), event.transfer(), event.key(), event.at(), NO_SIGNATURE, "");
    byRequest.put(kept.what(), kept);
    if (!kept.isOfPolicy()) {
      byTransfer.put(kept.transfer(), kept);
    }
    if (byRequest.size() > KEPT) {
      GuardEvent.Declined oldest = byRequest.remove(byRequest.keySet().iterator().next());
      byTransfer.remove(oldest.transfer(), oldest);
    }
  }

  /** A declined policy may be proposed again to follow another version. */
  void forgetPolicies() {
    byRequest.values().removeIf(GuardEvent.Declined::isOfPolicy);
  }

  Optional<GuardEvent.Declined> request(Id what) {
    return Optional.ofNullable(byRequest.get(what));
  }

  /** The decline of any of these request records, whatever else has changed in them. */
  Optional<GuardEvent.Declined> anyOf(byte[] rows) {
    for (int at = 0; at < rows.length && !byTransfer.isEmpty(); at += TransferRequest.BYTES) {
      GuardEvent.Declined found =
          byTransfer.get(new Id(TransferRequest.idHigh(rows, at), TransferRequest.idLow(rows, at)));
      if (found != null) {
        return Optional.of(found);
      }
    }
    return Optional.empty();
  }

  /** Oldest first. */
  List<GuardEvent.Declined> all() {
    return List.copyOf(byRequest.values());
  }
}

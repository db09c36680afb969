package io.tallystick.fx.trades.event;

import io.tallystick.client.UserData;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;

/** A part of a copy of the desk's snapshot. The parts of one copy join to one text. */
public record SnapshotPart(String base64) implements Event {
  private static final Ids IDS = new Ids();

  public static SnapshotPart of(TransferRow row) {
    return new SnapshotPart(row.note());
  }

  /**
   * @param copy the digest of all parts, and the time after which they are sent
   * @param index from 0
   */
  public Posting posting(UserData copy, int index) {
    String key = "snapshot/%s/%d/%d".formatted(KeyedIds.hex(copy.data128()), copy.data64(), index);
    return Posting.of(IDS.of(key), code(), Ops.none(Accounts.SNAPSHOTS, Accounts.TURNED))
        .with(copy)
        .with(note());
  }

  @Override
  public int code() {
    return Code.SNAPSHOT_PART;
  }

  @Override
  public String note() {
    return base64;
  }

  @Override
  public String text() {
    return "A part of a copy of the desk's snapshot.";
  }
}

package io.tallystick.nostro.event.order;

import io.tallystick.nostro.event.BankIds;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Names the folder of a program without a server. A server names its folder in its lease.
 *
 * @param folder see {@code FolderId}
 */
public record FolderClaimed(int folder) implements Event {
  private static final String PREFIX = "folder ";

  public static Optional<FolderClaimed> read(TransferRow row) {
    if (row.code() != Codes.PAY_OUT_FILE || !row.note().startsWith(PREFIX)) {
      return Optional.empty();
    }
    return Optional.of(
        new FolderClaimed(HexFormat.fromHexDigits(row.note().substring(PREFIX.length()))));
  }

  /**
   * @param restoreEpoch of the last recovery, with which the folder may have been lost
   */
  public static Id id(BankIds ids, long restoreEpoch) {
    return ids.of("folder/" + restoreEpoch);
  }

  @Override
  public int code() {
    return Codes.PAY_OUT_FILE;
  }

  @Override
  public String note() {
    return PREFIX + HexFormat.of().toHexDigits(folder);
  }

  @Override
  public String text() {
    return "Orders are written in the folder with the id "
        + HexFormat.of().toHexDigits(folder)
        + '.';
  }
}

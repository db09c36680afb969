package io.tallystick.nostro.payout;

import io.tallystick.base.Lazy;
import io.tallystick.base.TallystickException;
import io.tallystick.nostro.desk.Booker;
import io.tallystick.nostro.event.order.FolderClaimed;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.options.lease.LeasedProgram;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.inbox.FolderId;
import io.tallystick.program.lease.LatestServer;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.Restores;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Keeps orders out of folders from which no bank collects them. The program's folder is that of its
 * latest server, or else that of its first pay-out; a recovery forgets both. An instance serves one
 * command, or one round of a server.
 */
final class FolderCheck {
  private final MemberMoney money;
  private final Ledger ledger;
  private final Optional<Path> folder;
  private final Lazy<Optional<LatestServer>> server;

  FolderCheck(MemberMoney money, PayOutFolders folders) {
    this.money = money;
    this.ledger = money.ledger();
    this.folder = folders.program();
    this.server =
        new Lazy<>(
            () ->
                LatestServer.of(
                    ledger, LeasedProgram.valueOf(money.program().toUpperCase(Locale.ROOT))));
  }

  /** Whether the ledger knows another folder than this process's. */
  boolean isElsewhere() {
    if (folder.isEmpty()) {
      return false;
    }
    if (server.get().isPresent()) {
      return !server.get().get().worksIn(folder.get());
    }
    return claim().filter(claim -> claim.folder() != FolderId.find(folder.get())).isPresent();
  }

  /**
   * Decides who writes the file of a pay-out. Automatic pay-outs are not booked elsewhere at all,
   * since the active server makes them anyway.
   *
   * @throws TallystickException {@code folder_differs} if no process would write it
   */
  boolean leavesFileToServer(Booker booker) {
    if (!isElsewhere()) {
      return false;
    }
    if (booker == Booker.OPERATOR && server.get().filter(LatestServer::isAnyActive).isPresent()) {
      return true;
    }
    throw ProgramError.FOLDER_DIFFERS.error(
        ("no bank would collect an order from %s, because %s another folder. Run the command with"
                + " that folder, or leave it to serve there. To move to this one, start serve here: see"
                + " docs/banks/payment-orders.md#the-folder-of-orders")
            .formatted(
                folder.orElseThrow(),
                server
                    .get()
                    .map(one -> "the latest server, on " + one + ", has")
                    .orElse("earlier pay-outs were written in")));
  }

  /** Makes this folder the program's, unless the ledger knows one. */
  void claimIfUnknown() {
    if (folder.isEmpty() || server.get().isPresent() || claim().isPresent()) {
      return;
    }
    FolderClaimed claim = new FolderClaimed(FolderId.of(folder.get()));
    if (claim.folder() != FolderId.NONE) {
      Posting row = Posting.of(claimId(), claim.code(), money.none()).with(claim.note());
      // Of two first pay-outs, either may win.
      ledger.submit(List.of(row)).join();
    }
  }

  private Optional<FolderClaimed> claim() {
    return ledger.find(claimId()).flatMap(FolderClaimed::read);
  }

  private Id claimId() {
    return FolderClaimed.id(money.ids(), Restores.lastRestore(ledger.epoch()));
  }
}

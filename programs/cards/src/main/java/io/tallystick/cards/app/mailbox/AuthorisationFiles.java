package io.tallystick.cards.app.mailbox;

import io.tallystick.cards.authorisation.routed.log.PeriodChange;
import io.tallystick.cards.scheme.event.route.RouteAccounts;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.window.WindowReads;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Writes each member's routed authorisations of a window, cut at the transfer that closed it. */
public final class AuthorisationFiles {
  private final Ledger ledger;
  private final Path out;
  private final boolean spreadsheet;

  /**
   * @param out contains a folder for each member
   */
  public AuthorisationFiles(Ledger ledger, Path out, boolean spreadsheet) {
    this.ledger = ledger;
    this.out = out;
    this.spreadsheet = spreadsheet;
  }

  static String name(String member, int window) {
    return member + "-window-" + window + ".authorisations.csv";
  }

  /**
   * Writes some members' files of a closed window; none in a network that has never had a routed
   * range.
   *
   * @throws IOException the first failure in a member's folder, after all others were written
   */
  public List<Path> write(int window, Predicate<String> isWanted) throws IOException {
    if (ledger.cardholderBalances(List.of(RouteAccounts.STEPS)).isEmpty()) {
      return List.of();
    }
    WindowReads reads = new WindowReads(ledger);
    long closedNs = reads.mark(window).orElseThrow().timestampNs();
    List<AuthorisationFile> files = new ArrayList<>();
    List<Path> written = new ArrayList<>();
    List<IOException> failures = new ArrayList<>();
    try {
      for (String member : new Catalogue(ledger).asOf(closedNs).members().keySet()) {
        try {
          if (!member.equals(MemberName.NETWORK) && isWanted.test(member)) {
            files.add(
                new AuthorisationFile(
                    member,
                    MemberFolders.of(out, member).resolve(name(member, window)),
                    spreadsheet));
          }
        } catch (IOException e) {
          failures.add(e);
        }
      }
      if (!files.isEmpty()) {
        PeriodChange.read(
            ledger,
            reads.beganNs(window),
            closedNs,
            change -> files.forEach(file -> file.add(change)));
      }
      for (AuthorisationFile file : files) {
        try {
          written.add(file.finish());
        } catch (IOException e) {
          failures.add(e);
        }
      }
    } finally {
      files.forEach(AuthorisationFile::drop);
    }
    if (!failures.isEmpty()) {
      throw failures.get(0);
    }
    return written;
  }
}

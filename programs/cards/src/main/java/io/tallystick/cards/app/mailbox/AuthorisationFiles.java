package io.tallystick.cards.app.mailbox;

import io.tallystick.cards.authorisation.routed.log.PeriodChange;
import io.tallystick.cards.scheme.card.KeptCards;
import io.tallystick.cards.scheme.event.route.RouteAccounts;
import io.tallystick.cards.scheme.file.CardTokenForm;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.BinRange;
import io.tallystick.cards.scheme.table.Bins;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.cards.scheme.window.WindowReads;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Writes each member's authorisation log of a window, cut at the transfer that closed it. */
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
   * Writes some members' files of a closed window; none in a network that has had neither a routed
   * range nor a kept card.
   *
   * @throws IOException the first failure in a member's folder, after all others were written
   */
  public List<Path> write(int window, Predicate<String> isWanted) throws IOException {
    WindowReads reads = new WindowReads(ledger);
    long closedNs = reads.mark(window).orElseThrow().timestampNs();
    Tables tables = new Catalogue(ledger).asOf(closedNs);
    Set<String> keptIssuers =
        KeptCards.issuerAccounts(ledger, tables.members().values()).stream()
            .map(Accounts::memberOf)
            .collect(Collectors.toSet());
    boolean hasRouted = !ledger.cardholderBalances(List.of(RouteAccounts.STEPS)).isEmpty();
    if (!hasRouted && keptIssuers.isEmpty()) {
      return List.of();
    }
    List<AuthorisationFile> files = new ArrayList<>();
    List<Path> written = new ArrayList<>();
    List<IOException> failures = new ArrayList<>();
    try {
      for (String member : tables.members().keySet()) {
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
        long beganNs = reads.beganNs(window);
        addKept(files, beganNs, closedNs, token -> issuerOf(token, tables.bins(), keptIssuers));
        if (hasRouted) {
          PeriodChange.read(ledger, beganNs, closedNs, change -> add(files, change));
        }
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

  /** An authorisation's row follows those of its messages, so the last row has its state. */
  private static void add(List<AuthorisationFile> files, PeriodChange change) {
    LoggedMessage.ofRouted(change).forEach(message -> files.forEach(file -> file.add(message)));
    files.forEach(file -> file.add(change));
  }

  /** Adds what the acceptor has decided itself, which includes the declines of unknown cards. */
  private void addKept(
      List<AuthorisationFile> files, long afterNs, long toNs, UnaryOperator<String> issuerOf) {
    for (int code : List.of(Code.HOLD, Code.MESSAGE)) {
      ledger.forEach(
          Query.of(code).between(afterNs + 1, toNs),
          row ->
              LoggedMessage.ofKept(row, issuerOf)
                  .ifPresent(message -> files.forEach(file -> file.add(message))));
    }
  }

  /** Empty unless the card's range belongs to an issuer that keeps its cards here. */
  private static String issuerOf(String token, Bins bins, Set<String> keptIssuers) {
    return CardTokenForm.read(token)
        .flatMap(card -> bins.find(card.first()))
        .filter(range -> !range.isRouted())
        .map(BinRange::member)
        .filter(keptIssuers::contains)
        .orElse("");
  }
}

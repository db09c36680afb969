package io.tallystick.cards.app.mailbox;

import io.tallystick.cards.scheme.card.KeptCards;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.cards.scheme.table.SettlementDay;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.cards.scheme.window.WindowReads;
import io.tallystick.cards.settlement.statement.Entry;
import io.tallystick.cards.settlement.statement.SourceFile;
import io.tallystick.cards.settlement.statement.StatementHead;
import io.tallystick.client.Balances;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes members' statements of a window: camt.053 and a CSV with every record. */
public final class Statements {
  private final Ledger ledger;
  private final Path out;
  private final boolean spreadsheet;
  private final WindowReads reads;
  private final Catalogue catalogue;

  /**
   * Statements below a folder, for programs.
   *
   * @param out holds a folder for each member
   */
  public Statements(Ledger ledger, Path out) {
    this(ledger, out, false);
  }

  /**
   * Statements below a folder.
   *
   * @param spreadsheet whether tables are for a spreadsheet
   */
  public Statements(Ledger ledger, Path out, boolean spreadsheet) {
    this.ledger = ledger;
    this.out = out;
    this.spreadsheet = spreadsheet;
    this.reads = new WindowReads(ledger);
    this.catalogue = new Catalogue(ledger);
  }

  /**
   * A statement that was written.
   *
   * @param entries its sums by kind and counterparty
   * @param files the table and the message
   */
  public record Written(StatementHead head, List<Entry> entries, List<Path> files) {
    public Written {
      entries = List.copyOf(entries);
      files = List.copyOf(files);
    }
  }

  /**
   * Writes the statements of all members.
   *
   * @throws IOException the first failure in a member's folder, after all others were written
   */
  public List<Written> write(int window) throws IOException {
    return write(window, any -> true);
  }

  /** The same for some statements. */
  List<Written> write(int window, Predicate<StatementHead> isWanted) throws IOException {
    Settled mark =
        reads
            .mark(window)
            .orElseThrow(
                () ->
                    CardError.WINDOW_NOT_CLOSED.error("window " + window + " was not closed yet"));
    long beganNs = reads.beganNs(window);
    Tables tables = catalogue.asOf(mark.timestampNs());
    Map<String, StatementFiles> byAccount = new TreeMap<>();
    Function<Settled, Optional<SourceFile>> sources = SourceFile.finder(ledger);
    List<Written> written = new ArrayList<>();
    List<IOException> failures = new ArrayList<>();
    try {
      for (StatementHead head : heads(tables, window, beganNs, mark).filter(isWanted).toList()) {
        try {
          Path folder = MemberFolders.of(out, head.member());
          byAccount.put(
              head.account(),
              new StatementFiles(folder, head, tables.bins(), sources, mark, spreadsheet));
        } catch (IOException e) {
          failures.add(e);
        }
      }
      read(byAccount, tables, beganNs + 1, mark.timestampNs());
      for (StatementFiles files : byAccount.values()) {
        try {
          written.add(files.finish());
        } catch (IOException e) {
          failures.add(e);
        }
      }
    } finally {
      byAccount.values().forEach(StatementFiles::drop);
    }
    if (!failures.isEmpty()) {
      throw failures.get(0);
    }
    return written;
  }

  private void read(Map<String, StatementFiles> byAccount, Tables tables, long fromNs, long toNs) {
    if (byAccount.isEmpty()
        || !KeptCards.issuerAccounts(ledger, tables.members().values()).isEmpty()) {
      // Authorisations fill a window with small batches, each of which would cost a request.
      byAccount.forEach((account, files) -> ledger.transfersOf(account, fromNs, toNs, files::add));
      return;
    }
    ledger.transfersIn(
        tables.members().values().stream()
            .flatMap(member -> member.currencies().stream())
            .collect(Collectors.toSet()),
        fromNs,
        toNs,
        settled -> {
          for (String account : List.of(settled.movement().debit(), settled.movement().credit())) {
            Optional.ofNullable(byAccount.get(account)).ifPresent(files -> files.add(settled));
          }
        });
  }

  private Stream<StatementHead> heads(Tables tables, int window, long beganNs, Settled mark) {
    Collection<Member> members = tables.members().values();
    Map<String, Map<String, Balances>> opening = reads.positions(members, beganNs);
    Map<String, Map<String, Balances>> closing = reads.positions(members, mark.timestampNs());
    Stream.Builder<StatementHead> heads = Stream.builder();
    for (Member member : members) {
      for (String currency : member.currencies()) {
        Optional<LocalDate> day =
            tables.settlementDay(currency, mark.time()).map(SettlementDay::day);
        heads.add(
            new StatementHead(
                member,
                currency,
                new StatementHead.Period(
                    window, Instant.ofEpochSecond(0, beganNs), mark.time(), day),
                opening.get(currency).get(member.code()).net(),
                closing.get(currency).get(member.code()).net()));
      }
    }
    return heads.build();
  }
}

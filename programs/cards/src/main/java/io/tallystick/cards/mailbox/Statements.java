package io.tallystick.cards.mailbox;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.card.KeptCards;
import io.tallystick.cards.file.CardRanges;
import io.tallystick.cards.ledger.Accounts;
import io.tallystick.cards.statement.Entry;
import io.tallystick.cards.statement.StatementHead;
import io.tallystick.cards.table.Catalogue;
import io.tallystick.cards.table.Member;
import io.tallystick.cards.table.SettlementDay;
import io.tallystick.cards.table.Tables;
import io.tallystick.cards.window.WindowReads;
import io.tallystick.client.Balances;
import io.tallystick.program.currency.SettlementZones;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Currency;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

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
                    TallystickException.of(
                        ErrorKind.NOT_FOUND,
                        "window_not_closed",
                        "window " + window + " was not closed yet"));
    long beganNs = reads.beganNs(window);
    CardRanges ranges = catalogue.asOf(mark.timestampNs()).bins();
    try (OpenStatements open = new OpenStatements(out, ranges, spreadsheet)) {
      begin(window, beganNs, mark.timestampNs(), isWanted, open);
      if (!open.isEmpty()) {
        read(beganNs + 1, mark.timestampNs(), open);
      }
      return open.finish();
    }
  }

  private void read(long fromNs, long toNs, OpenStatements open) {
    if (KeptCards.issuerAccounts(ledger, catalogue.membersAsOf(toNs)).isEmpty()) {
      ledger.transfers(fromNs, toNs, open::add);
      return;
    }
    // Authorisations fill a window with small batches, each of which would cost a request.
    for (String account : open.accounts()) {
      ledger.transfersOf(account, fromNs, toNs, settled -> open.add(account, settled));
    }
  }

  private void begin(
      int window,
      long beganNs,
      long closedNs,
      Predicate<StatementHead> isWanted,
      OpenStatements open) {
    Tables tables = catalogue.asOf(closedNs);
    List<String> accounts = new ArrayList<>();
    for (Member member : tables.members().values()) {
      member.currencies().forEach(one -> accounts.add(Accounts.position(member.code(), one)));
    }
    Map<String, Balances> opening = ledger.balances(accounts, beganNs);
    Map<String, Balances> closing = ledger.balances(accounts, closedNs);
    Instant closed = instant(closedNs);
    for (Member member : tables.members().values()) {
      for (String currency : member.currencies()) {
        String account = Accounts.position(member.code(), currency);
        StatementHead head =
            new StatementHead(
                member.code(),
                member.name(),
                member.bic(),
                currency,
                Math.max(0, Currency.getInstance(currency).getDefaultFractionDigits()),
                window,
                instant(beganNs),
                closed,
                day(tables, currency, closed),
                opening.get(account).net(),
                closing.get(account).net());
        if (isWanted.test(head)) {
          open.begin(account, head);
        }
      }
    }
  }

  private static LocalDate day(Tables tables, String currency, Instant closed) {
    return tables
        .settlementDay(currency, closed)
        .map(SettlementDay::day)
        .orElse(closed.atZone(SettlementZones.of(currency)).toLocalDate());
  }

  private static Instant instant(long timestampNs) {
    return Instant.ofEpochSecond(0, timestampNs);
  }
}

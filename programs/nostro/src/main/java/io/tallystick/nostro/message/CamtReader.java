package io.tallystick.nostro.message;

import static io.tallystick.nostro.message.ElementTexts.first;

import io.tallystick.nostro.message.StatementBalances.Balance;
import io.tallystick.nostro.message.XmlDocument.Element;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Reads one {@code Rpt} of a camt.052, {@code Stmt} of a camt.053 or {@code Ntfctn} of a camt.054,
 * in all versions from .02 on, and passes on each entry as soon as it ends. The versions differ in
 * the position of status, party and detail amounts; all positions are supported.
 */
final class CamtReader {
  private static final Map<String, ReportKind> REPORTS =
      Map.of("Rpt", ReportKind.INTRADAY, "Stmt", ReportKind.STATEMENT, "Ntfctn", ReportKind.NOTICE);

  /** Booked balances; {@code ITBD} stands between the pages of a statement. */
  private static final Set<String> BALANCES = Set.of("OPBD", "PRCD", "CLBD", "ITBD");

  private static final Set<String> PAGE = Set.of("PgNb", "LastPgInd");
  private static final int BALANCES_MAX = 1_000;
  private static final int HEAD_VALUES_MAX = 2_000;
  private static final String CURRENCY = "Acct/Ccy";

  private final MessageSource source;
  private final ReportKind kind;

  /** {@code GrpHdr/MsgPgntn}: version .02 numbers the pages of the message, not of the report. */
  private final Map<String, String> messagePage;

  private final List<Stated> balances = new ArrayList<>();
  private final Map<String, String> head = new HashMap<>();
  private boolean hasBegun;

  private record Stated(String code, boolean isIntermediate, Balance balance) {}

  private CamtReader(MessageSource source, ReportKind kind, Map<String, String> messagePage) {
    this.source = source;
    this.kind = kind;
    this.messagePage = messagePage;
  }

  /** Reads all reports of a message. */
  static void readMessage(Element message, MessageSource source) {
    Map<String, String> page = new HashMap<>();
    Set<String> found = new HashSet<>();
    message.read(
        element -> {
          String name = element.name();
          if (REPORTS.containsKey(name)) {
            found.add(name);
            new CamtReader(source, REPORTS.get(name), page).read(element);
          } else if (element.path().contains("/GrpHdr/MsgPgntn/") && PAGE.contains(name)) {
            page.put(name, element.text());
          }
        });
    if (found.isEmpty()) {
      throw source.malformed("the message holds no statement or notice (Stmt, Ntfctn, Rpt)");
    }
  }

  private void read(Element report) {
    requireContent(report);
    report.read(
        element -> {
          String place = element.placeIn(report);
          if (place.equals("Ntry")) {
            takeEntry(element);
          } else if (place.equals("Bal")) {
            takeBalance(element);
          } else if (element.isLeaf() && head.size() < HEAD_VALUES_MAX) {
            head.putIfAbsent(place, element.text());
          }
        });
    begin();
    source.messages().end(kind == ReportKind.INTRADAY ? StatementBalances.NONE : balances());
  }

  private void requireContent(Element element) {
    if (element.isLeaf()) {
      throw source.malformed("a report or one of its entries is empty");
    }
  }

  private void takeEntry(Element element) {
    requireContent(element);
    CamtEntry entry = new CamtEntry(source, currency());
    element.read(value -> entry.add(value.placeIn(element), value));
    if (currency().isEmpty()) {
      head.put(CURRENCY, entry.currency().orElse(""));
    }
    begin();
    // Stored notices and statements are recognised by their days as written, so these must stay.
    BankMessages messages = source.messages();
    messages.entry(
        kind == ReportKind.INTRADAY ? entry.readIntraday(messages.zone()) : entry.read());
  }

  /** The header is complete at the first entry or at the end of the report. */
  private void begin() {
    if (hasBegun) {
      return;
    }
    hasBegun = true;
    String account =
        first(head, "Acct/Id/IBAN", "Acct/Id/Othr/Id")
            .orElseThrow(() -> source.malformed("a report names no account (Acct/Id)"))
            .replace(" ", "");
    Optional<String> ownPage = first(head, "StmtPgntn/PgNb", "NtfctnPgntn/PgNb", "RptPgntn/PgNb");
    Optional<String> isLast =
        ownPage.isEmpty()
            ? first(messagePage, "LastPgInd")
            : first(head, "StmtPgntn/LastPgInd", "NtfctnPgntn/LastPgInd", "RptPgntn/LastPgInd");
    String id = first(head, "Id").orElse("");
    String number = first(head, "LglSeqNb", "ElctrncSeqNb").orElse("");
    int page = ReportHead.pageNumber(ownPage.or(() -> first(messagePage, "PgNb")));
    boolean hasMore = isLast.filter(text -> text.matches("(?i)false|0|no")).isPresent();
    ReportHead report =
        new ReportHead(
            kind, id, account, currency().orElse(""), page, number, hasMore, ReportFormat.ISO);
    source.messages().begin(report);
  }

  /** Banks may leave it out of the account: then the first amount determines it. */
  private Optional<String> currency() {
    return first(head, CURRENCY).map(source::currency);
  }

  /** Only booked balances apply: available ones include pending entries. */
  private void takeBalance(Element element) {
    Map<String, String> balance = new HashMap<>();
    element.read(
        value -> {
          balance.put(value.placeIn(element), value.text());
          if (!value.currency().isEmpty()) {
            balance.put("Ccy", value.currency());
          }
        });
    String code =
        balance.getOrDefault("Tp/CdOrPrtry/Cd", balance.getOrDefault("Tp/CdOrPrtry/Prtry", ""));
    if (!BALANCES.contains(code)) {
      return;
    }
    String currency = balance.getOrDefault("Ccy", currency().orElse(""));
    if (currency().isEmpty()) {
      head.put(CURRENCY, currency);
    }
    long amount = source.part("balance " + code).amount(balance.getOrDefault("Amt", ""), currency);
    boolean isDebit = "DBIT".equals(balance.get("CdtDbtInd"));
    LocalDate date =
        MessageDates.iso(balance.getOrDefault("Dt/Dt", balance.getOrDefault("Dt/DtTm", "")))
            .orElseThrow(() -> source.malformed("balance " + code + " has no date"));
    if (balances.size() == BALANCES_MAX) {
      throw source.malformed("a statement has more than " + BALANCES_MAX + " booked balances");
    }
    boolean isIntermediate = code.equals("ITBD") || "INTM".equals(balance.get("Tp/SubTp/Cd"));
    balances.add(
        new Stated(code, isIntermediate, new Balance(isDebit ? -amount : amount, currency, date)));
  }

  /** {@code ITBD} stands for whichever balance the page lacks, in any order of the elements. */
  private StatementBalances balances() {
    Deque<Stated> interim = new ArrayDeque<>(stated("ITBD"));
    Optional<Stated> closing = stated("CLBD").stream().reduce((first, last) -> last);
    Optional<Stated> opening =
        stated("OPBD").stream()
            .reduce((first, last) -> last)
            .or(() -> stated("PRCD").stream().findFirst())
            .or(() -> Optional.ofNullable(interim.pollFirst()));
    closing = closing.or(() -> Optional.ofNullable(interim.pollFirst()));
    return new StatementBalances(
        opening.map(Stated::balance),
        closing.map(Stated::balance),
        opening.filter(Stated::isIntermediate).isPresent(),
        closing.filter(Stated::isIntermediate).isPresent());
  }

  private List<Stated> stated(String code) {
    return balances.stream().filter(one -> one.code().equals(code)).toList();
  }
}

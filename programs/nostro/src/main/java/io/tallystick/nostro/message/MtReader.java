package io.tallystick.nostro.message;

import com.prowidesoftware.swift.model.field.Field28C;
import io.tallystick.base.TallystickException;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.message.StatementBalances.Balance;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads one MT940, MT942, MT950, MT900 or MT910, with or without the envelope of the SWIFT network.
 * Processes field by field, in constant memory.
 */
final class MtReader {
  private static final Set<String> STATEMENTS = Set.of("940", "950");
  private static final Set<String> NOTICES = Set.of("900", "910");

  /** Some banks state the currency only in the opening balance. */
  private static final Pattern BALANCE =
      Pattern.compile(" *([CD]) *([0-9]{6}) *([A-Z]{3})? *([0-9,.]+) *-?");

  /** Field 32A. */
  private static final Pattern VALUE = Pattern.compile("([0-9]{6}) *([A-Z]{3}) *([0-9,.]+)");

  /** Field 34F, which gives an MT942 its currency. */
  private static final Pattern FLOOR_LIMIT = Pattern.compile("([A-Z]{3}) *[CD]? *[0-9,.]+");

  /** Field 20 of German banks' lists of earmarked entries, whose lines look like booked ones. */
  private static final String EARMARKED = "STARTDISP";

  /** German banks date the opening balance of an account's first statement so. */
  private static final String NO_DATE = "000000";

  private static final int INFORMATION_FIELDS_MAX = 100;
  private static final int QUOTE_MAX = 80;

  private final MessageSource source;
  private final MtFields.Envelope envelope;

  private final Map<String, String> head = new HashMap<>();

  /** Of the latest field, for refusals. */
  private int fieldLine;

  private Optional<Stated> opening = Optional.empty();
  private Optional<Stated> closing = Optional.empty();

  private Optional<PendingLine> pending = Optional.empty();

  /** Present once an MT942 has begun. */
  private Optional<MtTotals> totals = Optional.empty();

  /** A field 61 that waits for its fields 86. */
  private record PendingLine(MtStatementLine line, long amount, List<String> information) {}

  private record Stated(
      long amount, String currency, Optional<LocalDate> date, boolean isIntermediate) {}

  MtReader(MessageSource source, MtFields.Envelope envelope) {
    this.source = source;
    this.envelope = envelope;
  }

  void field(String tag, String value, int lineNumber) {
    fieldLine = lineNumber;
    switch (tag) {
      case "60F", "60M", "60" -> open(tag, value);
      case "61" -> beginLine(value);
      case "62F", "62M", "62" -> {
        requireOpening();
        finishLine();
        closing = Optional.of(balance(tag, value));
      }
      case "90C", "90D" -> {
        if (isIntraday()) {
          finishLine();
          beginIntraday().check(tag, firstLine(value), here());
        }
      }
      case "86" ->
          pending
              .map(PendingLine::information)
              .filter(fields -> fields.size() < INFORMATION_FIELDS_MAX)
              .ifPresent(fields -> fields.add(value));
      case "NS" -> {
        // Not SWIFT: each bank defines its content.
      }
      default -> {
        // After a closing balance, the header of another statement may follow without a field 20.
        if (closing.isPresent() || !head.containsKey(tag)) {
          head.put(tag, value);
        }
      }
    }
  }

  private void open(String tag, String value) {
    if (!mayBeStatement() || totals.isPresent()) {
      throw unsupported();
    }
    if (opening.isPresent()) {
      endStatement();
    }
    opening = Optional.of(balance(tag, value));
    begin(
        ReportKind.STATEMENT,
        opening.get().currency(),
        page(),
        Optional.ofNullable(number().getStatementNumber()).orElse(""));
  }

  private Field28C number() {
    return new Field28C(firstLine(head.getOrDefault("28C", head.getOrDefault("28", ""))));
  }

  private int page() {
    return ReportHead.pageNumber(
        Optional.ofNullable(number().getSequenceNumber()).map(String::strip));
  }

  /** Without an envelope, an MT942 is known by its floor limit. */
  boolean isIntraday() {
    return opening.isEmpty()
        && envelope.type().map("942"::equals).orElseGet(() -> head.containsKey("34F"));
  }

  private MtTotals beginIntraday() {
    if (totals.isEmpty()) {
      Matcher limit = FLOOR_LIMIT.matcher(firstLine(head.getOrDefault("34F", "")));
      if (!limit.lookingAt()) {
        throw here().malformed("the MT942 lacks its currency and floor limit (field 34F)");
      }
      String currency = source.currency(limit.group(1));
      begin(ReportKind.INTRADAY, currency, page(), "");
      totals = Optional.of(new MtTotals(currency));
    }
    return totals.get();
  }

  /** No closing balance would reveal that the last entry has lost its end. */
  private void endIntraday(boolean isClosed) {
    if (!isClosed && pending.isPresent()) {
      throw here()
          .malformed(
              "the MT942 ends without its totals or its closing line \"-\", and may be cut off:"
                  + " export the complete message");
    }
    beginIntraday();
    finishLine();
    source.messages().end(StatementBalances.NONE);
  }

  private void requireOpening() {
    if (opening.isPresent()) {
      return;
    }
    throw mayBeStatement()
        ? here().malformed("the statement lacks its opening balance (field 60F)")
        : unsupported();
  }

  private String currency() {
    if (isIntraday()) {
      return beginIntraday().currency();
    }
    requireOpening();
    return opening.orElseThrow().currency();
  }

  private void beginLine(String value) {
    String currency = currency();
    finishLine();
    MtStatementLine line =
        MtStatementLine.of(value)
            .filter(one -> one.hasType() || !isIntraday())
            .map(one -> isEarmarked() ? one.expected() : one)
            .orElseThrow(() -> here().malformed(quoted(value) + " is not an entry"));
    long amount = here().amount(line.amount(), currency);
    pending = Optional.of(new PendingLine(line, amount, new ArrayList<>()));
  }

  private boolean isEarmarked() {
    return isIntraday() && head.getOrDefault("20", "").strip().startsWith(EARMARKED);
  }

  private void finishLine() {
    pending
        .map(last -> MtEntries.ofLine(last.line(), last.information(), last.amount(), source.now()))
        .ifPresent(
            entry -> {
              totals.ifPresent(sums -> sums.add(entry));
              source.messages().entry(entry);
            });
    pending = Optional.empty();
  }

  /**
   * @param isClosed whether a closing line or the next field 20 follows
   */
  void end(boolean isClosed) {
    if (opening.isPresent()) {
      endStatement();
    } else if (isIntraday()) {
      endIntraday(isClosed);
    } else if (head.containsKey("32A")) {
      notice();
    } else if (!mayBeStatement() && !isNotice()) {
      throw unsupported();
    } else if (head.containsKey("20") || head.containsKey("25")) {
      throw here()
          .malformed(
              "the message ends before its balances or its amount: ask the bank for a complete MT940, MT950, MT900 or MT910");
    }
  }

  private void endStatement() {
    finishLine();
    Optional<LocalDate> closingDay = closing.flatMap(Stated::date);
    StatementBalances balances =
        new StatementBalances(
            opening.flatMap(one -> dated(one, one.date().or(() -> closingDay))),
            closing.flatMap(one -> dated(one, closingDay)),
            opening.filter(Stated::isIntermediate).isPresent(),
            closing.filter(Stated::isIntermediate).isPresent());
    source.messages().end(balances);
    opening = Optional.empty();
    closing = Optional.empty();
  }

  private static Optional<Balance> dated(Stated balance, Optional<LocalDate> date) {
    return date.map(day -> new Balance(balance.amount(), balance.currency(), day));
  }

  private void begin(ReportKind kind, String currency, int page, String number) {
    String account =
        firstLine(head.getOrDefault("25", head.getOrDefault("25P", ""))).replace(" ", "");
    if (account.isEmpty()) {
      throw here().malformed("the message names no account (field 25)");
    }
    String id = head.getOrDefault("20", "");
    ReportFormat format =
        envelope.type().equals(Optional.of("950")) ? ReportFormat.MT950 : ReportFormat.MT;
    source
        .messages()
        .begin(
            new ReportHead(
                kind, id, account, currency, page, number, /* hasMorePages= */ false, format));
  }

  private Stated balance(String tag, String value) {
    Matcher field = BALANCE.matcher(firstLine(value));
    if (!field.matches() || (field.group(3) == null && opening.isEmpty())) {
      throw here().malformed(quoted(value) + " is not a balance");
    }
    Optional<LocalDate> date = MessageDates.swift(field.group(2), source.now());
    if (date.isEmpty() && !(opening.isEmpty() && field.group(2).equals(NO_DATE))) {
      throw here().malformed(quoted(value) + " is not a balance: its date does not exist");
    }
    String currency =
        opening.map(Stated::currency).orElseGet(() -> source.currency(field.group(3)));
    if (field.group(3) != null && !source.currency(field.group(3)).equals(currency)) {
      throw here()
          .malformed("the statement opens in " + currency + " but closes in " + field.group(3));
    }
    long amount = here().amount(field.group(4), currency);
    return new Stated(
        field.group(1).equals("D") ? -amount : amount, currency, date, tag.endsWith("M"));
  }

  /** Many banks export statements without an envelope. */
  private boolean mayBeStatement() {
    return envelope.type().map(STATEMENTS::contains).orElse(true);
  }

  private boolean isNotice() {
    return envelope.type().filter(NOTICES::contains).isPresent();
  }

  /** MT900 and MT910 have the same fields: only the envelope distinguishes debit and credit. */
  private void notice() {
    if (envelope.type().isEmpty()) {
      throw here()
          .refused(
              BankError.MESSAGE_TYPE_MISSING,
              "this notice lacks the blocks {1:…} and {2:…}, which distinguish a debit (MT900)"
                  + " from a credit (MT910): export the complete message");
    }
    if (!isNotice()) {
      throw unsupported();
    }
    Matcher field = VALUE.matcher(firstLine(head.get("32A")));
    if (!field.matches()) {
      throw here().malformed(quoted(head.get("32A")) + " is not a date, currency and amount");
    }
    String currency = source.currency(field.group(2));
    long amount = here().amount(field.group(3), currency);
    Side side = envelope.type().orElseThrow().equals("910") ? Side.CREDIT : Side.DEBIT;
    begin(ReportKind.NOTICE, currency, 1, "");
    Optional<LocalDate> valueDate = MessageDates.swift(field.group(1), source.now());
    source.messages().entry(MtEntries.ofNotice(head, envelope.uetr(), side, amount, valueDate));
    source.messages().end(StatementBalances.NONE);
  }

  /** Header lines of the next message may follow a field. */
  private static String firstLine(String value) {
    return value.strip().lines().findFirst().orElse("").strip();
  }

  private static String quoted(String value) {
    String text = firstLine(value);
    return '"' + text.substring(0, Math.min(text.length(), QUOTE_MAX)) + '"';
  }

  private MessageSource here() {
    return source.line(fieldLine);
  }

  private TallystickException unsupported() {
    String stated = isIntraday() ? "an MT942 with balances" : "MT" + envelope.type().orElse("");
    return here()
        .refused(
            BankError.MESSAGE_UNSUPPORTED,
            stated + " is not read: send MT940, MT942, MT950, MT900 or MT910");
  }
}

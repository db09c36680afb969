package io.tallystick.fx.trades.event.trade;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.tallystick.client.UserData;
import io.tallystick.fx.trades.book.Origin;
import io.tallystick.fx.trades.book.PlainDates;
import io.tallystick.fx.trades.book.References;
import io.tallystick.fx.trades.book.SettlementSystem;
import io.tallystick.fx.trades.book.SharedValues;
import io.tallystick.fx.trades.book.Side;
import io.tallystick.fx.trades.book.Terms;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.VenueIds;
import io.tallystick.fx.trades.book.VenueReport;
import io.tallystick.fx.trades.book.VenueReport.Resent;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.fx.trades.error.TradeError;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A bank's side of a trade. The note is a JSON object with a fixed order of members, so that equal
 * trades have equal digests. Amounts are in minor units.
 */
public record TradeCaptured(Trade trade) implements Event {

  private static final JsonFactory JSON = new JsonFactory();

  private static final int USUAL_CHARS = 320;

  private static final Ids IDS = new Ids();

  public static TradeCaptured of(TransferRow row) {
    return of(row, new SharedValues());
  }

  /** Reads one of many trades that stay in memory. */
  public static TradeCaptured of(TransferRow row, SharedValues shared) {
    return parse(row.note(), shared);
  }

  /** Its {@code user_data_128} is the digest of the note. */
  public Posting posting(int attempt) {
    String note = note();
    return Posting.of(IDS.trade(trade.id(), attempt), code(), Accounts.none())
        .with(new UserData(IDS.digest(note), 0, 0))
        .with(note);
  }

  /** A replacement has its own code, so that a desk of an earlier release cannot match it. */
  @Override
  public int code() {
    return trade.replaces().isPresent() ? Code.REPLACEMENT : Code.TRADE;
  }

  @Override
  public String text() {
    return "Trade %s: %s pays %d minor units of %s to %s, and receives %d of %s, on %s.%s"
        .formatted(
            trade.label(),
            trade.party(),
            trade.paidAmount(),
            trade.paidCurrency(),
            trade.counterparty(),
            trade.receivedAmount(),
            trade.receivedCurrency(),
            trade.terms().valueDate(),
            trade.replaces().map(old -> " It replaces " + old + '.').orElse(""));
  }

  /** The size of the note in UTF-8, which the ledger limits. */
  public int noteBytes() {
    return note().getBytes(StandardCharsets.UTF_8).length;
  }

  /** The parts of the note that state its id and amounts, for a dialog's terms. */
  public String[] notePattern() {
    Terms terms = trade.terms();
    return new String[] {
      "{\"trade_id\":\"" + trade.id().id() + '"',
      "\"base_amount\":\"%d\",\"quote_amount\":\"%d\""
          .formatted(terms.baseAmount(), terms.quoteAmount()),
      ""
    };
  }

  @Override
  public String note() {
    StringBuilder json = new StringBuilder(USUAL_CHARS);
    Terms terms = trade.terms();
    add(json, "trade_id", trade.id().id());
    add(json, "party", trade.party());
    add(json, "counterparty", trade.counterparty());
    add(json, "side", trade.side() == Side.BUY ? "buy" : "sell");
    add(json, "base", terms.pair().base());
    add(json, "quote", terms.pair().quote());
    add(json, "base_amount", Long.toString(terms.baseAmount()));
    add(json, "quote_amount", Long.toString(terms.quoteAmount()));
    add(json, "rate", terms.rate().toPlainString());
    add(json, "trade_date", terms.tradeDate().toString());
    add(json, "value_date", terms.valueDate().toString());
    add(json, "uti", trade.references().uti());
    add(json, "broker_ref", trade.references().brokerReference());
    add(json, "reference", trade.origin().reference());
    add(json, "replaces", trade.origin().replaces());
    add(json, "source", trade.origin().source());
    add(
        json,
        "system",
        trade.origin().system().isElsewhere() ? trade.origin().system().name() : "");
    trade.origin().report().ifPresent(report -> add(json, report));
    return json.append('}').toString();
  }

  private static void add(StringBuilder json, VenueReport report) {
    add(json, "venue", report.venue());
    add(json, "session", report.session().equals(report.venue()) ? "" : report.session());
    add(json, "number", report.number() == 1 ? "" : Integer.toString(report.number()));
    add(json, "exec_id", report.ids().execId());
    add(json, "deal_id", report.ids().dealId());
    add(json, "allocation", report.ids().allocation());
    if (report.isResent()) {
      add(json, "resent", report.resent() == Resent.REPLAYED ? "replay" : "yes");
    }
    add(json, "form", report.isDropCopy() ? report.form().name().toLowerCase(Locale.ROOT) : "");
    add(json, "corrected_at", report.correctedAt().map(Instant::toString).orElse(""));
  }

  /** An empty member is left out. */
  private static void add(StringBuilder json, String name, String value) {
    if (!value.isEmpty()) {
      json.append(json.isEmpty() ? "{\"" : ",\"").append(name).append("\":\"");
      JsonStringEncoder.getInstance().quoteAsString(value, json);
      json.append('"');
    }
  }

  private static Optional<VenueReport> report(Map<String, String> members, SharedValues shared) {
    return Optional.ofNullable(members.get("venue"))
        .map(
            venue ->
                new VenueReport(
                    shared.of(venue),
                    shared.of(members.getOrDefault("session", venue)),
                    Integer.parseInt(members.getOrDefault("number", "1")),
                    new VenueIds(
                        members.getOrDefault("exec_id", ""),
                        members.getOrDefault("deal_id", ""),
                        members.getOrDefault("allocation", "")),
                    switch (members.getOrDefault("resent", "")) {
                      case "" -> Resent.NO;
                      case "replay" -> Resent.REPLAYED;
                      default -> Resent.RETRANSMITTED;
                    },
                    VenueReport.Form.valueOf(
                        members.getOrDefault("form", "capture_report").toUpperCase(Locale.ROOT)),
                    Optional.ofNullable(members.get("corrected_at")).map(Instant::parse)));
  }

  /** Reads a {@link #note}; fails with {@code trade_note_malformed} for any other text. */
  public static TradeCaptured parse(String note, SharedValues shared) {
    try {
      Map<String, String> members = members(note);
      Terms terms =
          new Terms(
              shared.of(new CurrencyPair(members.get("base"), members.get("quote"))),
              Long.parseLong(members.get("base_amount")),
              Long.parseLong(members.get("quote_amount")),
              new BigDecimal(members.get("rate")),
              shared.of(PlainDates.iso(members.get("trade_date"))),
              shared.of(PlainDates.iso(members.get("value_date"))));
      References references =
          new References(members.getOrDefault("uti", ""), members.getOrDefault("broker_ref", ""));
      return new TradeCaptured(
          new Trade(
              new TradeId(shared.of(members.get("party")), members.get("trade_id")),
              shared.of(members.get("counterparty")),
              Side.valueOf(members.get("side").toUpperCase(Locale.ROOT)),
              terms,
              references.equals(References.NONE) ? References.NONE : references,
              origin(members, shared)));
    } catch (IOException | RuntimeException e) {
      throw TradeError.TRADE_NOTE_MALFORMED.error("the note is not that of a currency trade", e);
    }
  }

  /** Most trades share one instance. */
  private static Origin origin(Map<String, String> members, SharedValues shared) {
    Origin origin =
        new Origin(
            members.getOrDefault("reference", ""),
            members.getOrDefault("replaces", ""),
            members.getOrDefault("source", ""),
            report(members, shared),
            SettlementSystem.valueOf(members.getOrDefault("system", "HERE")));
    return origin.equals(Origin.NONE) ? Origin.NONE : origin;
  }

  private static Map<String, String> members(String note) throws IOException {
    Map<String, String> members = new HashMap<>();
    try (JsonParser json = JSON.createParser(note)) {
      require(json.nextToken() == JsonToken.START_OBJECT);
      while (json.nextToken() == JsonToken.FIELD_NAME) {
        String name = json.currentName();
        require(json.nextToken() == JsonToken.VALUE_STRING);
        require(members.put(name, json.getText()) == null);
      }
      require(json.currentToken() == JsonToken.END_OBJECT && json.nextToken() == null);
    }
    return members;
  }

  private static void require(boolean holds) throws IOException {
    if (!holds) {
      throw new IOException("not one object of texts");
    }
  }
}

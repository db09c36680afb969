package io.tallystick.fx.trade;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.JsonStringEncoder;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.currency.CurrencyPair;
import io.tallystick.fx.trade.VenueReport.Resent;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The note that records a trade on the ledger: a JSON object with a fixed order of members, so that
 * equal trades have equal digests. Amounts are in minor units.
 */
public final class TradeNote {
  /** Code of a note that does not describe a trade. */
  public static final String MALFORMED = "trade_note_malformed";

  private static final JsonFactory JSON = new JsonFactory();

  private static final int USUAL_CHARS = 320;

  private TradeNote() {}

  public static String write(Trade trade) {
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
                    }));
  }

  /** Reads what {@link #write} wrote; {@code trade_note_malformed} for anything else. */
  public static Trade read(String note) {
    return read(note, new SharedValues());
  }

  /** Reads one of many trades that stay in memory. */
  public static Trade read(String note, SharedValues shared) {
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
      return new Trade(
          new TradeId(shared.of(members.get("party")), members.get("trade_id")),
          shared.of(members.get("counterparty")),
          Side.valueOf(members.get("side").toUpperCase(Locale.ROOT)),
          terms,
          references.equals(References.NONE) ? References.NONE : references,
          origin(members, shared));
    } catch (IOException | RuntimeException e) {
      throw TallystickException.of(
          ErrorKind.INVALID, MALFORMED, "the note is not that of a currency trade", e);
    }
  }

  /** Most trades share one instance. */
  private static Origin origin(Map<String, String> members, SharedValues shared) {
    Origin origin =
        new Origin(
            members.getOrDefault("reference", ""),
            members.getOrDefault("replaces", ""),
            members.getOrDefault("source", ""),
            report(members, shared));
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

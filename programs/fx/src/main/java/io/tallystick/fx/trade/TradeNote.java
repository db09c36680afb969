package io.tallystick.fx.trade;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.currency.CurrencyPair;
import io.tallystick.fx.trade.VenueReport.Resent;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.LocalDate;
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

  /** Where month and day begin in 2026-11-12. */
  private static final int MONTH = 5;

  private static final int DAY = 8;
  private static final int RADIX = 10;

  private TradeNote() {}

  /** Writes the note. */
  public static String write(Trade trade) {
    StringWriter text = new StringWriter();
    Terms terms = trade.terms();
    try (JsonGenerator json = JSON.createGenerator(text)) {
      json.writeStartObject();
      json.writeStringField("trade_id", trade.id().id());
      json.writeStringField("party", trade.party());
      json.writeStringField("counterparty", trade.counterparty());
      json.writeStringField("side", trade.side().name().toLowerCase(Locale.ROOT));
      json.writeStringField("base", terms.pair().base());
      json.writeStringField("quote", terms.pair().quote());
      json.writeStringField("base_amount", Long.toString(terms.baseAmount()));
      json.writeStringField("quote_amount", Long.toString(terms.quoteAmount()));
      json.writeStringField("rate", terms.rate().toPlainString());
      json.writeStringField("trade_date", terms.tradeDate().toString());
      json.writeStringField("value_date", terms.valueDate().toString());
      writeUnlessEmpty(json, "uti", trade.references().uti());
      writeUnlessEmpty(json, "broker_ref", trade.references().brokerReference());
      writeUnlessEmpty(json, "reference", trade.origin().reference());
      writeUnlessEmpty(json, "replaces", trade.origin().replaces());
      writeUnlessEmpty(json, "source", trade.origin().source());
      if (trade.origin().report().isPresent()) {
        write(json, trade.origin().report().get());
      }
      json.writeEndObject();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toString();
  }

  private static void write(JsonGenerator json, VenueReport report) throws IOException {
    json.writeStringField("venue", report.venue());
    writeUnlessEmpty(
        json, "session", report.session().equals(report.venue()) ? "" : report.session());
    writeUnlessEmpty(json, "number", report.number() == 1 ? "" : Integer.toString(report.number()));
    writeUnlessEmpty(json, "exec_id", report.ids().execId());
    writeUnlessEmpty(json, "deal_id", report.ids().dealId());
    writeUnlessEmpty(json, "allocation", report.ids().allocation());
    writeUnlessEmpty(
        json,
        "resent",
        switch (report.resent()) {
          case NO -> "";
          case RETRANSMITTED -> "yes";
          case REPLAYED -> "replay";
        });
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
              shared.of(date(members.get("trade_date"))),
              shared.of(date(members.get("value_date"))));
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

  /** As {@link LocalDate#parse}, which takes several times as long. */
  private static LocalDate date(String text) throws IOException {
    LocalDate date =
        LocalDate.of(
            Integer.parseInt(text, 0, MONTH - 1, RADIX),
            Integer.parseInt(text, MONTH, DAY - 1, RADIX),
            Integer.parseInt(text, DAY, text.length(), RADIX));
    require(date.toString().equals(text));
    return date;
  }

  private static void writeUnlessEmpty(JsonGenerator json, String name, String value)
      throws IOException {
    if (!value.isEmpty()) {
      json.writeStringField(name, value);
    }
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

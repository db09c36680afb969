package io.tallystick.queue.file;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.tallystick.base.TallystickException;
import io.tallystick.program.error.ProgramError;
import io.tallystick.queue.error.QueueError;
import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.tables.TableError;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads an array of scenarios, or one alone: {@code {"scenario": text, "balances": {"A": 0},
 * "payments": [{"id","payer","payee","amount"}]}}. Other members are ignored. Amounts are whole
 * numbers, or texts of digits.
 */
public final class ScenarioReader {

  private static final String BALANCES = "balances";
  private static final String PAYMENTS = "payments";
  private static final Pattern DIGITS = Pattern.compile("-?[0-9]{1,64}");
  private static final int LONG_DIGITS = 18;

  private static final JsonMapper JSON =
      JsonMapper.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

  private ScenarioReader() {}

  /** Reads all scenarios; one without a name gets its number. */
  public static List<Scenario> read(InputStream in) throws IOException {
    List<Scenario> scenarios = new ArrayList<>();
    try (JsonParser json = JSON.createParser(in)) {
      boolean alone = json.nextToken() != JsonToken.START_ARRAY;
      if (!alone) {
        json.nextToken();
      }
      while (json.currentToken() != null && json.currentToken() != JsonToken.END_ARRAY) {
        scenarios.add(scenario(json, scenarios.size() + 1));
        json.nextToken();
      }
      boolean ends = alone ? json.currentToken() == null : json.nextToken() == null;
      if (scenarios.isEmpty() || !ends || (alone && scenarios.size() > 1)) {
        throw ProgramError.JSON_MALFORMED.field(
            "file", null, TallystickException.NO_ROW, "expected an array of scenarios");
      }
    } catch (JsonProcessingException e) {
      throw ProgramError.JSON_MALFORMED.error(
          "line %d, column %d: %s"
              .formatted(
                  e.getLocation() == null ? 0 : e.getLocation().getLineNr(),
                  e.getLocation() == null ? 0 : e.getLocation().getColumnNr(),
                  e.getOriginalMessage()),
          e);
    }
    return scenarios;
  }

  /** Reads the value at the parser's position, streaming the payments. */
  private static Scenario scenario(JsonParser json, int number) throws IOException {
    String name = Integer.toString(number);
    PaymentQueue.Builder queue = new PaymentQueue.Builder();
    Set<String> found = new HashSet<>();
    boolean isObject = json.isExpectedStartObjectToken();
    try {
      while (isObject && json.nextToken() == JsonToken.FIELD_NAME) {
        String member = json.currentName();
        found.add(member);
        json.nextToken();
        switch (member) {
          case "scenario" -> name = json.<JsonNode>readValueAsTree().asText(name);
          case BALANCES -> readBalances(json.readValueAsTree(), queue);
          case PAYMENTS -> readPayments(json, queue);
          default -> json.skipChildren();
        }
      }
      for (String member : List.of(BALANCES, PAYMENTS)) {
        if (!found.contains(member)) {
          throw ProgramError.FIELD_MISSING.field(
              member, null, TallystickException.NO_ROW, "it is required");
        }
      }
    } catch (TallystickException e) {
      throw e.withMessage("scenario " + name + ": " + e.getMessage());
    }
    return new Scenario(name, queue.build());
  }

  private static void readBalances(JsonNode balances, PaymentQueue.Builder queue) {
    if (!balances.isObject()) {
      throw wrong(
          balances,
          BALANCES,
          TallystickException.NO_ROW,
          "expected an object of banks and amounts");
    }
    for (Map.Entry<String, JsonNode> balance : balances.properties()) {
      queue.balance(
          balance.getKey(),
          amount(balance.getValue(), balance.getKey(), TallystickException.NO_ROW));
    }
  }

  private static void readPayments(JsonParser json, PaymentQueue.Builder queue) throws IOException {
    if (!json.isExpectedStartArrayToken()) {
      throw wrong(
          json.readValueAsTree(),
          PAYMENTS,
          TallystickException.NO_ROW,
          "expected an array of payments");
    }
    for (int row = 0; json.nextToken() != JsonToken.END_ARRAY; row++) {
      JsonNode payment = json.readValueAsTree();
      queue.pay(
          text(payment, "id", row),
          text(payment, "payer", row),
          text(payment, "payee", row),
          amount(payment.get("amount"), "amount", row));
    }
  }

  private static String text(JsonNode payment, String field, int row) {
    JsonNode value = payment.get(field);
    if (value == null || !(value.isTextual() || value.isIntegralNumber())) {
      throw wrong(value, field, row, "expected a string");
    }
    return value.asText();
  }

  private static long amount(JsonNode value, String field, int row) {
    if (value == null || value.isNull()) {
      throw wrong(null, field, row, "expected a whole number of minor units");
    }
    String text = value.asText();
    boolean whole = value.isIntegralNumber() || value.isTextual();
    if (!whole || !DIGITS.matcher(text).matches()) {
      throw TableError.AMOUNT_MALFORMED.field(
          field, text, row, "expected a whole number of minor units");
    }
    if (text.length() > LONG_DIGITS && new BigInteger(text).bitLength() >= Long.SIZE) {
      throw QueueError.SOLVER_RANGE.field(field, text, row, "amounts add up to 2^62 at most");
    }
    return Long.parseLong(text);
  }

  private static TallystickException wrong(JsonNode value, String field, int row, String rule) {
    return value == null
        ? ProgramError.FIELD_MISSING.field(field, null, row, rule)
        : QueueError.FIELD_TYPE.field(field, value.toString(), row, rule);
  }
}

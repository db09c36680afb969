package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * A participant's position in a ledger.
 *
 * @param ledger the ledger's code
 * @param scale its decimal places
 * @param netDebit minor units paid to other owners, less those received, plus open holds in their
 *     favour
 * @param cap minor units; empty if there is none
 * @param isOwnCap whether an operator has set the cap; otherwise it is the default
 * @param isAlarming whether the default cap is 10^18, and half of it is reached
 */
public record Position(
    String ledger,
    int scale,
    BigInteger netDebit,
    OptionalLong cap,
    boolean isOwnCap,
    boolean isAlarming)
    implements JsonRecord {
  /** Parses the positions of a participant. */
  public static List<Position> allOf(JsonNode participant) {
    List<Position> positions = new ArrayList<>();
    for (JsonNode row : participant.path("positions")) {
      positions.add(
          new Position(
              Json.text(row, "ledger"),
              row.path("scale").asInt(),
              new BigInteger(Json.text(row, "net_debit")),
              row.hasNonNull("cap")
                  ? OptionalLong.of(Json.number(row, "cap"))
                  : OptionalLong.empty(),
              row.path("own_cap").asBoolean(),
              row.path("alarm").asBoolean()));
    }
    return positions;
  }

  @Override
  public Map<String, Object> toJson() {
    return new JsonFields()
        .text("ledger", ledger)
        .value("scale", scale)
        .text("net_debit", netDebit.toString())
        .digitsUnless(-1, "cap", cap.orElse(-1))
        .value("own_cap", isOwnCap)
        .value("alarm", isAlarming);
  }
}

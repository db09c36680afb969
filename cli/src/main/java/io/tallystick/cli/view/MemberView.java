package io.tallystick.cli.view;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.client.Json;
import io.tallystick.client.Position;
import io.tallystick.protocol.Amounts;
import io.tallystick.tables.TextTable;
import io.tallystick.toolkit.format.Times;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Shows participants and their keys. */
public final class MemberView {
  private MemberView() {}

  public static TextTable facts(JsonNode participant) {
    return TextTable.facts()
        .fact("code", Json.text(participant, "code"))
        .fact("name", Json.text(participant, "name"))
        .fact("roles", list(participant.path("roles")))
        .fact("suspended", participant.path("suspended").asBoolean() ? "yes" : null)
        .fact("recovery", recovery(participant.path("recovery_quorum").asInt()))
        .fact("version", participant.path("version").asLong())
        .fact("changed", Json.text(participant, "time"));
  }

  private static String recovery(int quorum) {
    return quorum == 0 ? "none" : "by " + quorum + " officers";
  }

  public static TextTable participants(Iterable<JsonNode> rows) {
    TextTable table = TextTable.titled("code", "name", "roles", ">recovery", "");
    for (JsonNode row : rows) {
      table.row(
          Json.text(row, "code"),
          Json.text(row, "name"),
          list(row.path("roles")),
          row.path("recovery_quorum").asInt(),
          row.path("suspended").asBoolean() ? "suspended" : "");
    }
    return table;
  }

  public static TextTable keys(JsonNode keys) {
    boolean anyLimited = !keys.findValues("limits").isEmpty();
    TextTable table =
        TextTable.titled(
            "key id",
            "state",
            "roles",
            "valid from",
            "valid until",
            anyLimited ? "limited to" : "");
    for (JsonNode key : keys) {
      table.row(
          Json.text(key, "id"),
          Json.text(key, "state"),
          list(key.path("roles")),
          Times.formatNanos(key.path("valid_from").asLong()),
          key.path("valid_until").isNull()
              ? "no end"
              : Times.formatNanos(key.path("valid_until").asLong()),
          limits(key.path("limits")));
    }
    return table;
  }

  /** In the form that {@code --allow} takes. */
  private static String limits(JsonNode limits) {
    List<String> texts = new ArrayList<>();
    for (JsonNode limit : limits) {
      texts.add(
          Stream.of("kind", "code", "debit_account_code", "credit_account_code")
              .map(field -> limit.path(field).asText())
              .collect(
                  Collectors.joining(
                      ":", "", limit.path("own_accounts").asBoolean() ? ":own" : "")));
    }
    return String.join(",", texts);
  }

  public static TextTable positions(List<Position> positions) {
    TextTable table = TextTable.titled("ledger", ">net debit", ">cap", "");
    for (Position one : positions) {
      table.row(
          one.ledger(),
          Amounts.formatDecimal(one.netDebit(), one.scale()),
          one.cap().isEmpty() ? "none" : Amounts.formatDecimal(one.cap().getAsLong(), one.scale()),
          remark(one));
    }
    return table;
  }

  private static String remark(Position position) {
    if (position.isAlarming()) {
      return "ALARM: at least half of the default cap";
    }
    return position.cap().isPresent() && !position.isOwnCap() ? "default" : "";
  }

  private static String list(JsonNode names) {
    List<String> texts = new ArrayList<>();
    names.forEach(name -> texts.add(name.asText()));
    return String.join(",", texts);
  }
}

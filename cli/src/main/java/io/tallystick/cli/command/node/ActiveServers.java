package io.tallystick.cli.command.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Json;
import io.tallystick.client.SettledTransfer;
import io.tallystick.client.TransferQuery;
import io.tallystick.options.lease.LeaseNote;
import io.tallystick.options.lease.LeasedProgram;
import io.tallystick.tables.TextTable;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The holders of the programs' leases, as far as the caller may read their transfers. */
final class ActiveServers {
  /** A program without a renewal in this time before the newest transfer is not listed. */
  private static final Duration REACH = Duration.ofDays(1);

  private static final int ROWS_MAX = 100;

  /** Any participant can use the code, so the owner is shown unless it is the caller. */
  private static final Pattern ACCOUNT = Pattern.compile("(?:@([^/]+)/)?anchor");

  private ActiveServers() {}

  /**
   * Adds the list {@code servers} to a status if a program has run, or {@code servers_unknown} with
   * the code of a refusal.
   *
   * @param now by the caller's clock, since a ledger without an active server may have no recent
   *     time
   */
  static void addTo(ObjectNode status, ApiClient api, Instant now) {
    if (!status.path("ready").asBoolean()) {
      return;
    }
    long fromNs = Math.max(0, Json.number(status, "timestamp") - REACH.toNanos());
    try {
      for (LeasedProgram program : LeasedProgram.values()) {
        TransferQuery query =
            TransferQuery.ALL.code(program.code()).data32(LeaseNote.NUMBERED).from(fromNs);
        Set<JsonNode> owners = new HashSet<>();
        for (JsonNode row :
            api.get(query.on("/v1/transfers") + "&limit=" + ROWS_MAX).path("transfers")) {
          holder(program, SettledTransfer.of(row), now)
              .filter(one -> owners.add(one.path("owner")))
              .ifPresent(one -> status.withArray("servers").add(one));
        }
      }
    } catch (TallystickException refused) {
      status.put("servers_unknown", refused.code());
    }
  }

  static void addFacts(TextTable table, JsonNode status) {
    for (JsonNode server : status.path("servers")) {
      String owner = Json.text(server, "owner");
      String form =
          server.path("active").asBoolean()
              ? "active on %s (pid %s)%s, renewed at %s"
              : "NONE ACTIVE: the last was on %s (pid %s)%s, at %s";
      table.fact(
          Json.text(server, "program") + " server",
          form.formatted(
              Json.text(server, "host"),
              Json.text(server, "pid"),
              owner.isEmpty() ? "" : " of " + owner,
              Json.text(server, "time")));
    }
    if (status.has("servers_unknown")) {
      table.fact("cards, fx", "unknown: " + Json.text(status, "servers_unknown"));
    }
  }

  private static Optional<ObjectNode> holder(
      LeasedProgram program, SettledTransfer row, Instant now) {
    Matcher account = ACCOUNT.matcher(String.valueOf(row.transfer().debitAccount()));
    if (!row.isCreated() || !account.matches()) {
      return Optional.empty();
    }
    Instant time = Instant.ofEpochSecond(0, row.timestampNs());
    boolean isRecent = now.isBefore(time.plus(LeaseNote.DURATION));
    return LeaseNote.parse(row.transfer().note())
        .map(
            note ->
                JsonNodeFactory.instance
                    .objectNode()
                    .put("program", program.word())
                    .put("owner", Objects.requireNonNullElse(account.group(1), ""))
                    .put("active", isRecent && note.kind() == LeaseNote.Kind.HELD)
                    .put("host", note.server().host())
                    .put("pid", note.server().pid())
                    .put("time", time.truncatedTo(ChronoUnit.SECONDS).toString()));
  }
}

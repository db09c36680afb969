package io.tallystick.cli.command.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.api.status.StatusDocument;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ApiClient;
import io.tallystick.client.SettledTransfer;
import io.tallystick.client.TransferQuery;
import io.tallystick.options.JsonText;
import io.tallystick.options.lease.LeaseNote;
import io.tallystick.options.lease.LeasedProgram;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.Restores;
import io.tallystick.tables.TextTable;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The holders of the programs' leases, as far as the caller may read their transfers.
 *
 * @param refusal code of the error that ended the search
 */
record ActiveServers(List<Holder> holders, Optional<String> refusal) {
  /** A program without a renewal in this time before the newest transfer is not listed. */
  private static final Duration REACH = Duration.ofDays(1);

  private static final int ROWS_MAX = 100;

  /** Any participant can use the code, so the owner is shown unless it is the caller. */
  private static final Pattern ACCOUNT = Pattern.compile("(?:@([^/]+)/)?anchor");

  /**
   * @param owner empty if it is the caller
   * @param time of the last renewal, in RFC 3339
   */
  record Holder(String program, String owner, boolean active, String host, long pid, String time) {}

  /**
   * @param now by the caller's clock, since a ledger without an active server may have no recent
   *     time
   */
  static ActiveServers read(ApiClient api, StatusDocument status, Instant now) {
    List<Holder> holders = new ArrayList<>();
    if (!status.ready()) {
      return new ActiveServers(holders, Optional.empty());
    }
    long fromNs = Math.max(0, status.timestamp() - REACH.toNanos());
    long restoreEpoch = Restores.lastRestore(status.epoch());
    try {
      for (LeasedProgram program : LeasedProgram.values()) {
        Id series = Id.parse(program.seriesKey(restoreEpoch), Id.OPERATOR);
        List<SettledTransfer> rows = newestFirst(api, program, fromNs);
        // A transfer that was sent before a recovery may settle after it, in the former series.
        rows.sort(Comparator.comparing(row -> !isOf(series, row)));
        Set<String> owners = new HashSet<>();
        for (SettledTransfer row : rows) {
          holder(program, row, series, now)
              .filter(one -> owners.add(one.owner()))
              .ifPresent(holders::add);
        }
      }
      return new ActiveServers(holders, Optional.empty());
    } catch (TallystickException refused) {
      return new ActiveServers(holders, Optional.of(refused.code()));
    }
  }

  private static List<SettledTransfer> newestFirst(
      ApiClient api, LeasedProgram program, long fromNs) {
    TransferQuery query =
        TransferQuery.ALL.code(program.code()).data32(LeaseNote.NUMBERED).from(fromNs);
    List<SettledTransfer> rows = new ArrayList<>();
    for (JsonNode row :
        api.get(query.on("/v1/transfers") + "&limit=" + ROWS_MAX).path("transfers")) {
      rows.add(SettledTransfer.of(row));
    }
    return rows;
  }

  private static boolean isOf(Id series, SettledTransfer row) {
    return row.transfer().userData().data128().equals(series);
  }

  /** Adds {@code servers} if a program has run, and {@code servers_unknown} after a refusal. */
  void addTo(ObjectNode json) {
    if (!holders.isEmpty()) {
      json.set("servers", JsonText.tree(holders));
    }
    refusal.ifPresent(code -> json.put("servers_unknown", code));
  }

  void addFacts(TextTable table) {
    for (Holder holder : holders) {
      String form =
          holder.active()
              ? "active on %s (pid %s)%s, renewed at %s"
              : "NONE ACTIVE: the last was on %s (pid %s)%s, at %s";
      String owner = holder.owner().isEmpty() ? "" : " of " + holder.owner();
      table.fact(
          holder.program() + " server",
          form.formatted(holder.host(), holder.pid(), owner, holder.time()));
    }
    refusal.ifPresent(code -> table.fact("cards, fx", "unknown: " + code));
  }

  private static Optional<Holder> holder(
      LeasedProgram program, SettledTransfer row, Id series, Instant now) {
    Matcher account = ACCOUNT.matcher(String.valueOf(row.transfer().debitAccount()));
    if (!row.isCreated() || !account.matches()) {
      return Optional.empty();
    }
    Instant time = Instant.ofEpochSecond(0, row.timestampNs());
    boolean isInForce = isOf(series, row) && now.isBefore(time.plus(LeaseNote.DURATION));
    return LeaseNote.parse(row.transfer().note())
        .map(
            note ->
                new Holder(
                    program.word(),
                    Objects.requireNonNullElse(account.group(1), ""),
                    isInForce && note.kind() == LeaseNote.Kind.HELD,
                    note.server().host(),
                    note.server().pid(),
                    time.truncatedTo(ChronoUnit.SECONDS).toString()));
  }
}

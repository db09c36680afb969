package io.tallystick.api.encode;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tallystick.api.format.Json;
import io.tallystick.base.BuildVersion;
import io.tallystick.participant.Submitter;
import io.tallystick.settlement.HoldShares;
import io.tallystick.settlement.RecoveryState;
import io.tallystick.settlement.Views.StatusRow;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Writes a node's status. */
public final class StatusJson {
  private static final int LOST_POLICIES_MAX = 100;

  private StatusJson() {}

  /**
   * Writes the response to {@code /v1/status}.
   *
   * @param caller sees its own share of the pending transfers; operators and auditors see all. A
   *     gateway has no shares, and does not know its caller
   * @param publicLog writes the fields of the public log
   */
  public static void write(
      JsonGenerator json,
      StatusRow row,
      String notReadyBecause,
      Supplier<Submitter> caller,
      Json.Document publicLog)
      throws IOException {
    json.writeStartObject();
    json.writeBooleanField("ready", notReadyBecause == null);
    if (notReadyBecause != null) {
      json.writeStringField("not_ready_because", notReadyBecause);
    }
    json.writeStringField("node", row.node());
    json.writeStringField("role", row.role());
    json.writeStringField("version", row.version());
    commit(json, BuildVersion.commit());
    members(json, row.commits());
    if (!row.upgradeWaitsFor().isEmpty()) {
      json.writeArrayFieldStart("upgrade_waits_for");
      for (int node : row.upgradeWaitsFor()) {
        json.writeNumber(node);
      }
      json.writeEndArray();
    }
    json.writeStringField("group", row.group());
    json.writeNumberField("epoch", row.epoch());
    json.writeNumberField("term", row.term());
    json.writeNumberField("settled_height", row.settledHeight());
    json.writeNumberField("applied_height", row.appliedHeight());
    json.writeNumberField("sealed_height", row.sealedHeight());
    json.writeStringField("sealed_hash", row.sealedHash());
    json.writeNumberField("journalled_height", row.journalledHeight());
    json.writeStringField("journal", row.journal());
    json.writeNumberField("journal_lag_batches", row.journalLagBatches());
    json.writeNumberField("journal_lag_bytes", row.journalLagBytes());
    publicLog.writeTo(json);
    json.writeNumberField("records", row.records());
    json.writeNumberField("accounts", row.accounts());
    json.writeNumberField("open_pending_transfers", row.openPendings());
    holds(json, row.holds(), caller);
    if (row.recovery().isPresent()) {
      recovery(json, row.recovery().get(), caller.get());
    }
    Fields.time(json, row.lastTimestamp());
    json.writeNumberField("clock_behind_ns", row.clockBehindNanos());
    json.writeNumberField("heap_used_bytes", row.heapUsedBytes());
    json.writeNumberField("index_off_heap_bytes", row.indexOffHeapBytes());
    json.writeNumberField("disk_free_bytes", row.diskFreeBytes());
    json.writeEndObject();
  }

  private static void holds(JsonGenerator json, HoldShares holds, Supplier<Submitter> caller)
      throws IOException {
    if (holds.equals(HoldShares.NONE)) {
      return;
    }
    json.writeNumberField("pending_transfers_limit", holds.limit());
    json.writeArrayFieldStart("pending_shares");
    for (HoldShares.Share share : holds.participants()) {
      if (caller.get().sees(share.participant())) {
        json.writeStartObject();
        json.writeStringField("participant", share.code());
        json.writeNumberField("number", share.participant());
        json.writeNumberField("open", share.open());
        json.writeNumberField("limit", share.limit());
        json.writeEndObject();
      }
    }
    json.writeEndArray();
  }

  /** Paths, failures and accounts' names are for operators and auditors only. */
  private static void recovery(JsonGenerator json, RecoveryState state, Submitter caller)
      throws IOException {
    json.writeBooleanField("pay_outs_held", state.holdsPayOuts());
    json.writeBooleanField("drill", state.isDrill());
    json.writeNumberField("voters", state.voters());
    json.writeNumberField("voters_expected", state.votersExpected());
    if (!caller.seesAll()) {
      return;
    }
    RecoveryState.Backup backup = state.backup().get();
    place(json, "archive", backup.archive());
    place(json, "archive_copy", backup.copy());
    json.writeNumberField("policies_lost", backup.lostPolicies().size());
    Fields.names(
        json,
        "policies_lost_accounts",
        backup.lostPolicies().stream().limit(LOST_POLICIES_MAX).toList());
  }

  private static void place(
      JsonGenerator json, String field, Optional<RecoveryState.Place> configured)
      throws IOException {
    json.writeObjectFieldStart(field);
    json.writeStringField(
        "state", configured.map(one -> one.failure().isPresent() ? "failing" : "ok").orElse("off"));
    if (configured.isPresent()) {
      RecoveryState.Place place = configured.get();
      json.writeStringField("address", place.address());
      if (place.height().isPresent()) {
        json.writeNumberField("height", place.height().getAsLong());
      }
      json.writeNumberField("age_ms", place.ageMs());
      if (place.verifiedAtMs().isPresent()) {
        Instant verified = Instant.ofEpochMilli(place.verifiedAtMs().getAsLong());
        json.writeStringField("verified_at", verified.truncatedTo(ChronoUnit.SECONDS).toString());
      }
      if (place.failure().isPresent()) {
        json.writeStringField("problem", place.failure().get());
      }
    }
    json.writeEndObject();
  }

  private static void members(JsonGenerator json, Map<Integer, String> commits) throws IOException {
    if (commits.isEmpty()) {
      return;
    }
    json.writeArrayFieldStart("members");
    for (Map.Entry<Integer, String> member : commits.entrySet()) {
      json.writeStartObject();
      json.writeNumberField("node", member.getKey());
      commit(json, member.getValue());
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void commit(JsonGenerator json, String commit) throws IOException {
    if (!commit.isEmpty()) {
      json.writeStringField("commit", commit);
    }
  }
}

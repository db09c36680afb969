package io.tallystick.api.endpoint.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.api.endpoint.batch.PublicLog;
import io.tallystick.api.format.Json;
import io.tallystick.api.status.StatusDocument;
import io.tallystick.api.status.StatusDocument.PendingShare;
import io.tallystick.api.status.StatusMapper;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.member.Roles;
import io.tallystick.settlement.HoldShares;
import io.tallystick.settlement.RecoveryState;
import io.tallystick.settlement.RecoveryState.Backup;
import io.tallystick.settlement.RecoveryState.Place;
import io.tallystick.settlement.Views.StatusRow;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** All numbers differ, so that two swapped fields fail a test. */
final class StatusReportTest {
  private static final PublicLog.Status LOG =
      new PublicLog.Status(
          "signed",
          20,
          false,
          List.of(
              new PublicLog.WitnessState("w1", 21, 1_790_000_000, "", false),
              new PublicLog.WitnessState("w2", 0, 0, "refuses", true)));

  private static final HoldShares HOLDS =
      new HoldShares(
          30,
          List.of(new HoldShares.Share(31, "a", 32, 33), new HoldShares.Share(34, "b", 35, 36)));

  private static final Backup BACKUP =
      new Backup(
          Optional.of(
              new Place(
                  "/archive",
                  OptionalLong.of(40),
                  41,
                  OptionalLong.of(1_790_000_001_500L),
                  Optional.empty())),
          Optional.of(
              new Place(
                  "s3://b/l",
                  OptionalLong.empty(),
                  42,
                  OptionalLong.empty(),
                  Optional.of("denied"))),
          List.of("pool"));

  private static StatusRow row(HoldShares holds, Optional<RecoveryState> recovery) {
    return new StatusRow(
        "1",
        "leader",
        2,
        "main",
        3,
        4,
        5,
        6,
        "ab",
        7,
        "up",
        8,
        9,
        10,
        11,
        12,
        1_790_000_002_000_000_001L,
        13,
        14,
        15,
        16,
        "0.7.0",
        List.of(17),
        new TreeMap<>(Map.of(1, "53eddeb", 17, "")),
        holds,
        recovery);
  }

  private static StatusDocument ofLedgerNode(Submitter caller, Supplier<Backup> backup) {
    RecoveryState recovery = new RecoveryState(true, false, 18, 19, backup);
    return StatusReport.of(
        row(HOLDS, Optional.of(recovery)), Optional.of("no leader"), LOG, () -> caller);
  }

  @Test
  void anOperatorSeesEveryField() {
    StatusDocument status = ofLedgerNode(Submitter.NOBODY, () -> BACKUP);
    assertThat(
            new String(
                Json.bytes(json -> StatusMapper.write(json, status)), StandardCharsets.UTF_8))
        .isEqualTo(
            """
            {"ready":false,"not_ready_because":"no leader","node":"1","role":"leader",\
            "version":"0.7.0","members":[{"node":1,"commit":"53eddeb"},{"node":17}],\
            "upgrade_waits_for":[17],"group":"main","epoch":3,"term":2,"settled_height":4,\
            "applied_height":5,"sealed_height":6,"sealed_hash":"ab","journalled_height":7,\
            "journal":"up","journal_lag_batches":9,"journal_lag_bytes":8,"public_log":"signed",\
            "public_log_size":20,"witnesses":[\
            {"name":"w1","signed_size":21,"signed_at":"2026-09-21T14:13:20Z","disputes":false},\
            {"name":"w2","signed_size":0,"problem":"refuses","disputes":true}],\
            "records":10,"accounts":11,"open_pending_transfers":12,"pending_transfers_limit":30,\
            "pending_shares":[{"participant":"a","number":31,"open":32,"limit":33},\
            {"participant":"b","number":34,"open":35,"limit":36}],\
            "pay_outs_held":true,"drill":false,"voters":18,"voters_expected":19,\
            "archive":{"state":"ok","address":"/archive","height":40,"age_ms":41,\
            "verified_at":"2026-09-21T14:13:21Z"},\
            "archive_copy":{"state":"failing","address":"s3://b/l","age_ms":42,"problem":"denied"},\
            "policies_lost":1,"policies_lost_accounts":["pool"],\
            "timestamp":"1790000002000000001","time":"2026-09-21T14:13:22.000000001Z",\
            "clock_behind_ns":13,"heap_used_bytes":14,"index_off_heap_bytes":15,\
            "disk_free_bytes":16}\
            """);
  }

  @Test
  void aParticipantSeesItsOwnShareAndNoBackup() {
    Submitter b = new Submitter("b", 34, 34, 1, Id.ZERO, Roles.READ, List.of());
    StatusDocument status = ofLedgerNode(b, StatusReportTest::notToBeRead);
    assertThat(status.pendingShares()).contains(List.of(new PendingShare("b", 34, 35, 36)));
    assertThat(status.payOutsHeld()).contains(true);
    assertThat(status.archive()).isEmpty();
    assertThat(status.archiveCopy()).isEmpty();
    assertThat(status.policiesLost()).isEmpty();
    assertThat(status.policiesLostAccounts()).isEmpty();
  }

  @Test
  void aNodeWithoutALedgerDoesNotAskForItsCaller() {
    StatusDocument status =
        StatusReport.of(
            row(HoldShares.NONE, Optional.empty()),
            Optional.empty(),
            LOG,
            StatusReportTest::notToBeRead);
    assertThat(status.ready()).isTrue();
    assertThat(status.pendingTransfersLimit()).isEmpty();
    assertThat(status.pendingShares()).isEmpty();
    assertThat(status.payOutsHeld()).isEmpty();
  }

  private static <T> T notToBeRead() {
    throw new AssertionError("must not be read");
  }
}

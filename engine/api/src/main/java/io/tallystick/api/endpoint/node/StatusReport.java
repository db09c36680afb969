package io.tallystick.api.endpoint.node;

import io.tallystick.api.endpoint.batch.PublicLog;
import io.tallystick.api.status.StatusDocument;
import io.tallystick.api.status.StatusDocument.Archive;
import io.tallystick.api.status.StatusDocument.MemberBuild;
import io.tallystick.api.status.StatusDocument.PendingShare;
import io.tallystick.api.status.StatusDocument.Witness;
import io.tallystick.base.BuildVersion;
import io.tallystick.base.EpochNanos;
import io.tallystick.participant.Submitter;
import io.tallystick.settlement.HoldShares;
import io.tallystick.settlement.RecoveryState;
import io.tallystick.settlement.Views.StatusRow;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** Selects the parts of a node's status that a caller may see. */
final class StatusReport {
  private static final int LOST_POLICIES_MAX = 100;

  private StatusReport() {}

  /**
   * @param caller sees its own share of the pending transfers; operators and auditors see all. A
   *     gateway has no shares, and does not know its caller
   */
  static StatusDocument of(
      StatusRow row,
      Optional<String> notReadyBecause,
      PublicLog.Status log,
      Supplier<Submitter> caller) {
    Optional<HoldShares> holds =
        row.holds().equals(HoldShares.NONE) ? Optional.empty() : Optional.of(row.holds());
    Optional<RecoveryState> recovery = row.recovery();
    Optional<RecoveryState.Backup> backup = recovery.flatMap(state -> backup(state, caller.get()));
    return new StatusDocument(
        notReadyBecause.isEmpty(),
        notReadyBecause,
        row.node(),
        row.role(),
        row.version(),
        unlessEmpty(BuildVersion.commit()),
        unlessEmpty(members(row.commits())),
        unlessEmpty(row.upgradeWaitsFor()),
        row.group(),
        row.epoch(),
        row.term(),
        row.settledHeight(),
        row.appliedHeight(),
        row.sealedHeight(),
        row.sealedHash(),
        row.journalledHeight(),
        row.journal(),
        row.journalLagBatches(),
        row.journalLagBytes(),
        Optional.of(log.text()),
        Optional.of(log.size()),
        Optional.of(log.witnesses().stream().map(StatusReport::witness).toList()),
        row.records(),
        row.accounts(),
        row.openPendings(),
        holds.map(HoldShares::limit),
        holds.map(all -> shares(all, caller.get())),
        recovery.map(RecoveryState::holdsPayOuts),
        recovery.map(RecoveryState::isDrill),
        recovery.map(RecoveryState::voters),
        recovery.map(RecoveryState::votersExpected),
        backup.map(seen -> archive(seen.archive())),
        backup.map(seen -> archive(seen.copy())),
        backup.map(seen -> seen.lostPolicies().size()),
        backup.map(seen -> seen.lostPolicies().stream().limit(LOST_POLICIES_MAX).toList()),
        row.lastTimestamp(),
        EpochNanos.format(row.lastTimestamp()),
        row.clockBehindNanos(),
        row.heapUsedBytes(),
        row.indexOffHeapBytes(),
        Optional.of(row.diskFreeBytes()));
  }

  private static List<MemberBuild> members(Map<Integer, String> commits) {
    return commits.entrySet().stream()
        .map(member -> new MemberBuild(member.getKey(), unlessEmpty(member.getValue())))
        .toList();
  }

  private static Witness witness(PublicLog.WitnessState state) {
    return new Witness(
        state.name(),
        state.signedSize(),
        state.signedAt() > 0
            ? Optional.of(Instant.ofEpochSecond(state.signedAt()).toString())
            : Optional.empty(),
        unlessEmpty(state.problem()),
        state.disputes());
  }

  private static List<PendingShare> shares(HoldShares holds, Submitter caller) {
    return holds.participants().stream()
        .filter(share -> caller.sees(share.participant()))
        .map(
            share ->
                new PendingShare(share.code(), share.participant(), share.open(), share.limit()))
        .toList();
  }

  /** Paths, failures and accounts' names are for operators and auditors only. */
  private static Optional<RecoveryState.Backup> backup(RecoveryState state, Submitter caller) {
    return caller.seesAll() ? Optional.of(state.backup().get()) : Optional.empty();
  }

  private static Archive archive(Optional<RecoveryState.Place> configured) {
    if (configured.isEmpty()) {
      return Archive.OFF;
    }
    RecoveryState.Place place = configured.get();
    return new Archive(
        place.failure().isPresent() ? "failing" : "ok",
        Optional.of(place.address()),
        boxed(place.height()),
        Optional.of(place.ageMs()),
        boxed(place.verifiedAtMs())
            .map(ms -> Instant.ofEpochMilli(ms).truncatedTo(ChronoUnit.SECONDS).toString()),
        place.failure());
  }

  private static Optional<Long> boxed(OptionalLong number) {
    return number.isPresent() ? Optional.of(number.getAsLong()) : Optional.empty();
  }

  private static Optional<String> unlessEmpty(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }

  private static <T> Optional<List<T>> unlessEmpty(List<T> list) {
    return list.isEmpty() ? Optional.empty() : Optional.of(list);
  }
}

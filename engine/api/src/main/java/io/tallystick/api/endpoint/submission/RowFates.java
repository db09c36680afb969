package io.tallystick.api.endpoint.submission;

import io.tallystick.ledger.StoredRecord;
import io.tallystick.participant.Submitter;
import io.tallystick.pipeline.WallClock;
import io.tallystick.protocol.AccountFlags;
import io.tallystick.protocol.AccountRequest;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.LedgerRequest;
import io.tallystick.protocol.RestrictionResult;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.member.KeyRequest;
import io.tallystick.protocol.member.ParticipantRequest;
import io.tallystick.protocol.member.ValueKind;
import io.tallystick.query.TransferRetry;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import io.tallystick.settlement.Lookups;
import io.tallystick.settlement.Outcome;
import io.tallystick.settlement.Views.AccountRow;
import io.tallystick.settlement.Views.TransferRow;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Looks up the outcomes of single rows, as results of a retry. */
final class RowFates {
  private final Lookups lookups;
  private final MemberLookup members;

  RowFates(Lookups lookups, MemberLookup members) {
    this.lookups = lookups;
    this.members = members;
  }

  /**
   * The result of a retried row.
   *
   * @param firstResult 0 unless its id is used up
   * @param amount as in {@link Outcome#amounts}
   */
  record Fate(int result, long timestamp, int firstResult, long firstTimestamp, long amount) {
    private static Fate of(int result, long timestamp) {
      return new Fate(result, timestamp, 0, 0, Outcome.NO_AMOUNT);
    }
  }

  /** The outcome of a row; empty if its id is unknown. Requires a previous read barrier. */
  CompletionStage<Optional<Fate>> of(Body body, int row) {
    int at = row * Body.RECORD_BYTES;
    byte[] request = body.records();
    if (hasTermsThatLookupsOmit(body.kind(), request, at) || hasLimitsOrCaps(body, row)) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    return switch (body.kind()) {
      case TRANSFERS ->
          TransferRetry.of(request, at, this::record)
              .thenApply(found -> found.map(RowFates::transferFate));
      case ACCOUNTS ->
          lookups
              .account(AccountRequest.idHigh(request, at), AccountRequest.idLow(request, at))
              .thenApply(
                  found ->
                      found.map(
                          stored ->
                              Fate.of(
                                  RetryResults.account(request, at, stored).number(),
                                  stored.timestamp())));
      case RESTRICTIONS ->
          lookups
              .account(AccountRequest.idHigh(request, at), AccountRequest.idLow(request, at))
              .thenApply(found -> found.flatMap(stored -> restriction(stored, body.submitter())));
      case LEDGERS ->
          lookups
              .ledgerByCode(LedgerRequest.code(request, at))
              .thenApply(
                  found ->
                      found.map(
                          stored ->
                              Fate.of(
                                  RetryResults.ledger(request, at, stored).number(),
                                  stored.timestamp())));
      case PARTICIPANTS ->
          members
              .find(ParticipantRequest.code(request, at))
              .thenApply(
                  found ->
                      found
                          .flatMap(
                              known ->
                                  MemberRetries.participant(request, at, name(body, row), known))
                          .map(RowFates::fate));
      // Clients never submit claims; an actor reads the outcome of its own.
      case CLAIMS -> CompletableFuture.completedFuture(Optional.empty());
      case KEYS ->
          members
              .find(KeyRequest.code(request, at))
              .thenApply(
                  found ->
                      found
                          .flatMap(known -> MemberRetries.key(request, at, known, nowNanos()))
                          .map(RowFates::fate));
    };
  }

  /** The outcome of such a row stays unknown, and the ledger itself compares its retry. */
  private static boolean hasTermsThatLookupsOmit(BodyKind kind, byte[] request, int at) {
    return (kind == BodyKind.ACCOUNTS && AccountRequest.namesOwner(request, at))
        || (kind == BodyKind.LEDGERS && LedgerRequest.hasOptions(request, at));
  }

  private static boolean hasLimitsOrCaps(Body body, int row) {
    return body.kind() != BodyKind.TRANSFERS
        && body.values().stream()
            .anyMatch(
                value ->
                    value.row() == row
                        && (value.kind() == ValueKind.LIMITS || value.kind() == ValueKind.CAPS));
  }

  /** Empty unless the account is restricted and the submitter could have restricted it. */
  private static Optional<Fate> restriction(AccountRow account, Submitter submitter) {
    boolean own = submitter.isOperator() || submitter.owner() == account.owner();
    return own && (account.flags() & AccountFlags.RESTRICTED) != 0
        ? Optional.of(Fate.of(RestrictionResult.EXISTS.number(), 0))
        : Optional.empty();
  }

  private static Fate fate(MemberRetries.Known known) {
    return Fate.of(known.result(), known.timestamp());
  }

  private static byte[] name(Body body, int row) {
    return body.values().stream()
        .filter(value -> value.row() == row && value.kind() == ValueKind.DISPLAY_NAME)
        .map(Body.Value::bytes)
        .findFirst()
        .orElseThrow();
  }

  private CompletionStage<Optional<byte[]>> record(Id transfer) {
    return lookups
        .transfer(transfer.high(), transfer.low())
        .thenApply(found -> found.map(TransferRow::record));
  }

  private static Fate transferFate(TransferRetry again) {
    int result = again.result().number();
    long timestamp = StoredRecord.timestamp(again.stored(), 0);
    return again.result() == TransferResult.ID_ALREADY_FAILED
        ? new Fate(
            result, timestamp, StoredRecord.result(again.stored(), 0), timestamp, Outcome.NO_AMOUNT)
        : new Fate(result, timestamp, 0, 0, again.moved());
  }

  private long nowNanos() {
    return WallClock.nowNanos() + lookups.skippedNanos();
  }
}

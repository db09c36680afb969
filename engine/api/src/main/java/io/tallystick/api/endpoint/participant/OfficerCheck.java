package io.tallystick.api.endpoint.participant;

import io.tallystick.api.decode.DecodedRows;
import io.tallystick.api.error.ApiError;
import io.tallystick.ledger.member.KeyView;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.key.Ed25519Verifier;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.OfficerSignatures;
import io.tallystick.protocol.member.Roles;
import io.tallystick.protocol.member.ValueKind;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Views.MemberRow;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * Verifies the officers' signatures of recoveries. The ledger decides who must sign, and how many.
 */
final class OfficerCheck {
  private final Function<String, CompletionStage<Optional<MemberRow>>> members;
  private final Executor threads;
  private final Ed25519Verifier ed25519 = new Ed25519Verifier();

  /**
   * @param members finds a participant by its code
   * @param threads verify the signatures. A body may contain thousands, each as expensive as
   *     hundreds of transfers: too much for the apply thread, on which lookups complete
   */
  OfficerCheck(Function<String, CompletionStage<Optional<MemberRow>>> members, Executor threads) {
    this.members = members;
    this.threads = threads;
  }

  /**
   * @return fails with {@code officer_signature_invalid} (FORBIDDEN)
   */
  CompletionStage<Void> check(DecodedRows rows, String participant) {
    boolean any = rows.values().stream().anyMatch(v -> v.kind() == ValueKind.SIGNATURES);
    if (!any) {
      return CompletableFuture.completedFuture(null);
    }
    return members.apply(participant).thenAcceptAsync(found -> check(rows, found), threads);
  }

  private void check(DecodedRows rows, Optional<MemberRow> participant) {
    for (Body.Value value : rows.values()) {
      if (value.kind() == ValueKind.SIGNATURES) {
        byte[] statement =
            OfficerSignatures.statement(
                rows.records(), value.row() * Body.RECORD_BYTES, publicKey(rows, value.row()));
        for (OfficerSignatures.Signed signed :
            OfficerSignatures.read(value.bytes()).orElseThrow()) {
          check(participant, signed, statement, value.row());
        }
      }
    }
  }

  private void check(
      Optional<MemberRow> participant, OfficerSignatures.Signed signed, byte[] statement, int row) {
    Id keyId = signed.keyId();
    Optional<KeyView> key =
        participant.flatMap(
            found -> found.keys().stream().filter(k -> k.id().equals(keyId)).findFirst());
    // The ledger rejects signatures by anyone but officers, valid or not.
    boolean counts = key.isEmpty() || (key.get().roles() & Roles.OFFICER) != 0;
    boolean right =
        !counts
            || (key.isPresent()
                && ed25519.verifies(keyId, key.get().publicKey(), statement, signed.signature()));
    if (!right) {
      throw ApiError.OFFICER_SIGNATURE_INVALID.field(
          "signatures",
          KeyIds.text(keyId),
          row,
          "must be a signature of this recovery's statement by a key of the participant");
    }
  }

  private static byte[] publicKey(DecodedRows rows, int row) {
    return rows.values().stream()
        .filter(v -> v.row() == row && v.kind() == ValueKind.PUBLIC_KEY)
        .map(Body.Value::bytes)
        .findFirst()
        .orElseThrow();
  }
}

package io.tallystick.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.Amounts;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** If a repeated request is found, the response equals the ledger's response to a retry. */
final class TransferRetryTest {
  private static byte[] request() {
    byte[] b = new byte[TransferRequest.BYTES];
    TransferRequest.id(b, 0, 1, 2);
    TransferRequest.debitAccountId(b, 0, 0, 10);
    TransferRequest.creditAccountId(b, 0, 0, 20);
    TransferRequest.amount(b, 0, 500);
    TransferRequest.ledger(b, 0, 978);
    TransferRequest.code(b, 0, 7);
    return b;
  }

  private static byte[] stored(byte[] request, int type, int result, long actual) {
    byte[] record = new byte[StoredRecord.BYTES];
    System.arraycopy(request, 0, record, 0, request.length);
    TransferRequest.timestamp(record, 0, 99);
    StoredRecord.tail(record, 0, type, result, actual, -1, -1, 0, -1);
    return record;
  }

  /** Looks up a request whose own record is {@code row}, among other records. */
  private static TransferResult retry(byte[] request, byte[] row, byte[] others) {
    Id own = new Id(TransferRequest.idHigh(row, 0), TransferRequest.idLow(row, 0));
    return TransferRetry.of(
            request,
            0,
            id ->
                CompletableFuture.completedStage(
                    Optional.ofNullable(id.equals(own) ? row : others)))
        .toCompletableFuture()
        .join()
        .orElseThrow()
        .result();
  }

  static Stream<Arguments> changes() {
    return Stream.of(
        Arguments.of((Consumer<byte[]>) b -> {}, TransferResult.EXISTS),
        change(b -> TransferRequest.flags(b, 0, 2), TransferResult.EXISTS_WITH_DIFFERENT_FLAGS),
        change(
            b -> TransferRequest.pendingId(b, 0, 0, 1),
            TransferResult.EXISTS_WITH_DIFFERENT_PENDING_ID),
        change(b -> TransferRequest.timeout(b, 0, 1), TransferResult.EXISTS_WITH_DIFFERENT_TIMEOUT),
        change(
            b -> TransferRequest.debitAccountId(b, 0, 0, 11),
            TransferResult.EXISTS_WITH_DIFFERENT_DEBIT_ACCOUNT_ID),
        change(
            b -> TransferRequest.creditAccountId(b, 0, 1, 20),
            TransferResult.EXISTS_WITH_DIFFERENT_CREDIT_ACCOUNT_ID),
        change(b -> TransferRequest.amount(b, 0, 501), TransferResult.EXISTS_WITH_DIFFERENT_AMOUNT),
        change(
            b -> TransferRequest.userData128(b, 0, 1, 0),
            TransferResult.EXISTS_WITH_DIFFERENT_USER_DATA_128),
        change(
            b -> TransferRequest.userData64(b, 0, 1),
            TransferResult.EXISTS_WITH_DIFFERENT_USER_DATA_64),
        change(
            b -> TransferRequest.userData32(b, 0, 1),
            TransferResult.EXISTS_WITH_DIFFERENT_USER_DATA_32),
        change(b -> TransferRequest.ledger(b, 0, 1), TransferResult.EXISTS_WITH_DIFFERENT_LEDGER),
        change(b -> TransferRequest.code(b, 0, 1), TransferResult.EXISTS_WITH_DIFFERENT_CODE));
  }

  private static Arguments change(Consumer<byte[]> change, TransferResult result) {
    return Arguments.of(change, result);
  }

  @ParameterizedTest
  @MethodSource("changes")
  void the_first_field_that_differs_is_named(Consumer<byte[]> change, TransferResult expected) {
    byte[] again = request();
    change.accept(again);
    byte[] row = stored(request(), RecordType.TRANSFER_CREATED, 0, 500);
    assertThat(retry(again, row, null)).isEqualTo(expected);
  }

  @Test
  void a_burnt_id_already_failed() {
    byte[] row = stored(request(), RecordType.TRANSFER_REFUSED, 21, 0);
    assertThat(retry(request(), row, null)).isEqualTo(TransferResult.ID_ALREADY_FAILED);
  }

  @Test
  void a_balancing_amount_is_an_upper_bound() {
    byte[] balancing = request();
    TransferRequest.flags(balancing, 0, TransferFlags.BALANCING_DEBIT);
    byte[] row = stored(balancing, RecordType.TRANSFER_CREATED, 0, 300);
    for (long amount : new long[] {300, 301, 500, Amounts.AMOUNT_MAX}) {
      TransferRequest.amount(balancing, 0, amount);
      assertThat(retry(balancing, row, null)).isEqualTo(TransferResult.EXISTS);
    }
    TransferRequest.amount(balancing, 0, 299);
    assertThat(retry(balancing, row, null)).isEqualTo(TransferResult.EXISTS_WITH_DIFFERENT_AMOUNT);
  }

  @Test
  void a_post_that_comes_again_is_held_against_what_it_posted() {
    byte[] pending = stored(request(), RecordType.TRANSFER_CREATED, 0, 500);
    byte[] whole = post(500);
    byte[] row = stored(whole, RecordType.TRANSFER_CREATED, 0, 500);
    assertThat(retry(post(Amounts.AMOUNT_MAX), row, pending))
        .as("all of it is the same as its amount")
        .isEqualTo(TransferResult.EXISTS);
    assertThat(retry(post(450), row, pending))
        .isEqualTo(TransferResult.EXISTS_WITH_DIFFERENT_AMOUNT);

    TransferRequest.creditAccountId(whole, 0, 0, 21);
    assertThat(retry(whole, row, pending))
        .isEqualTo(TransferResult.EXISTS_WITH_DIFFERENT_CREDIT_ACCOUNT_ID);

    TransferRequest.userData64(row, 0, 6);
    assertThat(retry(post(500), row, pending))
        .as("a field left at zero stands for that of the pending one")
        .isEqualTo(TransferResult.EXISTS_WITH_DIFFERENT_USER_DATA_64);
  }

  private static byte[] post(long amount) {
    byte[] b = new byte[TransferRequest.BYTES];
    TransferRequest.id(b, 0, 1, 2);
    TransferRequest.flags(b, 0, TransferFlags.POST_PENDING_TRANSFER);
    TransferRequest.pendingId(b, 0, 0, 5);
    TransferRequest.amount(b, 0, amount);
    return b;
  }
}

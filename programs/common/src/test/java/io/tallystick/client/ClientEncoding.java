package io.tallystick.client;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/** Gives tests without a server access to the client's handling of binary requests. */
public final class ClientEncoding {
  /** Offset of the first record in a body. */
  public static final int HEAD_BYTES = new RecordsBody(0).at(0);

  private final TransferBytes writer;

  /**
   * @param scope the sender's
   * @param ledgers returns the number for a ledger's code
   */
  public ClientEncoding(String scope, ToIntFunction<String> ledgers) {
    this.writer = new TransferBytes(scope, code -> OptionalInt.of(ledgers.applyAsInt(code)));
  }

  /** The body of type {@link ApiClient#ANNOTATED_TYPE} for transfers with numeric ids. */
  public byte[] body(List<Transfer> rows) {
    Submitter.checkRows(rows.size());
    RecordsBody body = writer.of(rows).orElseThrow();
    int noteBytes =
        rows.stream()
            .map(Transfer::note)
            .filter(note -> !note.isEmpty())
            .mapToInt(note -> RecordsBody.ITEM_BYTES + note.getBytes(StandardCharsets.UTF_8).length)
            .sum();
    return Arrays.copyOf(body.bytes(), body.at(rows.size()) + noteBytes);
  }

  /**
   * The results as the client reports them: each row of a repeated chain gets its own.
   *
   * @param results the ledger's
   * @param exists whether a row's id has taken effect
   * @param ledger submits a list
   */
  public static List<RowResult> resolveRepeats(
      List<Transfer> rows,
      List<RowResult> results,
      Predicate<Transfer> exists,
      Function<List<Transfer>, List<RowResult>> ledger) {
    return new RepeatedChains<>(
            Transfer::isLinked, some -> some.stream().map(exists::test).toList(), ledger)
        .told(rows, results);
  }
}

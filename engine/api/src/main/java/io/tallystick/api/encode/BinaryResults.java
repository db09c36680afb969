package io.tallystick.api.encode;

import static io.tallystick.base.LittleEndian.getInt;
import static io.tallystick.base.LittleEndian.putInt;
import static io.tallystick.base.LittleEndian.putLong;

import io.tallystick.ledger.format.BatchFormat;
import io.tallystick.protocol.TransferResult;
import io.tallystick.settlement.Outcome;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Writes the binary response: 16 bytes, little-endian, for each row with a result other than {@code
 * created}, in order.
 *
 * <pre>
 *  0  index      u32  the row, from 0
 *  4  result     u32  number of the result
 *  8  timestamp  u64  nanoseconds since 1970; of the existing transfer where the result is exists
 * </pre>
 *
 * <p>The detailed response begins with a timestamp (u64), and a created row has that timestamp plus
 * its index. Rows that need more than that follow as above, each with 8 further bytes:
 *
 * <pre>
 * 16  amount     i64  that a post or balancing transfer moved or holds; otherwise -1
 * </pre>
 */
public final class BinaryResults {
  public static final String TYPE = "application/vnd.tallystick.results";
  public static final String DETAILED_TYPE = "application/vnd.tallystick.detailed-results";
  public static final int BYTES = 16;

  private static final int RESULT = 4;
  private static final int TIMESTAMP = 8;
  private static final int AMOUNT = 16;
  private static final int DETAILED_BYTES = 24;
  private static final int DETAILED_HEAD_BYTES = 8;
  private static final byte[] NONE = new byte[0];

  private static final Pattern FORMAT = Pattern.compile("(?i);\\s*format=\"?([0-9]{1,4})");

  private BinaryResults() {}

  /**
   * The rows of an outcome that are not {@code created}; empty if all are.
   *
   * @param accept the request's header {@code Accept}, or null. Its parameter {@code format} is the
   *     newest format whose results the client knows
   */
  public static byte[] write(Outcome outcome, String accept) {
    int[] results = outcome.results();
    int others = 0;
    for (int result : results) {
      if (result != 0) {
        others++;
      }
    }
    if (others == 0) {
      return NONE;
    }
    byte[] bytes = new byte[others * BYTES];
    int format = format(accept);
    int at = 0;
    for (int row = 0; row < results.length; row++) {
      if (results[row] != 0) {
        putInt(bytes, at, row);
        putInt(bytes, at + RESULT, known(results[row], format));
        putLong(bytes, at + TIMESTAMP, outcome.timestamps()[row]);
        at += BYTES;
      }
    }
    return bytes;
  }

  /** Whether a header {@code Accept}, which may be null, requests the detailed response. */
  public static boolean isDetailed(String accept) {
    return accept != null && accept.toLowerCase(Locale.ROOT).contains(DETAILED_TYPE);
  }

  /** The detailed response; see {@link #write} for {@code accept}. */
  public static byte[] writeDetailed(Outcome outcome, String accept) {
    int[] results = outcome.results();
    long[] timestamps = outcome.timestamps();
    long firstNs =
        IntStream.range(0, results.length)
            .filter(row -> results[row] == 0)
            .mapToLong(row -> timestamps[row] - row)
            .findFirst()
            .orElse(0);
    int[] listed =
        IntStream.range(0, results.length)
            .filter(
                row ->
                    results[row] != 0
                        || timestamps[row] != firstNs + row
                        || amount(outcome, row) != Outcome.NO_AMOUNT)
            .toArray();
    byte[] bytes = new byte[DETAILED_HEAD_BYTES + listed.length * DETAILED_BYTES];
    putLong(bytes, 0, firstNs);
    int format = Math.max(format(accept), BatchFormat.LIMITS);
    int at = DETAILED_HEAD_BYTES;
    for (int row : listed) {
      putInt(bytes, at, row);
      putInt(bytes, at + RESULT, known(results[row], format));
      putLong(bytes, at + TIMESTAMP, timestamps[row]);
      putLong(bytes, at + AMOUNT, amount(outcome, row));
      at += DETAILED_BYTES;
    }
    return bytes;
  }

  private static long amount(Outcome outcome, int row) {
    return outcome.amounts() == null ? Outcome.NO_AMOUNT : outcome.amounts()[row];
  }

  /** Whether every row of a response of either type is {@code created} or {@code exists}. */
  public static boolean refusesNoRow(byte[] response, boolean isDetailed) {
    int rowBytes = isDetailed ? DETAILED_BYTES : BYTES;
    for (int at = isDetailed ? DETAILED_HEAD_BYTES : 0; at < response.length; at += rowBytes) {
      int result = getInt(response, at + RESULT);
      if (result != 0 && result != TransferResult.EXISTS.number()) {
        return false;
      }
    }
    return true;
  }

  private static int format(String accept) {
    Matcher parameter = FORMAT.matcher(accept == null ? "" : accept);
    return parameter.find() ? Integer.parseInt(parameter.group(1)) : BatchFormat.FIRST;
  }

  /**
   * A released client that meets an unknown number loses the results of the whole body. It gets the
   * closest result that it knows, which does not use up the id either.
   */
  private static int known(int result, int format) {
    TransferResult actual = TransferResult.of(result);
    int since =
        switch (actual) {
          case CREDIT_ACCOUNT_RESTRICTED -> BatchFormat.RESTRICTED;
          case AGENT_REQUIRED, ESCROW_NOT_YOURS, FULFILMENT_WRONG -> BatchFormat.CONTRACTS;
          case TRANSFER_NOT_PERMITTED, EXCEEDS_NET_DEBIT_CAP -> BatchFormat.LIMITS;
          default -> BatchFormat.FIRST;
        };
    TransferResult closest =
        actual == TransferResult.EXCEEDS_NET_DEBIT_CAP
            ? TransferResult.OVERFLOWS_DEBITS
            : TransferResult.ACCOUNT_NOT_OWNED;
    return Math.max(format, BatchFormat.FIRST) < since ? closest.number() : result;
  }
}

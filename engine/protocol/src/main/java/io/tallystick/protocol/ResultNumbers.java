package io.tallystick.protocol;

import io.tallystick.protocol.error.ProtocolError;
import java.util.Arrays;
import java.util.function.ToIntFunction;

/** Finds results by the numbers in records, entries and responses. */
public final class ResultNumbers<R> {
  /** By number, with gaps; read for every transfer. */
  private final R[] results;

  public ResultNumbers(R[] all, ToIntFunction<R> number) {
    results = Arrays.copyOf(all, Arrays.stream(all).mapToInt(number).max().orElse(-1) + 1);
    Arrays.fill(results, null);
    for (R result : all) {
      results[number.applyAsInt(result)] = result;
    }
  }

  /**
   * The result with this number.
   *
   * @throws io.tallystick.base.TallystickException {@code result_unknown} (DAMAGED)
   */
  public R of(int number) {
    R result = number >= 0 && number < results.length ? results[number] : null;
    if (result == null) {
      throw ProtocolError.RESULT_UNKNOWN.error("unknown result number " + number);
    }
    return result;
  }
}

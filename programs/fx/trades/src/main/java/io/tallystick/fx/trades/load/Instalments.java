package io.tallystick.fx.trades.load;

import io.tallystick.base.Checks;
import io.tallystick.base.LargestRemainder;
import io.tallystick.fx.trades.calendar.CutOff;
import io.tallystick.fx.trades.error.DeskError;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The instalments of a due, such as {@code 34/33/33}.
 *
 * @param times when each is due on the value date; empty if they have no times
 */
public record Instalments(List<Integer> weights, List<CutOff> times) {

  private static final Pattern FORM = Pattern.compile("[1-9][0-9]{0,3}(/[1-9][0-9]{0,3}){0,23}");

  public Instalments {
    weights = List.copyOf(weights);
    times = List.copyOf(times);
  }

  /** Parses weights separated by slashes. They need not add up to 100. */
  public static Instalments parse(String text) {
    if (!FORM.matcher(text).matches()) {
      throw DeskError.INSTALMENTS_MALFORMED.field(
          "instalments", text, "up to 24 whole numbers with slashes, such as 34/33/33");
    }
    return new Instalments(
        Arrays.stream(text.split("/")).map(Integer::valueOf).toList(), List.of());
  }

  /** The same instalments with a time for each, or with none. */
  public Instalments dueAt(List<CutOff> due) {
    boolean isAscending =
        IntStream.range(1, due.size())
            .allMatch(at -> due.get(at - 1).time().isBefore(due.get(at).time()));
    if (!due.isEmpty() && (due.size() != weights.size() || !isAscending)) {
      throw DeskError.INSTALMENTS_MALFORMED.field(
          "due_at",
          due.stream().map(one -> one.time().toString()).collect(Collectors.joining("/")),
          "one time for each of the " + weights.size() + " instalments, in ascending order");
    }
    return new Instalments(weights, due);
  }

  /**
   * What is left of each instalment. Funding counts towards the earliest ones.
   *
   * @param total the whole amount, in minor units
   * @param unpaid the part of it that is still due
   */
  public List<Long> unpaid(long total, long unpaid) {
    Checks.inRange(unpaid, 0, total, "unpaid amount");
    List<Long> parts = split(total);
    long paid = total - unpaid;
    for (int at = 0; at < parts.size(); at++) {
      long covered = Math.min(paid, parts.get(at));
      parts.set(at, parts.get(at) - covered);
      paid -= covered;
    }
    return parts;
  }

  /** Splits an amount by the largest remainder method. Ties go to the earlier instalment. */
  public List<Long> split(long amount) {
    return LargestRemainder.split(amount, weights.stream().map(BigInteger::valueOf).toList());
  }
}

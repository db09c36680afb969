package io.tallystick.fx.club.defaults.book;

import io.tallystick.base.LargestRemainder;
import io.tallystick.fx.club.event.defaults.Claim;
import io.tallystick.program.currency.MinorUnits;
import java.math.BigDecimal;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/** Divides amounts among banks by largest remainder. Ties go to the first in the alphabet. */
public final class ProRata {
  private ProRata() {}

  /**
   * A bank's interest in the funds of one currency, in minor units.
   *
   * @param balance its long balance, 0 or more
   * @param keptBack the part of it that the next settlement day needs
   * @param own the part of it that the bank has paid in during the shortage, and not used
   * @param allotted further funds that were reserved for it earlier, and that it has not taken
   */
  public record Stake(String bank, long balance, long keptBack, long own, long allotted) {
    long free() {
      return balance - keptBack;
    }

    /** Its trades use its own part first. */
    public long ownFree() {
      return Math.max(0, Math.min(own, balance) - keptBack);
    }

    long secured() {
      return Math.min(allotted, free() - ownFree());
    }
  }

  /**
   * What each bank can be paid; together never more than the cash. The banks' own parts come first.
   * Earlier allotments come next, so a bank loses nothing by asking last. What then remains beyond
   * the amounts kept back is divided in proportion to the rest of the balances.
   *
   * @param cash minor units available; may be negative
   */
  public static SortedMap<String, Long> payOuts(long cash, Collection<Stake> stakes) {
    SortedMap<String, Long> payable = new TreeMap<>();
    stakes.forEach(stake -> payable.put(stake.bank(), 0L));
    long left = serve(cash, stakes, Stake::ownFree, payable);
    left = serve(left, stakes, Stake::secured, payable) - sum(stakes, Stake::keptBack);
    serve(left, stakes, stake -> stake.free() - stake.ownFree() - stake.secured(), payable);
    return payable;
  }

  /** Adds one rank of claims, in proportion if the funds do not suffice. Returns what is left. */
  private static long serve(
      long funds,
      Collection<Stake> stakes,
      ToLongFunction<Stake> claim,
      Map<String, Long> payable) {
    long served = Math.min(Math.max(0, funds), sum(stakes, claim));
    if (served > 0) {
      Map<String, BigDecimal> claims = new TreeMap<>();
      stakes.forEach(one -> claims.put(one.bank(), BigDecimal.valueOf(claim.applyAsLong(one))));
      split(served, claims).forEach((bank, part) -> payable.merge(bank, part, Long::sum));
    }
    return funds - served;
  }

  /** Whether the funds suffice for all long balances. */
  public static boolean covers(long cash, Collection<Stake> stakes) {
    return cash >= sum(stakes, Stake::balance);
  }

  private static long sum(Collection<Stake> stakes, ToLongFunction<Stake> amount) {
    return stakes.stream().mapToLong(amount).reduce(0, MinorUnits::add);
  }

  /**
   * Each member's part of a recovery. The proportion is that of what is still outstanding, so that
   * rounding never returns more than a share, and the last recovery completes all of them.
   *
   * @param amount minor units, at most the total outstanding
   */
  public static SortedMap<String, Long> recovery(long amount, List<Claim> claims) {
    Map<String, BigDecimal> weights = new TreeMap<>();
    claims.forEach(claim -> weights.put(claim.member(), BigDecimal.valueOf(claim.outstanding())));
    return split(amount, weights);
  }

  /**
   * The parts above 0.
   *
   * @param weights by bank; none negative, at least one positive
   */
  public static SortedMap<String, Long> split(long amount, Map<String, BigDecimal> weights) {
    SortedMap<String, BigDecimal> sorted = new TreeMap<>(weights);
    int scale = sorted.values().stream().mapToInt(BigDecimal::scale).max().orElseThrow();
    Iterator<Long> parts =
        LargestRemainder.split(
                amount,
                sorted.values().stream().map(one -> one.setScale(scale).unscaledValue()).toList())
            .iterator();
    SortedMap<String, Long> byBank = new TreeMap<>();
    sorted.keySet().forEach(bank -> byBank.put(bank, parts.next()));
    byBank.values().removeIf(part -> part == 0);
    return byBank;
  }
}

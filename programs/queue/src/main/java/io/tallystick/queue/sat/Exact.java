package io.tallystick.queue.sat;

import com.google.ortools.sat.BoolVar;
import com.google.ortools.sat.CpModel;
import com.google.ortools.sat.LinearExpr;
import com.google.ortools.sat.LinearExprBuilder;
import io.tallystick.queue.payments.Found;
import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;
import io.tallystick.queue.sat.CpSat.Effort;
import io.tallystick.queue.sat.CpSat.Solved;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;

/**
 * Finds the best selection of a small queue: by value, then by number of payments, then by earlier
 * entries (the sum of their positions).
 */
public final class Exact {
  /** Largest queue that is solved as a whole. */
  public static final int PAYMENTS_MAX = 500;

  /** Time for the secondary objectives, whose proof may take long. */
  private static final long REFINE_MS = 200;

  /** More of them cost more time per step than they save. */
  private static final int CUTS_MAX = 300;

  /** Restricts the selections to those with or without a payment. */
  public record Half(int payment, boolean settles) {}

  /** Objectives, optimised in turn. The value reached is kept. */
  private enum Aim {
    VALUE,
    /** More payments, then earlier entries. */
    PAYMENTS
  }

  private final CpSat solver;
  private final PaymentQueue queue;
  private final long[] amounts;

  /** Common divisor of all amounts. Smaller numbers are easier for the solver. */
  private final long unit;

  private final long bound;

  /**
   * @param bound most that can settle, in minor units
   */
  public Exact(CpSat solver, PaymentQueue queue, long bound) {
    this.bound = bound;
    this.solver = solver;
    this.queue = queue;
    BigInteger common = BigInteger.ZERO;
    for (int payment = 0; payment < queue.size(); payment++) {
      common = common.gcd(BigInteger.valueOf(queue.amount(payment)));
    }
    this.unit = Math.max(1, common.longValueExact());
    this.amounts = new long[queue.size()];
    Arrays.setAll(amounts, payment -> queue.amount(payment) / unit);
  }

  /**
   * Maximises the value.
   *
   * @param start a valid selection; the result is never worse
   * @param half restricts the selections; empty for all
   * @param leftMs how much time is left now
   * @param stop ends the run before
   */
  public Found value(Selection start, Optional<Half> half, LongSupplier leftMs, Stop stop) {
    return solve(Aim.VALUE, start, half, leftMs.getAsLong(), stop);
  }

  /**
   * Looks for more payments and earlier entries of the same value. Never returns a worse selection.
   */
  public Selection payments(Selection start, LongSupplier leftMs) {
    long timeMs = Math.min(leftMs.getAsLong(), REFINE_MS);
    return solve(Aim.PAYMENTS, start, Optional.empty(), timeMs, new Stop()).selection();
  }

  private Found solve(Aim aim, Selection start, Optional<Half> half, long timeMs, Stop stop) {
    if (timeMs <= 0 || queue.size() == 0) {
      return new Found(start, queue.size() == 0);
    }
    CpModel model = new CpModel();
    BoolVar[] settles = new BoolVar[queue.size()];
    for (int payment = 0; payment < settles.length; payment++) {
      settles[payment] = model.newBoolVar("");
      model.addHint(settles[payment], start.has(payment) ? 1 : 0);
    }
    half.ifPresent(one -> model.addEquality(settles[one.payment()], one.settles() ? 1 : 0));
    addBalances(model, settles);
    LinearExpr value = LinearExpr.weightedSum(settles, amounts);
    switch (aim) {
      case VALUE -> {
        model.addLinearConstraint(value, start.value() / unit, bound / unit);
        model.maximize(value);
      }
      default -> {
        model.addEquality(value, start.value() / unit);
        long places = (long) settles.length * settles.length;
        long[] weights = LongStream.range(0, settles.length).map(place -> places - place).toArray();
        model.maximize(LinearExpr.weightedSum(settles, weights));
      }
    }
    Solved solved = solver.solve(model, new Effort(timeMs, 0, CUTS_MAX), stop);
    Selection found = solved.isFound() ? read(solved, settles) : start;
    return new Found(found.isBetterThan(start) ? found : start, solved.isProven());
  }

  /** No bank pays more than its balance and receipts. */
  private void addBalances(CpModel model, BoolVar[] settles) {
    LinearExprBuilder[] paid = new LinearExprBuilder[queue.banks()];
    Arrays.setAll(paid, bank -> LinearExpr.newBuilder());
    for (int payment = 0; payment < settles.length; payment++) {
      paid[queue.payer(payment)].addTerm(settles[payment], amounts[payment]);
      paid[queue.payee(payment)].addTerm(settles[payment], -amounts[payment]);
    }
    for (int bank = 0; bank < paid.length; bank++) {
      model.addLessOrEqual(paid[bank], queue.balance(bank) / unit);
    }
  }

  private Selection read(Solved solved, BoolVar[] settles) {
    Selection selection = new Selection(queue);
    for (int payment = 0; payment < settles.length; payment++) {
      if (solved.solver().booleanValue(settles[payment])) {
        selection.add(payment);
      }
    }
    return selection.check();
  }
}

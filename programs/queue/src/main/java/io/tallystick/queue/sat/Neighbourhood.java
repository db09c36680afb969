package io.tallystick.queue.sat;

import com.google.ortools.sat.BoolVar;
import com.google.ortools.sat.CpModel;
import com.google.ortools.sat.CpSolver;
import com.google.ortools.sat.IntVar;
import com.google.ortools.sat.LinearExpr;
import com.google.ortools.sat.LinearExprBuilder;
import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;
import io.tallystick.queue.sat.CpSat.Effort;
import io.tallystick.queue.sat.CpSat.Solved;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * Improves a large queue by deciding its largest payments. Small payments between two banks are
 * treated as a continuous flow, which many small payments approximate. All others stay as they are.
 */
public final class Neighbourhood {
  /** Number of large payments decided at a time. */
  private static final int PAYMENTS_MAX = 300;

  /** Number of payer and payee pairs whose small payments are decided with them. */
  private static final int FLOWS_MAX = 600;

  /** Accepted distance from the optimum. The flows are approximations anyway. */
  private static final double GAP = 0.000_3;

  private static final int CUTS_MAX = 10_000;

  /** The small payments from one bank to another, largest first. */
  private static final class Flow {
    final int payer;
    final int payee;
    final List<Integer> payments = new ArrayList<>();
    long settled;
    long all;
    IntVar amount;

    Flow(int payer, int payee) {
      this.payer = payer;
      this.payee = payee;
    }
  }

  private final Selection selection;
  private final PaymentQueue queue;
  private final Random random;
  private final boolean whole;
  private final List<Integer> great = new ArrayList<>();
  private final List<BoolVar> settles = new ArrayList<>();
  private List<Flow> flows = List.of();

  private Neighbourhood(Selection selection, Random random, boolean whole) {
    this.selection = selection;
    this.queue = selection.queue();
    this.random = random;
    this.whole = whole;
  }

  /**
   * Changes a selection to a probably better one. It may leave banks slightly short, which the
   * caller repairs.
   *
   * @param descending all payments, largest first
   * @param whole whether to decide the largest payments instead of a random sample of large ones
   * @return whether anything was found in time
   */
  public static boolean change(
      CpSat solver,
      Selection selection,
      int[] descending,
      Random random,
      boolean whole,
      long timeMs) {
    Neighbourhood neighbourhood = new Neighbourhood(selection, random, whole);
    neighbourhood.choose(descending);
    Solved solved =
        solver.solve(neighbourhood.model(), new Effort(timeMs, GAP, CUTS_MAX), new Stop());
    if (solved.isFound()) {
      neighbourhood.take(solved.solver());
    }
    return solved.isFound();
  }

  private void choose(int[] descending) {
    BitSet chosen = new BitSet(queue.size());
    for (int i = 0; i < descending.length && great.size() < PAYMENTS_MAX; i++) {
      if (whole || random.nextBoolean()) {
        great.add(descending[i]);
        chosen.set(descending[i]);
      }
    }
    Map<Long, Flow> between = new HashMap<>();
    for (int payment : descending) {
      if (!chosen.get(payment)) {
        int payer = queue.payer(payment);
        int payee = queue.payee(payment);
        Flow flow =
            between.computeIfAbsent(
                (long) payer << Integer.SIZE | payee, key -> new Flow(payer, payee));
        flow.payments.add(payment);
        flow.all += queue.amount(payment);
        flow.settled += selection.has(payment) ? queue.amount(payment) : 0;
      }
    }
    flows =
        between.values().stream()
            .filter(flow -> whole || random.nextBoolean())
            .sorted(
                Comparator.comparingLong((Flow flow) -> -flow.all)
                    .thenComparing(flow -> flow.payer)
                    .thenComparing(flow -> flow.payee))
            .limit(FLOWS_MAX)
            .toList();
  }

  private CpModel model() {
    CpModel model = new CpModel();
    LinearExprBuilder[] paid = new LinearExprBuilder[queue.banks()];
    Arrays.setAll(paid, bank -> LinearExpr.newBuilder());
    long[] balances = selection.balances();
    LinearExprBuilder value = LinearExpr.newBuilder();
    for (int payment : great) {
      BoolVar settle = model.newBoolVar("");
      settles.add(settle);
      model.addHint(settle, selection.has(payment) ? 1 : 0);
      long amount = queue.amount(payment);
      paid[queue.payer(payment)].addTerm(settle, amount);
      paid[queue.payee(payment)].addTerm(settle, -amount);
      value.addTerm(settle, amount);
      // Balances without the payments decided here.
      balances[queue.payer(payment)] += selection.has(payment) ? amount : 0;
      balances[queue.payee(payment)] -= selection.has(payment) ? amount : 0;
    }
    for (Flow flow : flows) {
      flow.amount = model.newIntVar(0, flow.all, "");
      model.addHint(flow.amount, flow.settled);
      paid[flow.payer].addTerm(flow.amount, 1);
      paid[flow.payee].addTerm(flow.amount, -1);
      value.add(flow.amount);
      balances[flow.payer] += flow.settled;
      balances[flow.payee] -= flow.settled;
    }
    for (int bank = 0; bank < paid.length; bank++) {
      model.addLessOrEqual(paid[bank], balances[bank]);
    }
    model.maximize(value);
    return model;
  }

  private void take(CpSolver solver) {
    for (int i = 0; i < great.size(); i++) {
      set(great.get(i), solver.booleanValue(settles.get(i)));
    }
    for (Flow flow : flows) {
      long missing = solver.value(flow.amount) - flow.settled;
      for (int payment : flow.payments) {
        boolean settle = missing > 0;
        if (selection.has(payment) != settle && queue.amount(payment) <= Math.abs(missing)) {
          set(payment, settle);
          missing += settle ? -queue.amount(payment) : queue.amount(payment);
        }
      }
    }
  }

  private void set(int payment, boolean settle) {
    if (selection.has(payment) != settle) {
      if (settle) {
        selection.add(payment);
      } else {
        selection.remove(payment);
      }
    }
  }
}

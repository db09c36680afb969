package io.tallystick.queue.tree;

import io.tallystick.queue.bound.ShortageFlow;
import io.tallystick.queue.payments.Found;
import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;
import io.tallystick.queue.search.LocalSearch;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;

/**
 * Finds a selection of maximum value. Payments are decided one by one, always in the branch with
 * the highest bound, so the first selection that reaches its bound is optimal.
 */
public final class TreeSearch {
  private static final int NONE = BankLoss.NONE;

  /**
   * Only one in this many proposals is rounded to a selection, which takes as long as computing a
   * bound.
   */
  private static final int ROUND_EVERY = 2;

  /** Sets of free payments whose sums are cached: up to 50 kB each. */
  private static final int KNOWN_MAX = 2_000;

  /**
   * Decisions with their bound.
   *
   * @param solution a selection that reaches the bound; empty if not found yet
   * @param next payment to decide next, or {@link #NONE}
   */
  private record Node(Decisions decisions, long bound, Optional<Selection> solution, int next) {}

  private final PaymentQueue queue;
  private Selection best;
  private final Map<BitSet, FreePayments> known = new HashMap<>();
  private final Random random = new Random(0);
  private int rounded;

  private TreeSearch(Selection start) {
    this.queue = start.queue();
    this.best = start;
  }

  /** Whether all sums of the search fit into a {@code long}. */
  public static boolean isInRange(PaymentQueue queue) {
    return queue.value() <= PaymentQueue.TOTAL_MAX / 8 / (queue.banks() + 2);
  }

  /**
   * Searches until an optimum is proven or the time limit is reached.
   *
   * @param start a valid selection; a better one shortens the search
   */
  public static Found solve(Selection start, BooleanSupplier isOver) {
    return new TreeSearch(start).solve(isOver);
  }

  private Found solve(BooleanSupplier isOver) {
    PriorityQueue<Node> nodes =
        new PriorityQueue<>(Comparator.comparingLong((Node node) -> -node.bound));
    evaluate(new Decisions(queue), Long.MAX_VALUE).ifPresent(nodes::add);
    while (!nodes.isEmpty() && !isOver.getAsBoolean()) {
      Node node = nodes.remove();
      if (node.bound <= best.value()) {
        return new Found(best, true);
      }
      if (node.solution.isPresent()) {
        return new Found(node.solution.get(), true);
      }
      for (int side = 0; side < 2 && node.next != NONE; side++) {
        Decisions decisions = node.decisions.copy();
        decisions.decide(node.next, side == 0);
        evaluate(decisions, node.bound).ifPresent(nodes::add);
      }
    }
    return new Found(best, nodes.isEmpty());
  }

  /** Extends the decisions; empty if they cannot lead to anything better than the start. */
  private Optional<Node> evaluate(Decisions decisions, long boundBefore) {
    if (known.size() > KNOWN_MAX) {
      known.clear();
    }
    Relaxed relaxed;
    Losses losses;
    long bound;
    do {
      relaxed = Relaxed.of(decisions);
      if (!relaxed.holds()) {
        return Optional.empty();
      }
      losses = new Losses(relaxed, known);
      bound = Math.min(boundBefore, relaxed.bound() - losses.total());
      if (bound <= best.value()) {
        return Optional.empty();
      }
    } while (losses.decideByPrice(relaxed.bound() - best.value()) | Consequences.draw(decisions));
    int next = losses.undecided();
    if (next != NONE) {
      return Optional.of(new Node(decisions, bound, Optional.empty(), next));
    }
    Decisions proposal = decisions.copy();
    next = losses.propose(proposal);
    if (next != NONE) {
      return Optional.of(new Node(decisions, bound, Optional.empty(), next));
    }
    for (int payment = 0; payment < queue.size(); payment++) {
      if (proposal.isOpen(payment) && relaxed.price(payment) != 0) {
        proposal.decide(payment, relaxed.price(payment) > 0);
      }
    }
    return Optional.of(complete(relaxed, proposal, bound));
  }

  private Node complete(Relaxed relaxed, Decisions proposal, long bound) {
    Decisions decisions = relaxed.decisions();
    Relaxed rest = Relaxed.of(proposal);
    round(proposal, rest.flow());
    if (rest.holds() && rest.bound() >= bound) {
      Optional<Selection> solution =
          Completion.complete(proposal, rest.flow(), random)
              .filter(selection -> selection.value() >= bound);
      return new Node(decisions, bound, solution, greatest(proposal::isOpen));
    }
    return new Node(decisions, bound, Optional.empty(), toShortBank(relaxed, proposal, rest));
  }

  /** Searches for a better selection near a proposal. */
  private void round(Decisions proposal, ShortageFlow flow) {
    if (++rounded % ROUND_EVERY != 0) {
      return;
    }
    Selection selection = proposal.selection();
    for (int payer = 0; payer < queue.banks(); payer++) {
      long[] left = flow.settledFrom(payer);
      for (int n = 0; n < queue.outgoing(payer); n++) {
        int payment = queue.outgoing(payer, n);
        int payee = queue.payee(payment);
        if (proposal.isOpen(payment) && queue.amount(payment) <= 2 * left[payee]) {
          selection.add(payment);
          left[payee] -= queue.amount(payment);
        }
      }
    }
    LocalSearch.mend(selection, () -> false);
    if (selection.isBetterThan(best)) {
      best = selection;
    }
  }

  /**
   * The largest payment that may help a bank left short by the proposal: a waiting one to it, or
   * else one that it makes.
   */
  private int toShortBank(Relaxed relaxed, Decisions proposal, Relaxed rest) {
    IntPredicate isShort = bank -> rest.multipliers()[bank] > relaxed.multipliers()[bank];
    int next =
        greatest(
            payment ->
                relaxed.isFree(payment)
                    && !proposal.isOpen(payment)
                    && !proposal.settles(payment)
                    && isShort.test(queue.payee(payment)));
    if (next == NONE) {
      next =
          greatest(
              payment ->
                  relaxed.decisions().isOpen(payment)
                      && relaxed.price(payment) > 0
                      && isShort.test(queue.payer(payment)));
    }
    return next == NONE ? greatest(relaxed.decisions()::isOpen) : next;
  }

  private int greatest(IntPredicate isMeant) {
    int greatest = NONE;
    for (int payment = 0; payment < queue.size(); payment++) {
      if (isMeant.test(payment)
          && (greatest == NONE || queue.amount(payment) > queue.amount(greatest))) {
        greatest = payment;
      }
    }
    return greatest;
  }
}

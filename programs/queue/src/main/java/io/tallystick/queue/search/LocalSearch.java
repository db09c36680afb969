package io.tallystick.queue.search;

import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;
import java.util.Arrays;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * Improves a selection, first by exchanges for every waiting payment. It then repeatedly forces in
 * a waiting payment and repairs the selection by exchanges, keeping the change unless less value
 * settles.
 */
public final class LocalSearch {
  /** Waiting payments tried after each forced one, largest first. */
  private static final int TRIED_MAX = 60;

  /** Size of the sample whose largest payment is forced in. */
  private static final int DRAWS = 3;

  private final Random random;
  private final BooleanSupplier isOver;
  private final PaymentQueue queue;
  private final Selection selection;
  private final Draft draft;
  private final ExchangeChains exchange;

  private LocalSearch(Selection selection, Random random, BooleanSupplier isOver) {
    this.random = random;
    this.isOver = isOver;
    this.queue = selection.queue();
    this.selection = selection;
    this.draft = new Draft(selection);
    this.exchange = new ExchangeChains(draft);
  }

  /**
   * Improves the selection until the time limit or until everything settles. Modifies and returns
   * it.
   */
  public static Selection improve(Selection selection, Random random, BooleanSupplier isOver) {
    LocalSearch search = new LocalSearch(selection, random, isOver);
    search.exchangeAll();
    while (search.draft.waiting() > 0 && !isOver.getAsBoolean()) {
      search.forceOne();
    }
    return selection;
  }

  /**
   * Repairs a selection in which banks may be short, then tries every waiting payment at least
   * once. Modifies and returns it. The result is valid even after the time limit.
   */
  public static Selection mend(Selection selection, BooleanSupplier isOver) {
    LocalSearch search = new LocalSearch(selection, new Random(0), isOver);
    search.exchange.mend();
    search.exchangeAll();
    return selection;
  }

  private void exchangeAll() {
    boolean[] all = new boolean[queue.banks()];
    Arrays.fill(all, true);
    boolean improves = true;
    while (improves && !isOver.getAsBoolean()) {
      improves = exchange(all, queue.size());
    }
  }

  private void forceOne() {
    draft.keep();
    long before = selection.value();
    int payment = draw();
    for (int i = 1; i < DRAWS; i++) {
      int other = draw();
      payment = queue.amount(other) > queue.amount(payment) ? other : payment;
    }
    if (!exchange.force(payment)) {
      draft.backTo(0);
      return;
    }
    boolean[] touched = new boolean[queue.banks()];
    draft.markBanks(touched);
    exchange(touched, TRIED_MAX);
    if (selection.value() < before) {
      draft.backTo(0);
    }
  }

  private int draw() {
    return draft.waiting(random.nextInt(draft.waiting()));
  }

  /** Tries the largest waiting payments of some banks; returns whether any settled. */
  private boolean exchange(boolean[] banks, int triedMax) {
    IntStream touching =
        IntStream.range(0, draft.waiting())
            .map(draft::waiting)
            .filter(payment -> banks[queue.payer(payment)] || banks[queue.payee(payment)]);
    boolean settles = false;
    for (int payment : queue.descending(touching).limit(triedMax).toArray()) {
      if (!selection.has(payment)) {
        settles |= exchange.settle(payment);
      }
      if (isOver.getAsBoolean()) {
        return false;
      }
    }
    return settles;
  }
}

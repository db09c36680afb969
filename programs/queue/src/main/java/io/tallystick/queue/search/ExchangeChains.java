package io.tallystick.queue.search;

import io.tallystick.base.Checks;
import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;
import java.util.ArrayDeque;

/**
 * Settles waiting payments by chains of exchanges. If that leaves a bank short, another payment to
 * it settles too, or one of its own waits instead, and so on until no bank is short.
 */
final class ExchangeChains {
  /** Longest chain after the first payment. */
  private static final int DEPTH_MAX = 3;

  /** Payments tried for each kind of exchange. */
  private static final int TRIES = 3;

  /** Unsuitable payments skipped in a search. */
  private static final int LOOKS_MAX = 24;

  /** Most payments deferred for a forced one. */
  private static final int HELD_MAX = 200;

  private static final int NONE = -1;

  private final Draft draft;
  private final Selection selection;
  private final PaymentQueue queue;
  private final ByAmount outgoing;
  private final ByAmount incoming;

  /** The payment at the start of the current chain, and the value before it. */
  private int first;

  private long before;

  ExchangeChains(Draft draft) {
    this.draft = draft;
    this.selection = draft.selection();
    this.queue = selection.queue();
    this.outgoing = ByAmount.of(queue, queue::payer);
    this.incoming = ByAmount.of(queue, queue::payee);
  }

  /** Settles a waiting payment if the total value rises. */
  boolean settle(int payment) {
    int mark = draft.mark();
    first = payment;
    before = selection.value();
    draft.change(payment);
    if (help(queue.payer(payment), DEPTH_MAX)) {
      return true;
    }
    draft.backTo(mark);
    return false;
  }

  /**
   * Settles a waiting payment whatever it displaces. If that fails, returns false and leaves a bank
   * short.
   */
  boolean force(int payment) {
    first = payment;
    draft.change(payment);
    ArrayDeque<Integer> shortBanks = new ArrayDeque<>();
    shortBanks.add(queue.payer(payment));
    return holdUntilCovered(shortBanks, HELD_MAX);
  }

  /** Defers payments until no bank is short. */
  void mend() {
    first = NONE;
    ArrayDeque<Integer> banks = new ArrayDeque<>();
    for (int bank = 0; bank < queue.banks(); bank++) {
      banks.add(bank);
    }
    Checks.that(
        holdUntilCovered(banks, Integer.MAX_VALUE), "a bank that pays nothing is not short");
  }

  /** Defers payments, smallest value first, until these banks leave no bank short. */
  private boolean holdUntilCovered(ArrayDeque<Integer> shortBanks, int heldMax) {
    for (int held = 0; held < heldMax && !shortBanks.isEmpty(); held++) {
      int at = shortBanks.element();
      if (selection.balance(at) >= 0) {
        shortBanks.remove();
        continue;
      }
      int payment = cheapest(at);
      if (payment == NONE) {
        return false;
      }
      draft.change(payment);
      shortBanks.add(queue.payee(payment));
    }
    return shortBanks.isEmpty();
  }

  /** The cheapest of the bank's payments that cover its shortfall. */
  private int cheapest(int bank) {
    int from = outgoing.atLeast(bank, -selection.balance(bank));
    int to = Math.min(outgoing.end(bank), from + LOOKS_MAX);
    int cheapest = NONE;
    long least = Long.MAX_VALUE;
    for (int at = from; at < to; at++) {
      int payment = outgoing.payment(at);
      if (payment != first && selection.has(payment)) {
        long amount = queue.amount(payment);
        long cost = amount + Math.max(0, amount - selection.balance(queue.payee(payment)));
        if (cost < least) {
          least = cost;
          cheapest = payment;
        }
      }
    }
    for (int at = from - 1; cheapest == NONE && at >= outgoing.start(bank); at--) {
      int payment = outgoing.payment(at);
      if (payment != first && selection.has(payment)) {
        cheapest = payment;
      }
    }
    for (int at = to; cheapest == NONE && at < outgoing.end(bank); at++) {
      int payment = outgoing.payment(at);
      if (payment != first && selection.has(payment)) {
        cheapest = payment;
      }
    }
    return cheapest;
  }

  /** Covers a bank's shortfall, if any. Rolls back if that fails. */
  private boolean help(int bank, int depth) {
    long missing = -selection.balance(bank);
    if (missing <= 0) {
      return selection.value() > before;
    }
    return depth > 0
        && (receive(bank, missing, depth)
            || holdEnough(bank, missing, depth)
            || holdPart(bank, missing, depth));
  }

  /** Settles a waiting payment to the bank that covers its shortfall. */
  private boolean receive(int bank, long missing, int depth) {
    int from = incoming.atLeast(bank, missing);
    int to = Math.min(incoming.end(bank), from + LOOKS_MAX);
    int tries = TRIES;
    for (int at = from; at < to && tries > 0; at++) {
      int payment = incoming.payment(at);
      if (!selection.has(payment)) {
        tries--;
        if (change(payment, queue.payer(payment), depth)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Defers a payment of the bank that covers its shortfall. */
  private boolean holdEnough(int bank, long missing, int depth) {
    int from = outgoing.atLeast(bank, missing);
    int to = Math.min(outgoing.end(bank), from + LOOKS_MAX);
    int tries = TRIES;
    for (int at = from; at < to && tries > 0; at++) {
      int payment = outgoing.payment(at);
      if (payment != first && selection.has(payment)) {
        tries--;
        if (change(payment, queue.payee(payment), depth)) {
          return true;
        }
      }
    }
    return false;
  }

  /**
   * Defers the largest payment that covers only part of the shortfall, if its payee can do without
   * it.
   */
  private boolean holdPart(int bank, long missing, int depth) {
    int from = outgoing.atLeast(bank, missing) - 1;
    int to = Math.max(outgoing.start(bank), from - LOOKS_MAX);
    for (int at = from; at >= to; at--) {
      int payment = outgoing.payment(at);
      if (payment != first
          && selection.has(payment)
          && selection.balance(queue.payee(payment)) >= queue.amount(payment)) {
        return change(payment, bank, depth);
      }
    }
    return false;
  }

  private boolean change(int payment, int shortBank, int depth) {
    int mark = draft.mark();
    draft.change(payment);
    if (help(shortBank, depth - 1)) {
      return true;
    }
    draft.backTo(mark);
    return false;
  }
}

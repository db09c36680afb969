package io.tallystick.queue.tree;

import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.tree.BankLoss.Against;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;

/** The minimum losses of all banks whose liquidity has a price in the relaxation. */
final class Losses {
  private final Relaxed relaxed;
  private final PaymentQueue queue;

  /** Free payments by bank; null for banks whose liquidity has no price. */
  private final FreePayments[] free;

  /** Funds of each bank for its free payments, if all free ones to it settle. */
  private final long[] rooms;

  private final BankLoss[] losses;

  /**
   * @param known cache of free payments by their numbers, which this adds to
   */
  Losses(Relaxed relaxed, Map<BitSet, FreePayments> known) {
    this.relaxed = relaxed;
    this.queue = relaxed.decisions().queue();
    this.free = new FreePayments[queue.banks()];
    this.rooms = relaxed.rooms().clone();
    this.losses = new BankLoss[queue.banks()];
    BitSet[] payments = new BitSet[queue.banks()];
    for (int payment = 0; payment < queue.size(); payment++) {
      if (relaxed.isFree(payment)) {
        add(payments, queue.payer(payment), payment);
        int payee = queue.payee(payment);
        if (relaxed.multipliers()[payee] > 0) {
          add(payments, payee, payment);
          rooms[payee] += queue.amount(payment);
        }
      }
    }
    for (int bank = 0; bank < free.length; bank++) {
      if (relaxed.multipliers()[bank] > 0) {
        BitSet own = payments[bank] == null ? new BitSet() : payments[bank];
        free[bank] = known.computeIfAbsent(own, key -> FreePayments.of(queue, key));
        losses[bank] = new BankLoss(free[bank], relaxed.multipliers()[bank], rooms[bank]);
      }
    }
    allowAgainstPrice();
  }

  private static void add(BitSet[] payments, int bank, int payment) {
    if (payments[bank] == null) {
      payments[bank] = new BitSet();
    }
    payments[bank].set(payment);
  }

  /** Payer and payee share each payment's cost, so that nothing is counted twice. */
  private void allowAgainstPrice() {
    long[] before = new long[losses.length];
    List<List<Against>> against = new ArrayList<>();
    for (int bank = 0; bank < losses.length; bank++) {
      before[bank] = losses[bank] == null ? 0 : losses[bank].least();
      against.add(new ArrayList<>());
    }
    for (int payment = 0; payment < queue.size(); payment++) {
      int price = relaxed.price(payment);
      long payers = before[queue.payer(payment)];
      long payees = before[queue.payee(payment)];
      if (price != 0 && payers + payees > 0 && relaxed.decisions().isOpen(payment)) {
        long amount = queue.amount(payment);
        long cost = Math.abs(price) * amount;
        long room = price > 0 ? amount : -amount;
        long payersCost = share(cost, payers, payees);
        against.get(queue.payer(payment)).add(new Against(payment, payersCost, room));
        against.get(queue.payee(payment)).add(new Against(payment, cost - payersCost, -room));
      }
    }
    for (int bank = 0; bank < losses.length; bank++) {
      if (before[bank] > 0) {
        losses[bank].allow(against.get(bank).toArray(Against[]::new));
      }
    }
  }

  /** In proportion to what either bank loses without it: there it has to stay dear. */
  private static long share(long cost, long payers, long payees) {
    double part = payers / ((double) payers + payees);
    return Math.max(0, Math.min(cost, (long) (cost * part)));
  }

  /** The total loss, in minor units. */
  long total() {
    long total = 0;
    for (BankLoss loss : losses) {
      total = loss == null ? total : Math.min(BankLoss.SHORT, total + loss.least());
    }
    return total;
  }

  /**
   * Decides open payments by their price if the opposite would lose too much. Losses of payer and
   * payee are ignored here, since the opposite may avoid them.
   *
   * @param spare largest acceptable total loss, in minor units
   * @return whether any was decided
   */
  boolean decideByPrice(long spare) {
    boolean any = false;
    long total = total();
    for (int payment = 0; payment < queue.size(); payment++) {
      int price = relaxed.price(payment);
      if (price != 0 && relaxed.decisions().isOpen(payment)) {
        long others = total - least(queue.payer(payment)) - least(queue.payee(payment));
        if (Math.abs(price) * queue.amount(payment) + others >= spare) {
          relaxed.decisions().decide(payment, price > 0);
          any = true;
        }
      }
    }
    return any;
  }

  private long least(int bank) {
    return losses[bank] == null ? 0 : losses[bank].least();
  }

  /**
   * A payment whose decision improves the bound: one of the bank with the largest loss from
   * payments against their price. {@link BankLoss#NONE} if there is no such bank.
   */
  int undecided() {
    int worst = BankLoss.NONE;
    for (int bank = 0; bank < losses.length; bank++) {
      if (losses[bank] != null
          && losses[bank].payment() != BankLoss.NONE
          && (worst == BankLoss.NONE || losses[bank].least() > losses[worst].least())) {
        worst = bank;
      }
    }
    if (worst == BankLoss.NONE) {
      return BankLoss.NONE;
    }
    return free[worst].isEmpty() ? losses[worst].payment() : free[worst].greatest();
  }

  /**
   * Decides the free payments of banks with few of them so that they lose least. Payments of other
   * banks stay open.
   *
   * @return a payment on which payer and payee conflict, or {@link BankLoss#NONE}
   */
  int propose(Decisions proposal) {
    int disputed = BankLoss.NONE;
    for (int bank = 0; bank < free.length; bank++) {
      if (free[bank] == null || !free[bank].isWhole()) {
        continue;
      }
      BitSet reaching = free[bank].reaching(free[bank].fill(rooms[bank]));
      for (int payment : free[bank].payments()) {
        boolean settles = reaching.get(payment) == (queue.payer(payment) == bank);
        if (proposal.isOpen(payment)) {
          proposal.decide(payment, settles);
        } else if (proposal.settles(payment) != settles
            && (disputed == BankLoss.NONE || queue.amount(payment) > queue.amount(disputed))) {
          disputed = payment;
        }
      }
    }
    return disputed;
  }
}

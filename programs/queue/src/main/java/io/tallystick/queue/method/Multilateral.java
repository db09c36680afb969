package io.tallystick.queue.method;

import io.tallystick.queue.payments.PaymentQueue;
import io.tallystick.queue.payments.Selection;
import java.util.ArrayDeque;

/**
 * The method of Bech and Soramäki (Bank of Finland, discussion paper 9/2001): starts from all
 * payments and, while a bank is short, drops its last one. The rest is the largest set in which no
 * payment overtakes an earlier one of its bank. The order of drops does not matter, since each one
 * only reduces what payees have.
 */
public final class Multilateral {
  private Multilateral() {}

  /** Settles the largest set that keeps the order. */
  public static Selection settle(PaymentQueue queue) {
    Selection selection = new Selection(queue);
    for (int payment = 0; payment < queue.size(); payment++) {
      selection.add(payment);
    }
    int[] left = new int[queue.banks()];
    ArrayDeque<Integer> shortBanks = new ArrayDeque<>();
    for (int bank = 0; bank < left.length; bank++) {
      left[bank] = queue.outgoing(bank);
      shortBanks.add(bank);
    }
    while (!shortBanks.isEmpty()) {
      int bank = shortBanks.remove();
      while (selection.balance(bank) < 0) {
        int last = queue.outgoing(bank, --left[bank]);
        int payee = queue.payee(last);
        boolean wasShort = selection.balance(payee) < 0;
        selection.remove(last);
        if (!wasShort && selection.balance(payee) < 0) {
          shortBanks.add(payee);
        }
      }
    }
    return selection;
  }
}

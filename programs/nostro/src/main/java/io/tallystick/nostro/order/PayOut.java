package io.tallystick.nostro.order;

import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;

/**
 * A payment from the network to a member.
 *
 * @param member short name
 * @param currency three letters
 * @param amount minor units, above 0
 * @param reference identifies the pay-out among the member's; a repeat has no effect
 */
public record PayOut(String member, String currency, long amount, String reference) {
  public static PayOut of(PaymentOrder order) {
    return new PayOut(
        order.payee().member(), order.payee().currency(), order.amount(), order.reference());
  }

  /** {@code MEMBER/CURRENCY/REFERENCE}. */
  public String key() {
    return PaymentOrder.payOut(member, currency, reference);
  }

  public PaymentOrder order(int scale, Instruction payee, Nostro nostro) {
    return new PaymentOrder(amount, scale, reference, payee, nostro);
  }

  /**
   * The order that two people approve if its currency has no nostro account. No bank receives it.
   */
  public PaymentOrder advice(int scale, Nostro.Use use) {
    return order(
        scale, new Instruction(member, currency, "", "", ""), Nostro.unlisted(currency, use));
  }

  public PayOut withAmount(long other) {
    return new PayOut(member, currency, other, reference);
  }

  /** Member, currency, amount and reference. The reference is last, since it may contain blanks. */
  public String words() {
    return member + ' ' + currency + ' ' + amount + ' ' + reference;
  }

  /** Parses {@link #words}. */
  public static PayOut ofWords(String text) {
    String[] words = text.split(" ", 4);
    return new PayOut(words[0], words[1], Long.parseLong(words[2]), words[3]);
  }
}

package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.bilateral.book.Receipt;
import io.tallystick.fx.bilateral.event.Amount;
import java.time.LocalDate;
import java.util.Map;
import java.util.Optional;

/** What the nostro accounts show against making a payment. */
public interface BankDoubts {
  /** The minor units of a credit that the bank disputes; 0 for none. */
  long disputed(Receipt receipt);

  /** The name of an unexplained debit by which treasury may have paid an amount. */
  Optional<String> equalDebit(Amount payable, LocalDate valueDate);

  /** The name of a notice of this amount that is held, because it may repeat another. */
  Optional<String> heldNotice(Amount receivable);

  /**
   * The orders to a counterparty that are refunded although the bank has paid them, by reference.
   */
  Map<String, Amount> paidAfterAll(String counterparty);
}

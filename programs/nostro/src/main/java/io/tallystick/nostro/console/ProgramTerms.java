package io.tallystick.nostro.console;

import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.order.PaymentOrder;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/** The commands, texts and columns of the treasury's pages that differ between programs. */
public interface ProgramTerms {
  /** The arguments of the command that repeats a pay-out. */
  List<String> payingCommand(PayOut payOut, BigDecimal amount);

  /** The sentence, after a space, on what follows a member's declined order; may be empty. */
  default String afterDecline(PaymentOrder order) {
    return "";
  }

  /** The sentence, after a space, on what follows a debit of a member; may be empty. */
  default String afterDebit() {
    return "";
  }

  /** How members are paid without a nostro account, as a clause. */
  String withoutNostro();

  /** Whether the program has its own tasks for members' orders that are not booked. */
  boolean explainsUnbookedOrders();

  /** The member that owns the nostro accounts; empty if the network does. */
  default Optional<String> ownBank() {
    return Optional.empty();
  }
}

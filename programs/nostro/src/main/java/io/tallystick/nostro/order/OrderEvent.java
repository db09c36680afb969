package io.tallystick.nostro.order;

import java.util.Collection;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * A bank's report about an order, or a decision of two operators.
 *
 * @param amount minor units in the order's currency; 0 where the kind has none
 */
public record OrderEvent(Kind kind, long amount) {
  private static final Set<String> ACCEPTANCES = Set.of("ACTC", "ACCP", "ACSP", "ACWC");
  private static final Set<String> SETTLEMENTS = Set.of("ACSC", "ACCC");

  /** ISO 20022 reasons for a repeated payment, message, transaction, end-to-end id, instruction. */
  private static final Set<String> DUPLICATES =
      Set.of("AM05", "DUPL", "RF01", "DU01", "DU02", "DU03", "DU04", "DU05");

  public enum Kind {
    ACCEPTANCE,
    SETTLEMENT,
    REJECTION,

    /** A rejection because the bank has the order already. */
    DUPLICATE,

    /** A rejection that may answer an order of the same name, which a recovery has lost. */
    AMBIGUOUS_REJECTION,

    /** Our settlement bank's camt.029 that accepts a recall. */
    CANCELLATION,
    /** A pacs.004. Its amount is 0 if it is in another currency. */
    RETURN,

    /** The bank's entries that name the order. */
    DEBIT,
    CREDIT,

    /** Two people state that a debit is the order's, whatever its amount. */
    MATCH,

    /** Two people state that the order's debit, or the credit of its return, was none. */
    UNDO_DEBIT,
    UNDO_CREDIT,

    /** Two people state that the bank will not pay. */
    REJECT,

    /** Two people state that the bank has paid, and that no return will follow. */
    CONFIRM
  }

  public static OrderEvent of(Kind kind) {
    return new OrderEvent(kind, 0);
  }

  /** The event of a pacs.002; empty for interim statuses such as PDNG. */
  public static Optional<OrderEvent> ofStatus(String status, Collection<String> reasons) {
    if (status.equals("RJCT")) {
      boolean isDuplicate =
          reasons.stream().anyMatch(one -> DUPLICATES.contains(one.toUpperCase(Locale.ROOT)));
      return Optional.of(of(isDuplicate ? Kind.DUPLICATE : Kind.REJECTION));
    }
    if (SETTLEMENTS.contains(status)) {
      return Optional.of(of(Kind.SETTLEMENT));
    }
    return ACCEPTANCES.contains(status) ? Optional.of(of(Kind.ACCEPTANCE)) : Optional.empty();
  }
}

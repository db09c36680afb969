package io.tallystick.nostro.order;

import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * What is known of one recall of an order. A later constant outranks an earlier one, so the bank's
 * answers give the same result in any order. The names are stored in notes.
 */
public enum RecallStage {
  /** Precedes the request for approval, so that only then the waiting requests are read. */
  REQUESTED,
  APPROVED,
  /** A server has begun its file, so the bank may have it. */
  BEGUN,
  WRITTEN,
  PENDING,
  REFUSED,
  /** A bank has agreed to cancel the payment. */
  ACCEPTED,
  /** Two people expect no return, or the order failed before the recall was sent. */
  CLOSED;

  /** The statuses of ISO 20022 by which a bank is still working on a recall. */
  private static final Set<String> INTERIM = Set.of("PDCR", "PDNG", "CWFW", "FTNA");

  /** The stage that a status of a camt.029 reports; empty for any other status. */
  public static Optional<RecallStage> ofStatus(String status) {
    return switch (status) {
      case "CNCL" -> Optional.of(ACCEPTED);
      case "RJCR" -> Optional.of(REFUSED);
      default -> INTERIM.contains(status) ? Optional.of(PENDING) : Optional.empty();
    };
  }

  public boolean isOpen() {
    return this != REFUSED && this != CLOSED;
  }

  /** As commands print it. */
  public String text() {
    return switch (this) {
      case APPROVED, BEGUN -> "approved";
      case WRITTEN -> "sent";
      default -> name().toLowerCase(Locale.ROOT);
    };
  }
}

package io.tallystick.nostro.message;

import java.util.List;
import java.util.Optional;

/**
 * The bank's answer to a payment order: one transaction or group of a pacs.002.
 *
 * @param status such as {@code ACSC} or {@code RJCT}
 * @param reasons codes such as {@code AC04}, in the bank's order
 */
public record OrderStatus(OriginalOrder original, String status, List<String> reasons) {
  public OrderStatus {
    reasons = List.copyOf(reasons);
  }

  /** An answer that names only the instruction and the UETR, with one reason or an empty one. */
  public OrderStatus(String order, String uetr, String status, String reason) {
    this(
        new OriginalOrder(order, "", "", uetr, Optional.empty()),
        status,
        reason.isEmpty() ? List.of() : List.of(reason));
  }

  /** The first reason; empty if none is stated. */
  public String reason() {
    return reasons.isEmpty() ? "" : reasons.get(0);
  }
}

package io.tallystick.nostro.message;

import java.util.List;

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
}

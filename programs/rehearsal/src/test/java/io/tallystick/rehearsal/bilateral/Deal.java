package io.tallystick.rehearsal.bilateral;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The truth about a deal, whatever its two banks have captured. */
final class Deal {
  final int number;

  /** A bank with a desk. */
  final String first;

  final String second;

  /** As the first bank sees them; they outlive a cancellation. */
  Terms terms;

  /** False once it is cancelled, and for a deal that one bank has only imagined. */
  boolean isLive;

  /** Whether CLS settles it, so that no cash moves at our bank. */
  boolean isInCls;

  /** By bank: how many of its captures and corrections are still to come. */
  final Map<String, Integer> toCapture = new HashMap<>();

  /** By bank: how often it had to capture the deal anew, because it had ended by mistake. */
  final Map<String, Integer> rebookings = new HashMap<>();

  Deal(int number, String first, String second, Terms terms, boolean isLive) {
    this.number = number;
    this.first = first;
    this.second = second;
    this.terms = terms;
    this.isLive = isLive;
  }

  boolean has(String bank) {
    return first.equals(bank) || second.equals(bank);
  }

  String other(String bank) {
    return bank.equals(first) ? second : first;
  }

  Terms seenBy(String bank) {
    return bank.equals(first) ? terms : terms.mirrored();
  }

  /** Empty unless it is live. */
  Optional<Terms> truth(String bank) {
    return isLive ? Optional.of(seenBy(bank)) : Optional.empty();
  }

  /** The id under which a bank has captured it last as a new trade. */
  String id(String bank) {
    return "T" + number + bank + rebookings.getOrDefault(bank, 0);
  }
}

package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.bilateral.book.Receipt;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.nostro.event.entry.EntryNote;
import io.tallystick.nostro.match.Hashes;
import java.time.LocalDate;
import java.util.Optional;
import java.util.Set;

/**
 * Money at a nostro account that settles nothing yet.
 *
 * @param rest the unapplied part, negative for a debit
 * @param receipt present if it is in a counterparty's account
 */
public record UnappliedEntry(
    String name, Amount rest, Optional<Receipt> receipt, Details details, Set<Trait> traits) {
  /**
   * An entry is taken for a payment up to this many days before the value date, which spans a long
   * weekend.
   */
  public static final int EARLY_DAYS_MAX = 5;

  private static final int SHOWN_TEXT_MAX = 140;

  /**
   * What the bank has reported.
   *
   * @param day the value date, or else the booking day
   * @param payer a counterparty's id, or the bank's words for a stranger; empty if not stated
   * @param references those outside the text, as {@link Hashes}
   */
  public record Details(LocalDate day, String payer, String text, Set<Long> references) {}

  public enum Trait {
    /** On a shared account, and neither people nor a match have said whose it is. */
    SHARED,
    /** As {@link #SHARED}, but the account's row does not state whether it is shared. */
    MAYBE_SHARED,
    /** No part is used, so it can move to another account. */
    MOVABLE,
    /** Its payer is stated, and is no counterparty. */
    OF_STRANGER,
    FORWARD_DATED
  }

  public boolean is(Trait trait) {
    return traits.contains(trait);
  }

  /** Payer and amount are then no proof that it pays for a trade. */
  boolean mayBeOtherBusiness() {
    return is(Trait.SHARED) || is(Trait.MAYBE_SHARED);
  }

  boolean isFrom(String counterparty) {
    return hasKnownPayer() && details.payer.equals(counterparty);
  }

  boolean hasKnownPayer() {
    return !details.payer.isEmpty() && !is(Trait.OF_STRANGER);
  }

  boolean isInTimeFor(Expected one) {
    return receipt.isPresent() || !details.day.plusDays(EARLY_DAYS_MAX).isBefore(one.valueDate());
  }

  public String describe() {
    boolean isCredit = rest.minor() > 0;
    return "the %s of %s%s%s"
        .formatted(
            isCredit ? "credit" : "debit",
            rest.text(),
            details.payer.isEmpty() ? "" : (isCredit ? " from " : " for ") + details.payer,
            details.text.isEmpty()
                ? ""
                : " (" + EntryNote.line(details.text, SHOWN_TEXT_MAX) + ')');
  }
}

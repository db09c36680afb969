package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.FixingName;
import java.time.LocalDate;
import java.util.Set;

/**
 * A receivable or payable that an entry may name.
 *
 * @param amount negative for a payable
 * @param open minor units without a sign; 0 if it is settled or void
 * @param offset the further minor units that only an entry with its reference settles
 * @param isDue whether an entry can settle it now
 */
public record Expected(
    FixingName name,
    LocalDate valueDate,
    Amount amount,
    long open,
    long offset,
    boolean isDue,
    Set<String> references) {
  public String counterparty() {
    return name.counterparty();
  }

  boolean fits(Amount entry) {
    return amount.currency().equals(entry.currency())
        && (amount.minor() < 0) == (entry.minor() < 0);
  }
}

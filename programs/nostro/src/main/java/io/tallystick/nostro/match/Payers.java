package io.tallystick.nostro.match;

import io.tallystick.nostro.message.BankEntry;
import java.util.Optional;

/** A program's rule for the payers of one nostro account's credits. */
@FunctionalInterface
public interface Payers {
  /**
   * The member that has paid; empty leaves the credit in suspense. It may be asked again for the
   * same entry.
   */
  Optional<String> payer(BankEntry entry);
}

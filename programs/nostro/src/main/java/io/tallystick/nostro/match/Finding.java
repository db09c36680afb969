package io.tallystick.nostro.match;

import java.util.Optional;

/**
 * An open item with what it is about.
 *
 * @param key of the payment or dispute; for a gap, of the payment that would book it
 * @param payment empty unless the item is a payment
 * @param statement the number of the statement after a gap; 0 for other items
 */
public record Finding(OpenItem item, String key, Optional<BankPayment> payment, int statement) {}

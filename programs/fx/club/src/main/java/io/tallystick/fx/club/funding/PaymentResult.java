package io.tallystick.fx.club.funding;

import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.protocol.Id;

/**
 * Result of a payment.
 *
 * @param transfer id of the transfer that moves the money
 */
public record PaymentResult(PaymentOutcome outcome, Id transfer) {}

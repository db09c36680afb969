package io.tallystick.queue.file;

import io.tallystick.queue.payments.PaymentQueue;

/** A queue with its name. */
public record Scenario(String name, PaymentQueue queue) {}

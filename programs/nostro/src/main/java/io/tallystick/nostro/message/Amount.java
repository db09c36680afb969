package io.tallystick.nostro.message;

/** An amount in a message, whose currency need not be the account's. */
public record Amount(long minorUnits, String currency) {}

package io.tallystick.program.cli;

/** A member's amount in JSON, such as a debt or a shortfall. */
public record MemberAmount(String member, String currency, @Minor long amount) {}

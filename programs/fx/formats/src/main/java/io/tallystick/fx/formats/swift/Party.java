package io.tallystick.fx.formats.swift;

/**
 * A bank, and where it receives a currency.
 *
 * @param agent BIC of the bank that keeps the account; empty if unknown
 * @param account empty if unknown
 */
public record Party(String bic, String agent, String account) {}

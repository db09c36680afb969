package io.tallystick.fx.trades.load;

/**
 * A bank that settles at the desk.
 *
 * @param bic names it in MT300 and FIX; empty if it has none
 * @param lei its legal entity identifier (ISO 17442), which names it in FIX; empty if it has none
 */
public record Member(String id, String name, Limits limits, String bic, String lei) {}

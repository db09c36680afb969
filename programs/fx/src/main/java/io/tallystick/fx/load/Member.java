package io.tallystick.fx.load;

import io.tallystick.fx.risk.Limits;

/** A bank that settles at the desk. */
public record Member(String id, String name, Limits limits) {}

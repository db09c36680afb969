package io.tallystick.program.ledger;

import java.util.Optional;

/**
 * What became of an id.
 *
 * @param isRefused whether a refusal has used it up, so that it can never settle
 */
public record Lookup(Optional<Settled> transfer, boolean isRefused) {}

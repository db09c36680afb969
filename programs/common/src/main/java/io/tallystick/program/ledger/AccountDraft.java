package io.tallystick.program.ledger;

import java.util.Set;

/**
 * An account to be opened.
 *
 * @param name unique within the participant
 * @param ledger a currency, or {@link Ops#LEDGER}
 * @param kind its {@code code}
 * @param flags names of the ledger's account flags
 */
public record AccountDraft(String name, String ledger, int kind, Set<String> flags) {}

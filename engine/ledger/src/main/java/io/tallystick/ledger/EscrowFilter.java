package io.tallystick.ledger;

import io.tallystick.protocol.Id;

/**
 * Conditions for open escrows; null matches everything. Results are newest first.
 *
 * @param party an owner's number: of the payer, the payee or the agent, or the ledger's registrar
 * @param account the payer's, the payee's or the agent's account
 */
public record EscrowFilter(Integer party, Integer ledger, Id account, String cursor, int limit) {}

/**
 * Creates the ledgers and accounts of a run before the measurement, and chooses the node for each
 * request. Uses {@code transfer} and {@code signing}. Existing ones are kept.
 */
package io.tallystick.gatling.ledger;

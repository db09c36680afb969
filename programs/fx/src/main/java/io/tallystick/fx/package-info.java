/**
 * Payment versus payment settlement of currency trades, as a program beside the ledger. Its only
 * state is on the ledger: each step is a transfer whose id is derived from what it does.
 */
package io.tallystick.fx;

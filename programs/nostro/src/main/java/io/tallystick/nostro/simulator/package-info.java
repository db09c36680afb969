/**
 * A settlement bank for demonstrations and tests: it keeps one account, executes payment orders,
 * and reports its entries in ISO 20022 and SWIFT messages, as real banks do.
 */
package io.tallystick.nostro.simulator;

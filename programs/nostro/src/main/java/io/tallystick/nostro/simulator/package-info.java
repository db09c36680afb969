/**
 * A settlement bank for demonstrations and tests: it keeps one account, executes payment orders,
 * and reports its entries in ISO 20022 messages, as real banks do. The test sources add SWIFT MT
 * messages, status reports and returns.
 */
package io.tallystick.nostro.simulator;

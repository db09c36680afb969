/**
 * The command line {@code cards …}: options, and output as text or JSON.
 *
 * <p>Uses all other packages; none uses it. Exit codes are those of the whole product: 0 done, 1
 * refused, 2 wrong usage, 3 no answer. Commands get their ledger from {@link
 * io.tallystick.program.cli.ProgramContext}, which is the only place that connects.
 */
package io.tallystick.cards.app.cli;

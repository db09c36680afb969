/** Web pages of a program's work, in the style of the ledger's console. */
package io.tallystick.program.console;

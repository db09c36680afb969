/** Commands {@code bank …} of card clearing and the currency desk. */
package io.tallystick.nostro.cli;

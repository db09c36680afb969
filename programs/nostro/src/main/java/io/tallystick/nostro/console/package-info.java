/** The treasury's pages and tasks, which card clearing and the currency desk share. */
package io.tallystick.nostro.console;

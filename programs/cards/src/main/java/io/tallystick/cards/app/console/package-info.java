/** The pages of card clearing for a browser. They only read. */
package io.tallystick.cards.app.console;

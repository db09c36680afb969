/** Commands, pages, members' folders and the demonstration. No other package uses these. */
package io.tallystick.cards.app;

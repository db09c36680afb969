/** The events that store tables and put them in force. */
package io.tallystick.cards.scheme.event.table;

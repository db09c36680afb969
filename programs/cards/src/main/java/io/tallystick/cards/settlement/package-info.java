/** Turns positions into money: closes and settles windows, pays members, and accounts for it. */
package io.tallystick.cards.settlement;

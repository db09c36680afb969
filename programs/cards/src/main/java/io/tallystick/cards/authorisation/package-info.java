/**
 * Online authorisation. {@code link} receives a message, and passes it to one {@link
 * io.tallystick.cards.authorisation.Decider}: that of {@code kept} or that of {@code routed}. Those
 * two do not use each other. This package has the directory of cards and the limits that apply to
 * both.
 */
package io.tallystick.cards.authorisation;

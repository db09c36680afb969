/**
 * The events of a bank's own desk. Each is a transfer of 0 with one code, whose note is a word for
 * its kind and a JSON object. Each component states its stored name. Ids follow from the note, so
 * the order of the components is stored data too.
 */
package io.tallystick.fx.bilateral.event;

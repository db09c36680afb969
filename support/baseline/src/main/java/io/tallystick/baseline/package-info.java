/**
 * Compares measured runs with a baseline: {@code --save}, {@code --baseline}, {@code --worse} and
 * {@code --repeat} of every command that measures, and {@code --merge} of the load generators. Uses
 * no other module, so that the Gatling simulations can use it, too.
 */
package io.tallystick.baseline;

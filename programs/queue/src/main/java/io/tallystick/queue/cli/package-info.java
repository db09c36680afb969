/**
 * The commands {@code lsm solve}, {@code lsm generate} and {@code lsm chart}. Uses all of {@code
 * queue}; nothing uses it. The only place that reads files, writes to the terminal and asks the
 * clock.
 */
package io.tallystick.queue.cli;

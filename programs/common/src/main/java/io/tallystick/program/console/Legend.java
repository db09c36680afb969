package io.tallystick.program.console;

/**
 * The meaning of a colour in a chart.
 *
 * @param tone its class in the style sheet
 */
record Legend(String tone, String label) {}

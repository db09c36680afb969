package io.tallystick.program.console;

import java.util.function.Supplier;

/**
 * A page of a program.
 *
 * @param name in its address, lower case
 * @param title in the navigation
 * @param read returns its content; called on one thread, once for all readers
 */
public record ConsolePage(String name, String title, Supplier<PageContent> read) {}

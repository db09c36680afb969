package io.tallystick.program.console;

import io.tallystick.base.TallystickException;
import io.tallystick.program.error.ProgramError;
import java.util.function.Function;

/**
 * A page of a program.
 *
 * @param name in its address, lower case
 * @param title in the navigation; empty for a page that only links lead to
 * @param read returns its content; called on one thread, once for all readers of an address
 */
public record ConsolePage(String name, String title, Function<Address, PageContent> read) {

  /** The error for an address that names nothing. */
  public static TallystickException notFound(String what) {
    return ProgramError.PATH_UNKNOWN.error("There is no " + what + '.');
  }
}

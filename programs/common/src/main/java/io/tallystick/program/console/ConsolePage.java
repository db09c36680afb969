package io.tallystick.program.console;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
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
    return TallystickException.of(ErrorKind.NOT_FOUND, "path_unknown", "There is no " + what + '.');
  }
}

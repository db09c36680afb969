package io.tallystick.options.grammar;

import java.util.function.Supplier;

/**
 * A command.
 *
 * @param command creates the object with picocli's annotations; called only when needed, since each
 *     one slows the start
 */
public record Verb(String name, Supplier<Object> command, boolean isHidden) implements Word {
  public static Verb verb(String name, Supplier<Object> command) {
    return new Verb(name, command, false);
  }

  public Verb hidden() {
    return new Verb(name, command, true);
  }
}

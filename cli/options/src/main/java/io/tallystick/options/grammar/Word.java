package io.tallystick.options.grammar;

/** A word of the grammar: a noun with further words below it, or the verb of a command. */
public sealed interface Word permits Noun, Verb {
  /** As users type it. */
  String name();

  /** Whether help, completion and the reference leave it out. */
  default boolean isHidden() {
    return false;
  }
}

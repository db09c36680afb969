package io.tallystick.options.grammar;

import java.util.List;

/**
 * A group of commands, such as {@code account}.
 *
 * @param words in the order of the help, which borrows the example of the first command
 */
public record Noun(String name, String description, List<Word> words) implements Word {
  public static Noun noun(String name, String description, Word... words) {
    return new Noun(name, description, List.of(words));
  }
}

package io.tallystick.options.grammar;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * All commands of a program.
 *
 * @param name the words that start it, such as {@code tallystick cards}
 * @param tasks one line of its help each
 * @param examples arguments after its name
 */
public record Grammar(String name, String description, List<Task> tasks, List<String> examples) {
  /**
   * Commands that serve one purpose.
   *
   * @param programs names that the launcher passes to another program
   */
  public record Task(String title, List<Word> words, List<String> programs) {
    public static Task task(String title, Word... words) {
      return new Task(title, List.of(words), List.of());
    }

    public Task programs(String... names) {
      return new Task(title, words, List.of(names));
    }

    List<String> visibleNames() {
      Stream<String> own = words.stream().filter(word -> !word.isHidden()).map(Word::name);
      return Stream.concat(programs.stream(), own).toList();
    }
  }

  /**
   * A word and the way to it.
   *
   * @param path the words after the program's name, including this one
   */
  record Place(List<String> path, Word word) {
    Stream<Place> children() {
      return word instanceof Noun noun
          ? noun.words().stream().map(one -> new Place(joined(path, List.of(one.name())), one))
          : Stream.empty();
    }

    Stream<Place> tree() {
      return Stream.concat(Stream.of(this), children().flatMap(Place::tree));
    }
  }

  /** Whether the launcher consumes a word of the name, as in {@code tallystick cards}. */
  boolean isBesideEngine() {
    return name.contains(" ");
  }

  Place root() {
    List<Word> words = tasks.stream().flatMap(task -> task.words().stream()).toList();
    return new Place(List.of(), new Noun(name, description, words));
  }

  /** The last word of the grammar that the arguments reach; the root if they begin with none. */
  Place find(List<String> arguments) {
    Place place = root();
    for (String argument : arguments) {
      Optional<Place> next =
          place.children().filter(child -> child.word().name().equals(argument)).findFirst();
      if (next.isEmpty()) {
        break;
      }
      place = next.get();
    }
    return place;
  }

  static List<String> joined(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}

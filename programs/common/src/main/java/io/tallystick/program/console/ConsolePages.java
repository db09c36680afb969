package io.tallystick.program.console;

import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * Defines the pages of a program whose figures come from a reading of type {@code R}.
 *
 * @param reader catches up with the ledger, and passes the reading to a page
 */
public record ConsolePages<R>(Function<Function<R, PageContent>, PageContent> reader) {
  /** A list, and a page for each of its rows. */
  public interface Section {
    PageContent all();

    PageContent one(String id);
  }

  public ConsolePage of(String name, String title, BiFunction<R, Address, PageContent> content) {
    return new ConsolePage(name, title, at -> reader.apply(reading -> content.apply(reading, at)));
  }

  public ConsolePage list(String name, String title, Function<R, PageContent> content) {
    return new ConsolePage(name, title, at -> reader.apply(content));
  }

  public ConsolePage both(String name, String title, Function<R, Section> section) {
    return of(
        name,
        title,
        (reading, at) -> {
          Section pages = section.apply(reading);
          return at.id().isEmpty() ? pages.all() : pages.one(at.id());
        });
  }
}

package io.tallystick.program.console;

import java.util.function.BiFunction;
import java.util.function.Function;

/** Defines the pages of a program whose figures come from a reading of type {@code R}. */
public final class ConsolePages<R> {
  /** A list, and a page for each of its rows. */
  public interface Section {
    PageContent all();

    PageContent one(String id);
  }

  private final Function<Function<R, PageContent>, PageContent> reader;

  /**
   * @param reader catches up with the ledger, and passes the reading to a page
   */
  public ConsolePages(Function<Function<R, PageContent>, PageContent> reader) {
    this.reader = reader;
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

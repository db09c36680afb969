package io.tallystick.program.console;

import java.util.ArrayList;
import java.util.List;

/** Names with values: the tiles at the top of a page, or a list in a card. */
public final class Facts implements Block {
  private final Shown shown;

  private record Shown(List<Fact> facts, String type, String title) {}

  private record Fact(String name, Cell value) {}

  private Facts(String type, String title) {
    this.shown = new Shown(new ArrayList<>(), type, title);
  }

  public static Facts tiles() {
    return new Facts("tiles", "");
  }

  public static Facts list(String title) {
    return new Facts("facts", title);
  }

  /** Adds a value, unless it is empty. */
  public Facts add(String name, Cell value) {
    if (!value.text().isEmpty()) {
      shown.facts.add(new Fact(name, value));
    }
    return this;
  }

  @Override
  public Record content(Address address) {
    return shown;
  }
}

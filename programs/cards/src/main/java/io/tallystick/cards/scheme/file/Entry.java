package io.tallystick.cards.scheme.file;

/** How the card's data was read. */
public enum Entry {
  CHIP,
  CONTACTLESS,
  SWIPE,
  ECOM,
  MOTO;

  /** The names in files and tables. */
  public static final WireNames<Entry> NAMES = new WireNames<>(Entry.class);
}

package io.tallystick.cards.scheme.table;

import io.tallystick.cards.scheme.file.WireNames;

/** Location of a merchant relative to the card. */
public enum Region {
  /** The merchant's country is the card's. */
  DOMESTIC,
  /** Merchant and card are in different countries. */
  CROSS;

  /** The names in tables. */
  static final WireNames<Region> NAMES = new WireNames<>(Region.class);

  /** The region of a merchant in one country and a card of another. */
  public static Region of(String merchantCountry, String cardCountry) {
    return merchantCountry.equals(cardCountry) ? DOMESTIC : CROSS;
  }
}

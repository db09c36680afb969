package io.tallystick.cards.scheme.file;

/** Converts a card number to tokens while parsing, so that no object ever contains it. */
public interface CardSeal {
  /** Seals the number in {@code from … to - 1}: 12 to 19 ASCII digits that pass Luhn. */
  SealedCard seal(byte[] digits, int from, int to);
}

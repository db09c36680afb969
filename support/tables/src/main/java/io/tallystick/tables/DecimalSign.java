package io.tallystick.tables;

/** The mark between whole units and their fraction. */
public enum DecimalSign {
  /** As in {@code 1,700.05}. */
  POINT('.'),
  /** As in {@code 1.700,05}. */
  COMMA(',');

  private final char sign;

  DecimalSign(char sign) {
    this.sign = sign;
  }

  char sign() {
    return sign;
  }
}

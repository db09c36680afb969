package io.tallystick.fx.club.event.defaults;

import io.tallystick.program.event.standing.NumberedOrder;

/** Such as {@code reinstate D as order 4}. */
public record ReinstatementOrdered(String bank, Serial serial) implements NumberedOrder {
  static final String WORD = "reinstate";

  static ReinstatementOrdered parse(String note) {
    String[] words = note.split(" ");
    return new ReinstatementOrdered(words[1], Serial.parse(note));
  }

  @Override
  public String terms() {
    return WORD + ' ' + bank;
  }

  @Override
  public String matter() {
    return WORD + ' ' + bank + ' ' + serial.number();
  }

  @Override
  public String effect() {
    return "Reinstate " + bank + ". Its trades settle again, and it can be paid.";
  }
}

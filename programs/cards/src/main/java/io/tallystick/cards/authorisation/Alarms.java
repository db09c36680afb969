package io.tallystick.cards.authorisation;

/** Receives what requires an operator's attention, on any thread. No text has a card number. */
public interface Alarms {
  /**
   * Raises an alarm.
   *
   * @param code stable, in snake_case
   */
  void alarm(String code, String text);
}

package io.tallystick.fx.bilateral.event;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * The writing of our confirmations and advices. They follow from the desk's history, so a time in
 * it, in nanoseconds since 1970, says how far they are written.
 */
public sealed interface MessagesEvent extends BilateralEvent {
  /**
   * A process is about to write the messages up to a time. A later write is a possible duplicate.
   */
  record Begun(@JsonProperty("toNs") long toNs) implements MessagesEvent {
    @Override
    public String text() {
      return "Confirmations and advices are to be written.";
    }
  }

  record Written(@JsonProperty("toNs") long toNs) implements MessagesEvent {
    @Override
    public String text() {
      return "Confirmations and advices are written.";
    }
  }
}

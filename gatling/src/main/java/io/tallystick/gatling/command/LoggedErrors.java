package io.tallystick.gatling.command;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/**
 * Collects the errors that Gatling logs until it is closed. If a session function throws, or a
 * condition cannot be evaluated, Gatling skips requests but records nothing in its statistics.
 */
final class LoggedErrors extends AppenderBase<ILoggingEvent> implements AutoCloseable {
  private final Logger gatling = (Logger) LoggerFactory.getLogger("io.gatling");
  private String first = "";
  private long count;

  LoggedErrors() {
    start();
    gatling.addAppender(this);
  }

  /** The base class holds this object's lock. */
  @Override
  protected void append(ILoggingEvent event) {
    if (event.getLevel().isGreaterOrEqual(Level.ERROR) && count++ == 0) {
      first = event.getFormattedMessage().strip();
    }
  }

  /** The first error and their number; empty if there was none. */
  synchronized Optional<String> summary() {
    return count == 0
        ? Optional.empty()
        : Optional.of(String.format(Locale.ROOT, "%s (errors in all: %,d)", first, count));
  }

  @Override
  public void close() {
    gatling.detachAppender(this);
  }
}

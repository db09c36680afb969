package io.tallystick.cli.command.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import io.tallystick.storage.lifecycle.StartProgress;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/** Prints the steps of a node's start. */
record ConsoleProgress(Consumer<String> lines) implements StartProgress {
  @Override
  public void step(String text) {
    lines.accept("  " + text);
  }

  @Override
  public Runnable muteLog() {
    if (!(LoggerFactory.getILoggerFactory() instanceof LoggerContext log)) {
      return () -> {};
    }
    TurboFilter mute =
        new TurboFilter() {
          @Override
          public FilterReply decide(
              Marker marker,
              Logger logger,
              Level level,
              String format,
              Object[] arguments,
              Throwable thrown) {
            return FilterReply.DENY;
          }
        };
    log.addTurboFilter(mute);
    return () -> log.getTurboFilterList().remove(mute);
  }
}

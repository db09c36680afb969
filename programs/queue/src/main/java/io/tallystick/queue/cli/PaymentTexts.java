package io.tallystick.queue.cli;

import io.tallystick.base.TallystickException;
import io.tallystick.program.error.ProgramError;
import io.tallystick.queue.settle.payment.Payment.Times;
import io.tallystick.queue.settle.payment.Priority;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Locale;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Parses priorities and times from the command line. */
final class PaymentTexts {

  private PaymentTexts() {}

  /** Parses a value; reports a malformed one as a usage error. */
  static <T> T typed(CommandSpec command, Supplier<T> value) {
    try {
      return value.get();
    } catch (TallystickException e) {
      throw new ParameterException(command.commandLine(), e.getMessage(), e);
    }
  }

  /** Parses a priority; an empty text means normal. */
  static Priority priority(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "urgent" -> Priority.URGENT;
      case "high" -> Priority.HIGH;
      case "normal", "" -> Priority.NORMAL;
      default -> throw invalid(text, "no priority: urgent, high or normal");
    };
  }

  /** Parses the time limits; an empty text means none. */
  static Times times(String notBefore, String notAfter) {
    return new Times(
        notBefore.isEmpty() ? Instant.EPOCH : time(notBefore),
        notAfter.isEmpty() ? Instant.MAX : time(notAfter));
  }

  private static Instant time(String text) {
    try {
      return OffsetDateTime.parse(text.replace(' ', 'T')).toInstant();
    } catch (DateTimeException e) {
      throw invalid(text, "no time with its zone, such as 2027-01-04T09:00:00Z");
    }
  }

  private static TallystickException invalid(String text, String rule) {
    return ProgramError.VALUE_INVALID.error("\"" + text + "\" is " + rule);
  }
}

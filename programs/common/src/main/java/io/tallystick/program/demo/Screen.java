package io.tallystick.program.demo;

import io.tallystick.tables.TextTable;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Locale;
import java.util.function.Consumer;

/** Receives the output of a demonstration, line by line. */
@FunctionalInterface
public interface Screen extends Consumer<String> {
  /** Formats numbers in the same way in every locale. */
  default void tell(String format, Object... values) {
    accept(String.format(Locale.ROOT, format, values));
  }

  default void show(TextTable table) {
    StringWriter text = new StringWriter();
    table.print(new PrintWriter(text));
    text.toString().lines().forEach(this);
  }
}

package io.tallystick.load.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A generated section of a Markdown page, between two comment lines. The rest of the page is
 * written manually.
 */
public final class MeasuredPart {
  private final String begin;
  private final String end;

  /**
   * @param name unique within the page
   */
  public MeasuredPart(String name) {
    begin = "<!-- measured: " + name + ", begin -->";
    end = "<!-- measured: " + name + ", end -->";
  }

  /** Replaces the section. Appends it if the page has none, and creates a missing page. */
  public void write(Path page, String text) throws IOException {
    String block = begin + "\n" + text.strip() + "\n" + end;
    if (!Files.exists(page)) {
      Files.writeString(page, block + "\n");
      return;
    }
    String old = Files.readString(page);
    int from = old.indexOf(begin);
    int to = old.indexOf(end);
    Files.writeString(
        page,
        from < 0 || to < from
            ? old.stripTrailing() + "\n\n" + block + "\n"
            : old.substring(0, from) + block + old.substring(to + end.length()));
  }
}

package io.tallystick.charts;

/** Escapes text for HTML and SVG. */
public final class Html {
  private Html() {}

  /** Escapes text for elements and quoted attributes. */
  public static String text(String plain) {
    return plain
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }
}

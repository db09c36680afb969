package io.tallystick.program.console;

/** A section of a page, such as a table or a chart. */
public interface Block {
  /** Its content for the browser, with the renderer's name in {@code type}. */
  Record content(Address address);
}

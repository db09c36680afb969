package io.tallystick.program.console;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** A section of a page, such as a table or a chart. */
public interface Block {
  /** Its content for the browser, with the renderer's name in {@code type}. */
  ObjectNode toJson(Address address);
}

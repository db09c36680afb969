package io.tallystick.program.console;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;

/** Names with values: the tiles at the top of a page, or a list in a card. */
public final class Facts implements Block {
  private final ObjectNode json = JsonNodeFactory.instance.objectNode();
  private final ArrayNode all = json.putArray("facts");

  private Facts(String type, String title) {
    json.put("type", type).put("title", title);
  }

  public static Facts tiles() {
    return new Facts("tiles", "");
  }

  public static Facts list(String title) {
    return new Facts("facts", title);
  }

  /** Adds a value, unless it is empty. */
  public Facts add(String name, Cell value) {
    if (!value.text().isEmpty()) {
      all.addObject().put("name", name).set("value", value.toJson());
    }
    return this;
  }

  @Override
  public ObjectNode toJson(Address address) {
    return json;
  }
}

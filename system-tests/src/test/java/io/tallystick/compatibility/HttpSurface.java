package io.tallystick.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.base.compatibility.Surface;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.yaml.snakeyaml.Yaml;

/**
 * Describes an OpenAPI document. A constraint is a demand in a request and an offer in a response,
 * so a schema is described once for each direction in which it is used. The names of operations and
 * schemas count, since generated clients use them.
 */
final class HttpSurface {
  private static final String REF = "$ref";

  /** Keywords that constrain nothing or are handled by name. Any other is a constraint. */
  private static final Set<String> NOT_CONSTRAINTS =
      Set.of(
          "title",
          "description",
          "example",
          "examples",
          "deprecated",
          REF,
          "type",
          "oneOf",
          "properties",
          "items",
          "additionalProperties",
          "required",
          "default",
          "format",
          "enum",
          "x-extensible-enum");

  private enum Direction {
    REQUEST,
    RESPONSE
  }

  private final JsonNode document;
  private final Surface surface = new Surface();

  private HttpSurface(JsonNode document) {
    this.document = document;
  }

  static Surface of(String yaml) {
    HttpSurface http = new HttpSurface(new ObjectMapper().valueToTree(new Yaml().load(yaml)));
    for (Map.Entry<String, JsonNode> path : http.document.path("paths").properties()) {
      for (Map.Entry<String, JsonNode> method : path.getValue().properties()) {
        if (method.getValue().has("responses")) {
          String name = method.getKey().toUpperCase(Locale.ROOT) + " " + path.getKey();
          http.operation(name, method.getValue(), path.getValue());
        }
      }
    }
    return http.surface;
  }

  private void operation(String name, JsonNode operation, JsonNode path) {
    surface.add(name, "operationId " + operation.path("operationId").asText());
    security(name, (operation.has("security") ? operation : document).path("security"));
    Stream.of(path, operation)
        .flatMap(owner -> elements(owner.path("parameters")))
        .forEach(parameter -> parameter(name, resolved(parameter)));
    JsonNode body = resolved(operation.path("requestBody"));
    if (body.path("required").asBoolean()) {
      surface.require(name, "a body");
    }
    content(name + " body", body, Direction.REQUEST);
    for (Map.Entry<String, JsonNode> status : operation.path("responses").properties()) {
      JsonNode response = status.getValue();
      if (response.has(REF)) {
        surface.add(name, "status " + status.getKey() + " " + refName(response));
        response("shared response " + refName(response), resolved(response));
      } else {
        surface.add(name, "status " + status.getKey());
        response(name + " " + status.getKey(), response);
      }
    }
  }

  private void security(String operation, JsonNode alternatives) {
    if (!alternatives.isEmpty() && elements(alternatives).noneMatch(JsonNode::isEmpty)) {
      surface.require(operation, "authentication");
    }
    elements(alternatives)
        .filter(schemes -> !schemes.isEmpty())
        .map(schemes -> schemes.properties().stream().map(Map.Entry::getKey).sorted().toList())
        .forEach(schemes -> surface.add(operation, "security " + String.join(" and ", schemes)));
  }

  private void parameter(String operation, JsonNode parameter) {
    String name = parameter.path("in").asText() + " " + parameter.path("name").asText();
    if (parameter.path("required").asBoolean()) {
      surface.require(operation, name);
    }
    schema(operation + " " + name, parameter.path("schema"), Direction.REQUEST);
  }

  private void response(String name, JsonNode response) {
    for (Map.Entry<String, JsonNode> header : response.path("headers").properties()) {
      JsonNode schema = resolved(header.getValue()).path("schema");
      schema(name + " header " + header.getKey(), schema, Direction.RESPONSE);
    }
    content(name, response, Direction.RESPONSE);
  }

  private void content(String name, JsonNode message, Direction direction) {
    for (Map.Entry<String, JsonNode> media : message.path("content").properties()) {
      schema(name + " " + media.getKey(), media.getValue().path("schema"), direction);
    }
  }

  /** The type is part of an element's name. A request may gain types; a response must not. */
  private void schema(String name, JsonNode schema, Direction direction) {
    List<JsonNode> alternatives = new ArrayList<>(List.of(schema));
    schema.path("oneOf").forEach(alternatives::add);
    List<String> all =
        alternatives.stream().flatMap(HttpSurface::types).distinct().sorted().toList();
    for (JsonNode alternative : alternatives) {
      List<String> types =
          direction == Direction.RESPONSE
              ? List.of(String.join(" or ", all))
              : (alternative.has("oneOf") ? all : types(alternative).toList());
      types.forEach(type -> keywords(name + ": " + type, alternative, direction));
      children(name, alternative, direction);
    }
  }

  private static Stream<String> types(JsonNode schema) {
    JsonNode type = schema.path("type");
    if (schema.has(REF)) {
      return Stream.of(refName(schema));
    }
    if (type.isMissingNode()) {
      return schema.has("oneOf") ? Stream.empty() : Stream.of("any");
    }
    return type.isArray() ? texts(type).stream() : Stream.of(type.asText());
  }

  private void children(String name, JsonNode schema, Direction direction) {
    if (schema.has(REF)) {
      String shared = direction.name().toLowerCase(Locale.ROOT) + " " + refName(schema);
      if (!surface.has(shared)) {
        surface.add(shared);
        schema(shared, resolved(schema), direction);
      }
    }
    for (Map.Entry<String, JsonNode> field : schema.path("properties").properties()) {
      schema(name + "." + field.getKey(), field.getValue(), direction);
    }
    if (schema.has("items")) {
      schema(name + "[]", schema.get("items"), direction);
    }
    if (schema.path("additionalProperties").isObject()) {
      schema(name + ".*", schema.get("additionalProperties"), direction);
    }
  }

  private void keywords(String element, JsonNode schema, Direction direction) {
    surface.add(element);
    Stream.of("default", "format")
        .filter(schema::has)
        .forEach(key -> surface.add(element, key + " " + schema.get(key)));
    texts(schema.path("x-extensible-enum"))
        .forEach(value -> surface.add(element, "value " + value));
    List<String> constraints = new ArrayList<>();
    texts(schema.path("required")).forEach(field -> constraints.add("field " + field));
    if (schema.has("enum")) {
      constraints.add(String.join(" or ", texts(schema.get("enum"))));
    }
    if (direction == Direction.REQUEST && !schema.path("additionalProperties").asBoolean(true)) {
      constraints.add("known fields only");
    }
    schema.properties().stream()
        .filter(keyword -> !NOT_CONSTRAINTS.contains(keyword.getKey()))
        .forEach(keyword -> constraints.add(constraint(keyword.getKey(), keyword.getValue())));
    for (String constraint : constraints) {
      if (direction == Direction.REQUEST) {
        surface.require(element, constraint);
      } else {
        surface.add(element, "guarantees " + constraint);
      }
    }
  }

  private static String constraint(String keyword, JsonNode value) {
    return switch (keyword) {
          case "minimum" -> "value at least ";
          case "maximum" -> "value at most ";
          case "minLength", "minItems" -> "length at least ";
          case "maxLength", "maxItems" -> "length at most ";
          default -> keyword + " ";
        }
        + (value.isTextual() ? value.asText() : value.toString());
  }

  private JsonNode resolved(JsonNode node) {
    return node.has(REF) ? document.requiredAt(node.get(REF).asText().substring(1)) : node;
  }

  private static String refName(JsonNode node) {
    return node.get(REF).asText().replaceFirst(".*/", "");
  }

  private static List<String> texts(JsonNode array) {
    return elements(array).map(JsonNode::asText).sorted().toList();
  }

  private static Stream<JsonNode> elements(JsonNode array) {
    return StreamSupport.stream(array.spliterator(), false);
  }
}

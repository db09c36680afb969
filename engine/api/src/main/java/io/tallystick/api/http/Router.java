package io.tallystick.api.http;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * Finds the endpoint for a method and path. Placeholders in templates are in braces. If a literal
 * and a placeholder both match, the route added first wins.
 */
public final class Router {
  private final List<ParsedRoute> routes = new ArrayList<>();

  /**
   * A route.
   *
   * @param method such as {@code GET}
   * @param template such as {@code /v1/accounts/{id}}
   * @param takesBody whether the endpoint reads the request's body itself
   * @param open whether it requires no credentials
   * @param takesRest whether the last placeholder matches the rest of the path, including slashes
   */
  public record Route(
      String method,
      String template,
      boolean takesBody,
      boolean open,
      boolean takesRest,
      Endpoint endpoint) {
    private Route(
        String method, String template, boolean takesBody, boolean open, Endpoint endpoint) {
      this(method, template, takesBody, open, false, endpoint);
    }
  }

  /**
   * @param parts the segments of the route's template
   */
  private record ParsedRoute(Route route, List<String> parts) {}

  /**
   * Result of routing.
   *
   * @param route null if there is none
   * @param values decoded values of the placeholders, in order
   * @param allowed methods of the path; empty for an unknown path
   */
  record Match(Route route, List<String> values, List<String> allowed) {
    /** Whether the id is in the query instead of the path. */
    boolean isNamedInQuery() {
      return route != null
          && route.template.contains("{" + ID + "}")
          && values.get(0).equals(IN_QUERY);
    }
  }

  /**
   * Replaces an {@code {id}} in a path if the name is in the query's parameter {@code id}. For
   * names with slashes behind proxies that decode {@code %2F}.
   */
  static final String IN_QUERY = "-";

  /** The parameter for {@link #IN_QUERY}. */
  static final String ID = "id";

  public Router get(String template, Endpoint endpoint) {
    return add(new Route("GET", template, false, false, endpoint));
  }

  /** Adds a GET without credentials; its endpoint must not require a submitter. */
  public Router open(String template, Endpoint endpoint) {
    return add(new Route("GET", template, false, true, endpoint));
  }

  /** Adds a GET whose last placeholder matches the rest of the path. */
  public Router getRest(String template, boolean open, Endpoint endpoint) {
    return add(new Route("GET", template, false, open, true, endpoint));
  }

  /** Adds a POST, whose endpoint reads the body. */
  public Router post(String template, Endpoint endpoint) {
    return add(new Route("POST", template, true, false, endpoint));
  }

  /** Adds a DELETE, which has no body. */
  public Router delete(String template, Endpoint endpoint) {
    return add(new Route("DELETE", template, false, false, endpoint));
  }

  private Router add(Route route) {
    routes.add(new ParsedRoute(route, List.of(route.template.substring(1).split("/", -1))));
    return this;
  }

  /** All routes in the order in which they were added. */
  public List<Route> routes() {
    return routes.stream().map(ParsedRoute::route).toList();
  }

  Match find(String method, List<String> segments) {
    TreeSet<String> allowed = new TreeSet<>();
    for (ParsedRoute parsed : routes) {
      Route route = parsed.route;
      List<String> values =
          values(parsed.parts, route.takesRest ? joined(segments, parsed.parts.size()) : segments);
      if (values != null) {
        if (route.method.equals(method)) {
          return new Match(route, values, List.of());
        }
        allowed.add(route.method);
      }
    }
    return new Match(null, List.of(), List.copyOf(allowed));
  }

  /** Joins the segments from the last placeholder on. */
  private static List<String> joined(List<String> segments, int parts) {
    if (segments.size() <= parts) {
      return segments;
    }
    List<String> joined = new ArrayList<>(segments.subList(0, parts - 1));
    joined.add(String.join("/", segments.subList(parts - 1, segments.size())));
    return joined;
  }

  private static List<String> values(List<String> parts, List<String> segments) {
    if (parts.size() != segments.size()) {
      return null;
    }
    List<String> values = new ArrayList<>(2);
    for (int i = 0; i < parts.size(); i++) {
      if (parts.get(i).startsWith("{")) {
        if (segments.get(i).isEmpty()) {
          return null;
        }
        values.add(segments.get(i));
      } else if (!parts.get(i).equals(segments.get(i))) {
        return null;
      }
    }
    return values;
  }
}

package io.tallystick.fx.trades.load;

import io.tallystick.tables.Column;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * The table {@code venue-names}: what venues call the members. It only adds names, so it cannot
 * turn one member's trades into another's.
 *
 * @param byVenue members by {@linkplain FixSession#venue venue} and by its name for them
 */
public record VenueNames(Map<String, Map<String, String>> byVenue) {
  public static final VenueNames NONE = new VenueNames(Map.of());

  static final List<Column> COLUMNS =
      List.of(Column.name("venue"), Column.name("name"), Column.name("member"));

  public static VenueNames read(TableFiles files, DeskTables tables, List<FixSession> sessions)
      throws IOException {
    MemberNames known = new MemberNames(tables, sessions);
    Map<String, Map<String, String>> byVenue = new HashMap<>();
    files.readIfThere(
        TableFiles.VENUE_NAMES,
        COLUMNS,
        row -> {
          String name = row.required("name");
          String member = row.required("member");
          if (!tables.members().containsKey(member)) {
            throw Lines.invalid(
                "member", member, files.fileName(TableFiles.MEMBERS) + " has no such member");
          }
          Optional<String> other = known.member(name).filter(one -> !one.equals(member));
          if (other.isPresent()) {
            throw Lines.invalid(
                "name",
                name,
                "it is the id, BIC, LEI or CompID of "
                    + other.get()
                    + ", and cannot be redirected");
          }
          String venue = row.required("venue").toUpperCase(Locale.ROOT).replace(' ', '_');
          if (byVenue.computeIfAbsent(venue, any -> new HashMap<>()).put(name, member) != null) {
            throw Lines.repeated("name", name);
          }
          return name;
        });
    return new VenueNames(byVenue);
  }

  /** Members by the names that a session's venue has for them. A row may also name the session. */
  public Map<String, String> of(FixSession session) {
    Map<String, String> members = new HashMap<>(byVenue.getOrDefault(session.name(), Map.of()));
    members.putAll(byVenue.getOrDefault(session.venue(), Map.of()));
    return members;
  }

  /** A warning for each venue that has no session. */
  public List<String> warnings(List<FixSession> sessions) {
    return byVenue.keySet().stream()
        .filter(
            venue ->
                sessions.stream()
                    .noneMatch(one -> one.venue().equals(venue) || one.name().equals(venue)))
        .sorted()
        .map(
            venue ->
                "warning: no FIX session has the venue %s, so its rows of %s have no effect"
                    .formatted(venue, TableFiles.VENUE_NAMES))
        .toList();
  }
}

package io.tallystick.fx.trades.load;

import io.tallystick.fx.trades.load.FixSession.Subscribe;
import io.tallystick.tables.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The columns of {@code fix-sessions} that state the desk's subscription (35=AD). */
final class SubscribeColumns {
  static final String SUBSCRIBE = "subscribe";
  static final String TAGS = "subscribe_tags";

  private static final int PARTY_ID = 448;

  /** PartyID, PartyIDSource and PartyRole. */
  private static final Set<Integer> OF_PARTY = Set.of(PARTY_ID, 447, 452);

  /** The sub-ids, the kind of request, the number of parties, the request's id and its start. */
  private static final Set<Integer> SET_BY_DESK = Set.of(50, 57, 263, 453, 568, 779);

  private SubscribeColumns() {}

  static Subscribe read(Row row) {
    LogonColumns.requireHostAndNoSecret(row, List.of(SUBSCRIBE, TAGS));
    Optional<String> stated =
        FixSessionTable.optional(
            row, SUBSCRIBE, text -> text.matches("(?i)yes|true|no|false"), "yes or no");
    boolean isOn = stated.filter(text -> text.matches("(?i)yes|true")).isPresent();
    if (!isOn && !row.text(TAGS).isEmpty()) {
      throw LogonColumns.refused(TAGS, "it requires yes in " + SUBSCRIBE);
    }
    Map<Integer, String> tags = new HashMap<>();
    List<Map<Integer, String>> parties = new ArrayList<>();
    for (Map.Entry<Integer, String> field : LogonColumns.fields(row, TAGS, "448=FIRM|452=7")) {
      int tag = field.getKey();
      if (tag == PARTY_ID) {
        parties.add(new HashMap<>());
      } else if (OF_PARTY.contains(tag) && parties.isEmpty()) {
        throw LogonColumns.refused(TAGS, "each party begins with tag " + PARTY_ID);
      }
      Map<Integer, String> part = OF_PARTY.contains(tag) ? parties.get(parties.size() - 1) : tags;
      if (SET_BY_DESK.contains(tag)
          || LogonColumns.SET_BY_SESSION.contains(tag)
          || part.put(tag, field.getValue()) != null) {
        throw LogonColumns.refused(
            TAGS, "the request already has tag " + tag + ", or the desk sets it");
      }
    }
    return new Subscribe(
        stated.isPresent(), isOn, Map.copyOf(tags), parties.stream().map(Map::copyOf).toList());
  }
}

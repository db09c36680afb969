package io.tallystick.cards.scheme.table;

import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.file.MemberName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The table {@code caps}. A limit is an amount, or {@code none}. Only stored tables can leave one
 * unstated: that member's cards are then authorised, but it gets no credit for refunds.
 */
public final class Caps {
  static final String STOP_AT = "stop_at";
  static final String NONE = "none";

  private static final long STOP_AT_MAX = 1_000_000_000_000_000L;

  /** Of the missing limits, a message names this many. */
  private static final int NAMED_MAX = 10;

  private final Collection<Member> members;

  /** Empty for {@code none}. */
  private final Map<Key, Optional<Cap>> stated = new LinkedHashMap<>();

  private record Key(String member, String currency) {}

  Caps(List<Row> rows, Collection<Member> members) {
    this.members = members;
    Set<Key> seen = new HashSet<>();
    for (Row row : rows) {
      Key key = new Key(row.member("member"), row.requiredCurrency());
      if (!seen.add(key)) {
        throw row.malformed("currency", "each member has one limit in a currency");
      }
      if (row.text(STOP_AT).equalsIgnoreCase(NONE)) {
        stated.put(key, Optional.empty());
      } else if (!row.text(STOP_AT).isEmpty()) {
        long stopAt = row.minorUnits(STOP_AT, 0, STOP_AT_MAX);
        stated.put(key, Optional.of(new Cap(key.member, key.currency, stopAt)));
      }
    }
  }

  /** The limits that are amounts. */
  public List<Cap> all() {
    return stated.values().stream().flatMap(Optional::stream).toList();
  }

  /** Empty unless the limit is an amount. */
  public Optional<Cap> of(String member, String currency) {
    return stated.getOrDefault(new Key(member, currency), Optional.empty());
  }

  /** Whether a member requires a limit in a currency, and has neither an amount nor none. */
  public boolean isUnstated(String member, String currency) {
    return !member.equals(MemberName.NETWORK) && !stated.containsKey(new Key(member, currency));
  }

  /** The limit of an acquirer's refunds and original credits; empty for none. */
  public Optional<Cap> ofRefunds(String member, String currency) {
    return isUnstated(member, currency)
        ? Optional.of(new Cap(member, currency, 0))
        : of(member, currency);
  }

  /** Names the unstated limits of active members, as in "A in EUR, B in EUR"; empty for none. */
  public Optional<String> missing() {
    List<String> missing = new ArrayList<>();
    for (Member member : members) {
      member.currencies().stream()
          .filter(currency -> !member.left() && isUnstated(member.code(), currency))
          .forEach(currency -> missing.add(member.code() + " in " + currency));
    }
    int named = Math.min(NAMED_MAX, missing.size());
    String more = missing.size() > named ? " and " + (missing.size() - named) + " more" : "";
    return named == 0
        ? Optional.empty()
        : Optional.of(String.join(", ", missing.subList(0, named)) + more);
  }

  /** Refuses an import of {@code members} or {@code caps} that leaves a limit unstated. */
  void refuseMissing(Set<TableName> imported) {
    Optional<String> missing = missing();
    if (missing.isPresent()
        && (imported.contains(TableName.MEMBERS) || imported.contains(TableName.CAPS))) {
      throw CardError.LIMIT_MISSING.error(
          "no limit is stated for %s: import caps.csv with the columns member,currency,stop_at and a row for each member and currency. stop_at is in minor units, or none. See docs/cards/tables.md#limits"
              .formatted(missing.get()));
    }
  }

  Stream<String[]> texts() {
    return stated.entrySet().stream()
        .map(
            row ->
                new String[] {
                  row.getKey().member,
                  row.getKey().currency,
                  row.getValue().map(cap -> Long.toString(cap.stopAt())).orElse(NONE)
                });
  }
}

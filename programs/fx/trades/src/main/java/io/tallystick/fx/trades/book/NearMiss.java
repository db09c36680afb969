package io.tallystick.fx.trades.book;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * Two unmatched trades that probably belong together: they differ in a single field or share a UTI.
 */
public record NearMiss(TradeId ours, TradeId theirs, List<Difference> differences) {
  /** Most near misses reported for one trade. */
  public static final int OF_ONE_TRADE_MAX = 5;

  /**
   * Finds near misses through hashes of all fields but one, which scales to many unmatched trades.
   */
  public static List<NearMiss> between(List<Trade> own, List<Trade> alleged) {
    Map<List<Object>, List<Trade>> byRest = new HashMap<>();
    for (Trade theirs : alleged) {
      for (List<Object> rest : rests(theirs, MatchKey::mirrored)) {
        List<Trade> same = byRest.computeIfAbsent(rest, key -> new ArrayList<>());
        if (same.size() < OF_ONE_TRADE_MAX) {
          same.add(theirs);
        }
      }
    }
    List<NearMiss> misses = new ArrayList<>();
    for (Trade ours : own) {
      Map<TradeId, NearMiss> found = new LinkedHashMap<>();
      for (List<Object> rest : rests(ours, key -> key)) {
        for (Trade theirs : byRest.getOrDefault(rest, List.of())) {
          found.computeIfAbsent(
              theirs.id(), id -> new NearMiss(ours.id(), id, differences(ours, theirs)));
        }
      }
      found.values().stream()
          .filter(miss -> !miss.differences().isEmpty())
          .limit(OF_ONE_TRADE_MAX)
          .forEach(misses::add);
    }
    return misses;
  }

  private static List<Difference> differences(Trade ours, Trade theirs) {
    List<Difference> ofTerms = Difference.between(ours, theirs);
    return ofTerms.isEmpty() && ours.references().hasOtherUti(theirs.references())
        ? List.of(new Difference("uti", ours.references().uti(), theirs.references().uti()))
        : ofTerms;
  }

  private static List<MatchKey> keys(Trade trade) {
    MatchKey key = MatchKey.of(trade);
    MatchKey written = MatchKey.asWritten(trade);
    return key.equals(written) ? List.of(key) : List.of(key, written);
  }

  /**
   * The fields without one of them, for each field, and the UTI if there is one. A pair that is not
   * in alphabetical order is included in both orientations, since its currencies may have been
   * confused.
   *
   * @param view converts the key to the comparing side's point of view
   */
  private static List<List<Object>> rests(Trade trade, UnaryOperator<MatchKey> view) {
    List<List<Object>> rests = new ArrayList<>();
    for (MatchKey key : keys(trade)) {
      List<Object> values = Difference.values(view.apply(key));
      for (int left = 0; left < values.size(); left++) {
        Object[] rest = values.toArray();
        rest[left] = null;
        rests.add(Arrays.asList(rest));
      }
    }
    if (!trade.references().uti().isEmpty()) {
      rests.add(List.of(trade.references().uti()));
    }
    return rests;
  }
}

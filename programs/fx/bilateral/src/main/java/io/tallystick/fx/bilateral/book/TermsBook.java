package io.tallystick.fx.bilateral.book;

import io.tallystick.fx.bilateral.event.TermsEvent;
import io.tallystick.fx.trades.book.SettlementTerms;
import io.tallystick.fx.trades.book.TradeId;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The settlement terms that messages have stated, and what two people have decided about them. */
public final class TermsBook {
  private final Map<TradeId, TermsEvent.Stated> stated = new LinkedHashMap<>();
  private final Map<String, TermsEvent.Accepted> accepted = new LinkedHashMap<>();
  private final Map<TradeId, TermsEvent.Routed> routes = new LinkedHashMap<>();

  public Optional<SettlementTerms> statedFor(TradeId side) {
    return Optional.ofNullable(stated.get(side)).map(TermsEvent.Stated::terms);
  }

  public boolean isAccepted(String key) {
    return accepted.containsKey(key);
  }

  public Optional<TermsEvent.Routed> route(TradeId firstVersion) {
    return Optional.ofNullable(routes.get(firstVersion));
  }

  void apply(TermsEvent event) {
    if (event instanceof TermsEvent.Stated one) {
      stated.put(TradeId.parse(one.side()), one);
    } else if (event instanceof TermsEvent.Accepted one) {
      accepted.put(one.key(), one);
    } else if (event instanceof TermsEvent.Routed one) {
      routes.put(TradeId.parse(one.side()), one);
    }
  }

  /** Routes stay, since an amendment may outlive the first version of its trade. */
  void retain(Predicate<TradeId> isKept) {
    stated.keySet().removeIf(isKept.negate());
  }

  /** For snapshots. */
  Stream<String> notes() {
    return Stream.of(stated.values(), accepted.values(), routes.values())
        .<TermsEvent>flatMap(Collection::stream)
        .map(TermsEvent::note);
  }
}

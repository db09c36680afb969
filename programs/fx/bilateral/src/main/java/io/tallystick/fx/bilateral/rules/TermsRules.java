package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.bilateral.book.BilateralBook;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.event.TermsEvent;
import io.tallystick.fx.trades.book.SettlementSystem;
import io.tallystick.fx.trades.book.SettlementTerms;
import io.tallystick.fx.trades.book.SettlementTerms.Agent;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Decides where our trade settles, and compares its confirmation's terms with our tables. Pure. */
public final class TermsRules {
  private final BilateralBook book;
  private final Function<TradeId, TradeView> versions;
  private final Timetable timetable;

  /**
   * @param key what two people accept. It is stored, so it must not change between releases
   * @param system where the message has the trade settle, if that is the difference
   */
  public record Mismatch(String key, String text, Optional<SettlementSystem> system) {}

  /**
   * @param versions finds any version of a trade, also one that has left the book
   */
  public TermsRules(
      BilateralBook book, Function<TradeId, TradeView> versions, Timetable timetable) {
    this.book = book;
    this.versions = versions;
    this.timetable = timetable;
  }

  /** A side and the versions that it has replaced, latest first. */
  public Stream<TradeView> lineage(TradeId side) {
    return Stream.iterate(
            Optional.of(versions.apply(side)),
            Optional::isPresent,
            view -> view.flatMap(one -> one.trade().replaces()).map(versions))
        .flatMap(Optional::stream);
  }

  public Trade firstVersion(Trade side) {
    Trade first = side;
    while (first.replaces().isPresent()) {
      first = versions.apply(first.replaces().get()).trade();
    }
    return first;
  }

  /** The fixings that list any version of our trade, and are not void. */
  public List<Fixing> fixingsOf(Trade ours) {
    return lineage(ours.id())
        .flatMap(one -> book.trades().fixingsOf(one.id()).stream())
        .distinct()
        .map(book::get)
        .toList();
  }

  /** As decided at capture, or later by two people. A trade with an order stays at the desk. */
  public SettlementSystem system(Trade ours) {
    Trade first = firstVersion(ours);
    SettlementSystem decided =
        book.terms()
            .route(first.id())
            .map(TermsEvent.Routed::system)
            .orElse(first.origin().system());
    return decided.isElsewhere() && fixingsOf(ours).stream().allMatch(Fixing::isReplaceable)
        ? decided
        : SettlementSystem.HERE;
  }

  /** Whether our trade settles in nets, unless it settles elsewhere. */
  public boolean nets(Trade ours) {
    return timetable.nets(ours) && !isRoutedGross(ours);
  }

  /** A net whose order was booked before the route's approval keeps the trade. */
  public boolean isRoutedGross(Trade ours) {
    return book.terms()
            .route(firstVersion(ours).id())
            .filter(TermsEvent.Routed::isGross)
            .isPresent()
        && fixingsOf(ours).stream().filter(Fixing::isNet).allMatch(Fixing::isReplaceable);
  }

  /** When the first leg of our trade is due to be fixed. */
  Instant fixingTime(Trade ours) {
    return timetable.fixingTime(ours, nets(ours));
  }

  /** The terms of the latest message on any version of a side. */
  public SettlementTerms stated(TradeId side) {
    return lineage(side)
        .flatMap(one -> book.terms().statedFor(one.id()).stream())
        .findFirst()
        .orElse(SettlementTerms.UNSTATED);
  }

  /** The differences of our trade that two people have not accepted. */
  public List<Mismatch> mismatches(TradeView view) {
    return differences(view).stream().filter(one -> !book.terms().isAccepted(one.key)).toList();
  }

  /** Whether two people have accepted a difference of our trade, or changed where it settles. */
  public boolean isOverridden(TradeView view) {
    return book.terms().route(firstVersion(view.trade()).id()).isPresent()
        || differences(view).stream().anyMatch(one -> book.terms().isAccepted(one.key));
  }

  private List<Mismatch> differences(TradeView view) {
    Trade ours = view.trade();
    SettlementTerms theirs = view.match().map(this::stated).orElse(SettlementTerms.UNSTATED);
    SettlementSystem system = system(ours);
    List<Mismatch> all = new ArrayList<>();
    method(ours, theirs, system).ifPresent(all::add);
    if (!system.isElsewhere()) {
      mark(ours, ours.party(), stated(ours.id()).system()).ifPresent(all::add);
      mark(ours, ours.counterparty(), theirs.system()).ifPresent(all::add);
      theirs.agents().forEach(agent -> agent(ours, agent).ifPresent(all::add));
    }

    return all;
  }

  /** Accepted for one trade only: any other with that mark might be paid twice. */
  private static Optional<Mismatch> mark(Trade ours, String bank, SettlementSystem stated) {
    return Optional.of(stated)
        .filter(SettlementSystem::isElsewhere)
        .map(
            system ->
                new Mismatch(
                    bank + " elsewhere " + ours.id(),
                    "%s states that %s settles %s, and this desk is to pay it"
                        .formatted(bank, ours.label(), system.text()),
                    Optional.of(system)));
  }

  /** An agent without a word of netting means gross settlement. */
  private Optional<Mismatch> method(Trade ours, SettlementTerms theirs, SettlementSystem system) {
    String stated = theirs.isNetted() ? "net" : "gross";
    String own = system.isElsewhere() ? "elsewhere" : nets(ours) ? "net" : "gross";
    if (stated.equals(own)
        || isRoutedGross(ours)
        || (!theirs.isNetted() && theirs.agents().isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(
        new Mismatch(
            String.join(" ", ours.counterparty(), stated, own),
            "%s settles %s, and we settle %s".formatted(ours.counterparty(), stated, own),
            system.isElsewhere() ? Optional.of(SettlementSystem.HERE) : Optional.empty()));
  }

  private Optional<Mismatch> agent(Trade ours, Agent stated) {
    String currency = stated.currency();
    String payee = currency.equals(ours.paidCurrency()) ? ours.counterparty() : ours.party();
    List<Agent> listed =
        Stream.concat(
                timetable.banks().findInstruction(payee, currency).stream()
                    .map(
                        one ->
                            new Agent(
                                currency,
                                one.agent().isEmpty() ? one.bic() : one.agent(),
                                one.account())),
                timetable.banks().nostros().stream()
                    .filter(one -> payee.equals(ours.party()) && one.currency().equals(currency))
                    .map(one -> new Agent(currency, one.bic(), one.account())))
            .toList();
    if (listed.isEmpty() || listed.stream().anyMatch(stated::fits)) {
      return Optional.empty();
    }
    Agent own = listed.get(0);
    return Optional.of(
        new Mismatch(
            String.join(
                " ",
                ours.counterparty(),
                payee,
                currency,
                stated.bic(),
                stated.account(),
                own.bic(),
                own.account()),
            "%s states that the %s for %s go to %s, and our tables have %s"
                .formatted(ours.counterparty(), currency, payee, stated.text(), own.text()),
            Optional.empty()));
  }
}

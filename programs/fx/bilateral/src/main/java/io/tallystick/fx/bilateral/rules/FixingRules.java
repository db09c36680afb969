package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.bilateral.book.BilateralBook;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.trades.book.RefusedReport;
import io.tallystick.fx.trades.book.SettlementSystem;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds what is left to fix, as of one state of the book: the difference between our confirmed
 * trades and the fixings that are not void. Each leg of a confirmed trade belongs in them once, and
 * that of a cancelled one not at all.
 *
 * <p>A currency has one net for a counterparty and value date, made at its cut-off. Currencies with
 * the same cut-off share a fixing.
 */
public final class FixingRules {
  /** The ids of this many trades fit into one chain. The rest makes a further fixing. */
  static final int TRADES_MAX = 25_000;

  private static final DateTimeFormatter NET_SERIES =
      DateTimeFormatter.ofPattern("'N'uuMMdd", Locale.ROOT);

  /**
   * Both banks group by the cut-off, so their nets agree even if one of them fixes late.
   *
   * @param cutOff empty for supplementary nets, which are due at once
   */
  private record Group(
      String counterparty,
      String series,
      FixingEvent.Basis basis,
      LocalDate valueDate,
      Optional<Instant> cutOff,
      boolean isSettledHere) {}

  private final TradeBook trades;
  private final BilateralBook book;
  private final Function<TradeId, TradeView> versions;
  private final Timetable timetable;
  private final TermsRules terms;
  private final Map<TradeId, List<RefusedReport>> refusedChanges;

  /**
   * @param versions finds any version of our trades, also one that has left the book
   * @param refusedChanges those whose tasks are open, by the side that they name
   */
  public FixingRules(
      TradeBook trades,
      BilateralBook book,
      Function<TradeId, TradeView> versions,
      Timetable timetable,
      Map<TradeId, List<RefusedReport>> refusedChanges) {
    this.trades = trades;
    this.book = book;
    this.versions = versions;
    this.timetable = timetable;
    this.terms = new TermsRules(book, versions, timetable);
    this.refusedChanges = refusedChanges;
  }

  BilateralBook book() {
    return book;
  }

  Timetable timetable() {
    return timetable;
  }

  /** All that is not fixed, whether it is due or not, earliest first. */
  public List<Draft> drafts() {
    Map<Group, List<Draft.Line>> groups = new LinkedHashMap<>();
    book.trades().all().stream()
        .map(versions)
        .filter(this::isCancelledByBoth)
        .forEach(view -> add(view.trade(), 0, groups));
    confirmed().forEach(ours -> add(ours, 1, groups));
    List<Draft> drafts = new ArrayList<>();
    // A main net is numbered before a supplementary one that is due at the same time.
    groups.keySet().stream()
        .sorted(Comparator.comparing(group -> group.cutOff.isEmpty()))
        .forEach(group -> drafts.addAll(drafts(group, groups.get(group))));
    drafts.sort(Comparator.comparing(Draft::dueAt));
    return drafts;
  }

  private List<Draft> drafts(Group group, List<Draft.Line> lines) {
    Instant dueAt =
        group
            .cutOff
            .or(
                () ->
                    lines.stream()
                        .map(line -> terms.fixingTime(line.trade()))
                        .min(Comparator.naturalOrder()))
            .orElseThrow();
    List<Draft> drafts = new ArrayList<>();
    for (int from = 0; from < lines.size(); from += TRADES_MAX) {
      drafts.add(
          new Draft(
              group.counterparty,
              group.series,
              group.basis,
              group.valueDate,
              dueAt,
              group.isSettledHere,
              lines.subList(from, Math.min(lines.size(), from + TRADES_MAX))));
    }
    return drafts;
  }

  /** Adds the legs that are not fixed as often as they should be. */
  private void add(Trade ours, int wantedCount, Map<Group, List<Draft.Line>> groups) {
    Map<Map.Entry<Group, Integer>, Draft.Line> lines = new LinkedHashMap<>();
    for (String currency : Timetable.currencies(ours).toList()) {
      int sign = Integer.signum(wantedCount - book.trades().count(ours.id(), currency));
      if (sign != 0) {
        lines.merge(
            Map.entry(group(ours, currency), sign),
            new Draft.Line(ours, sign, currency),
            (one, other) -> new Draft.Line(ours, sign));
      }
    }
    lines.forEach(
        (key, line) -> groups.computeIfAbsent(key.getKey(), any -> new ArrayList<>()).add(line));
  }

  /** Our sides that lack their confirmation, and that the desk will settle once they have it. */
  public Stream<Trade> unconfirmed() {
    return trades
        .trades(TradeState.ALLEGED)
        .filter(side -> timetable.isOurs(side) && !trades.get(side.id()).change().isPending())
        .filter(ours -> timetable.settles(ours) && !terms.system(ours).isElsewhere());
  }

  /** Our sides of the matches on the ledger. Another desk could still override any other match. */
  public Stream<Trade> confirmed() {
    Set<TradeId> unrecorded = trades.unrecorded().keySet();
    return trades
        .matched()
        .filter(
            pair ->
                !unrecorded.contains(pair.first().id()) && !unrecorded.contains(pair.second().id()))
        .map(pair -> timetable.isOurs(pair.first()) ? pair.first() : pair.second());
  }

  /** A replaced trade stays fixed until its replacement is confirmed or cancelled. */
  private boolean isCancelledByBoth(TradeView view) {
    return view.state() == TradeState.CANCELLED && latest(view).state() != TradeState.ALLEGED;
  }

  private TradeView latest(TradeView view) {
    TradeView latest = view;
    while (latest.change().successor().isPresent()) {
      latest = versions.apply(latest.change().successor().get());
    }
    return latest;
  }

  /**
   * Empty if the trade has missed either cut-off: both legs net, or neither. The ledger's time of
   * its match decides, so the nets do not depend on when the server runs.
   */
  private Optional<Instant> cutOff(Trade ours, String currency) {
    Instant first = terms.fixingTime(ours);
    if (!terms.nets(ours)) {
      return Optional.of(first);
    }
    // An amendment takes the place of the version that it replaces.
    boolean isInTime =
        terms
            .lineage(ours.id())
            .filter(one -> one.match().isPresent() && terms.fixingTime(one.trade()).equals(first))
            .anyMatch(one -> !book.confirmations().isAfter(one.id(), first));
    return isInTime
        ? Optional.of(
            timetable.nettingCutOff(ours.counterparty(), currency, ours.terms().valueDate()))
        : Optional.empty();
  }

  private Group group(Trade ours, String currency) {
    LocalDate valueDate = ours.terms().valueDate();
    if (terms.system(ours).isElsewhere()) {
      return new Group(
          ours.counterparty(), "", FixingEvent.Basis.ELSEWHERE, valueDate, Optional.empty(), false);
    }
    Optional<Instant> dueAt = cutOff(ours, currency);
    Optional<FixingEvent.Made> fixed = fixingOf(ours.id());
    if (fixed.isPresent()) {
      return new Group(
          ours.counterparty(),
          fixed.get().fixing().series(),
          fixed.get().basis(),
          valueDate,
          dueAt,
          true);
    }
    boolean nets = terms.nets(ours);
    String series = nets ? NET_SERIES.format(valueDate) : grossSeries(ours);
    FixingEvent.Basis basis = nets ? FixingEvent.Basis.NET : FixingEvent.Basis.GROSS;
    return new Group(ours.counterparty(), series, basis, valueDate, dueAt, timetable.settles(ours));
  }

  private Optional<FixingEvent.Made> fixingOf(TradeId ours) {
    return book.trades().fixingsOf(ours).stream().findFirst().map(name -> book.get(name).terms());
  }

  /**
   * An amendment joins the fixed version that it replaces, so that only their difference is paid.
   * It also joins a void one, whose receipts it takes over.
   */
  private String grossSeries(Trade ours) {
    for (Optional<TradeId> earlier = ours.replaces();
        earlier.isPresent();
        earlier = versions.apply(earlier.get()).trade().replaces()) {
      Optional<FixingEvent.Made> fixed =
          fixingOf(earlier.get()).filter(one -> one.basis() == FixingEvent.Basis.GROSS);
      if (fixed.isPresent()) {
        return fixed.get().fixing().series();
      }
      FixingName first = new FixingName(ours.counterparty(), SwiftReferences.of(earlier.get()), 1);
      if (book.find(first).filter(one -> one.has(Fixing.Mark.VOID)).isPresent()) {
        return first.series();
      }
    }
    return SwiftReferences.of(ours.id());
  }

  /** The trades of a fixing that no other fixing has taken out again. */
  private Stream<TradeView> included(Fixing fixing) {
    return book.trades().of(fixing.name()).stream()
        .filter(
            line ->
                line.sign() > 0
                    && Timetable.currencies(versions.apply(line.trade()).trade())
                        .anyMatch(
                            one -> line.covers(one) && book.trades().count(line.trade(), one) > 0))
        .map(line -> versions.apply(line.trade()));
  }

  /** The trades of a fixing that no longer settle as it has them. */
  public List<Trade> outdatedIn(Fixing fixing) {
    return included(fixing).filter(view -> isOutdated(view, fixing)).map(TradeView::trade).toList();
  }

  private boolean isOutdated(TradeView ours, Fixing fixing) {
    return isCancelledByBoth(ours)
        || terms.system(ours.trade()).isElsewhere()
        || (fixing.isNet() && terms.isRoutedGross(ours.trade()));
  }

  /** Why a trade holds the unbooked orders of its fixing. */
  public Optional<String> hold(Fixing fixing) {
    return pendingChange(fixing)
        .or(() -> mismatches(fixing).findFirst().map(TermsRules.Mismatch::text));
  }

  /**
   * A message's statement that one of its trades settles elsewhere, while two people can still move
   * that trade. A write-off or an applied debit would take that choice away.
   */
  public Optional<String> undecidedRoute(Fixing fixing) {
    return mismatches(fixing)
        .filter(one -> one.system().filter(SettlementSystem::isElsewhere).isPresent())
        .filter(one -> fixing.isReplaceable())
        .findFirst()
        .map(TermsRules.Mismatch::text);
  }

  private Stream<TermsRules.Mismatch> mismatches(Fixing fixing) {
    return book.trades().of(fixing.name()).stream()
        .map(line -> latest(versions.apply(line.trade())))
        .filter(view -> !view.state().isEnd())
        .flatMap(view -> terms.mismatches(view).stream());
  }

  /** Why its amounts may still change. */
  public Optional<String> pendingChange(Fixing fixing) {
    Stream<String> changed =
        included(fixing)
            .filter(view -> view.state() == TradeState.CANCELLED || isOutdated(view, fixing))
            .map(
                view ->
                    "the trade %s has changed, and what replaces it is not confirmed or not booked yet"
                        .formatted(view.trade().label()));
    Stream<String> disputed =
        book.trades().of(fixing.name()).stream()
            .flatMap(line -> dispute(latest(versions.apply(line.trade()))).stream());
    Stream<String> takenOut =
        book.trades().of(fixing.name()).stream()
            .flatMap(line -> book.trades().history(line.trade()))
            .filter(line -> line.sign() < 0 && line.fixing().number() > fixing.name().number())
            .map(line -> book.get(line.fixing()))
            .filter(difference -> difference.isOpen() && !difference.isAgreed())
            .map(
                difference ->
                    "a trade has changed, and its difference %s is not agreed"
                        .formatted(difference.name()));
    return Stream.of(changed, disputed, takenOut).flatMap(reasons -> reasons).findFirst();
  }

  TradeView version(TradeId id) {
    return versions.apply(id);
  }

  /** Why a live trade's terms are in doubt: a change that one bank has not confirmed. */
  Optional<String> dispute(TradeView view) {
    Trade ours = view.trade();
    if (view.state().isEnd()) {
      return Optional.empty();
    }
    if (view.change().isRequested() || view.match().isEmpty()) {
      return Optional.of(
          "we have changed the trade %s, and %s has not confirmed that"
              .formatted(ours.label(), ours.counterparty()));
    }
    if (versions.apply(view.match().get()).change().isRequested()) {
      return Optional.of(
          "%s has changed the trade %s, and we have not confirmed that"
              .formatted(ours.counterparty(), ours.label()));
    }
    return Stream.of(view.id(), view.match().get())
        .flatMap(side -> refusedChanges.getOrDefault(side, List.of()).stream())
        .findFirst()
        .map(refused -> "the desk has refused the " + refused.subject());
  }

  /**
   * The earliest time at which any version of a fixing's trades can have been ordered. So a
   * replacement inherits a recovery's holds.
   */
  public Instant dueSince(Fixing fixing) {
    Stream<Instant> earlier =
        book.trades().of(fixing.name()).stream()
            .flatMap(line -> terms.lineage(line.trade()))
            .flatMap(
                view ->
                    Stream.concat(
                        book.trades()
                            .history(view.id())
                            .map(line -> book.get(line.fixing()))
                            .filter(one -> one.has(Fixing.Mark.VOID))
                            .map(one -> one.terms().dueAt()),
                        view
                            .change()
                            .successor()
                            .map(any -> terms.fixingTime(view.trade()))
                            .stream()));
    return earlier.reduce(fixing.terms().dueAt(), BinaryOperator.minBy(Comparator.naturalOrder()));
  }
}

package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.bilateral.book.BilateralBook;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.event.FixingName;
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
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Finds what is left to fix: the difference between our confirmed trades and the fixings that are
 * not void. A confirmed trade belongs in them once, and one whose cancellation is confirmed not at
 * all.
 */
public final class FixingRules {
  /** The ids of this many trades fit into one chain. The rest makes a further fixing. */
  static final int TRADES_MAX = 25_000;

  private static final DateTimeFormatter NET_SERIES =
      DateTimeFormatter.ofPattern("'N'uuMMdd", Locale.ROOT);

  /** Both banks group by the cut-off, so their nets agree even if one of them fixes late. */
  private record Group(
      String counterparty,
      String series,
      FixingEvent.Basis basis,
      LocalDate valueDate,
      Instant dueAt,
      boolean isSettledHere) {}

  private final TradeBook trades;
  private final BilateralBook book;
  private final Function<TradeId, TradeView> versions;
  private final Timetable timetable;

  /**
   * @param versions finds any version of our trades, also one that has left the book
   */
  public FixingRules(
      TradeBook trades,
      BilateralBook book,
      Function<TradeId, TradeView> versions,
      Timetable timetable) {
    this.trades = trades;
    this.book = book;
    this.versions = versions;
    this.timetable = timetable;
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
    Consumer<Draft.Line> add =
        line -> groups.computeIfAbsent(group(line.trade()), any -> new ArrayList<>()).add(line);
    book.trades()
        .positions()
        .forEach(
            (id, position) -> {
              TradeView view = versions.apply(id);
              if (isCancelledByBoth(view)) {
                add.accept(new Draft.Line(view.trade(), -Integer.signum(position.count())));
              }
            });
    confirmed()
        .filter(ours -> book.trades().count(ours.id()) < 1)
        .forEach(ours -> add.accept(new Draft.Line(ours, 1)));
    List<Draft> drafts = new ArrayList<>();
    groups.forEach(
        (group, lines) -> {
          for (int from = 0; from < lines.size(); from += TRADES_MAX) {
            List<Draft.Line> part = lines.subList(from, Math.min(lines.size(), from + TRADES_MAX));
            drafts.add(
                new Draft(
                    group.counterparty,
                    group.series,
                    group.basis,
                    group.valueDate,
                    group.dueAt,
                    group.isSettledHere,
                    part));
          }
        });
    drafts.sort(Comparator.comparing(Draft::dueAt));
    return drafts;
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

  private Group group(Trade ours) {
    LocalDate valueDate = ours.terms().valueDate();
    Instant dueAt = timetable.fixingTime(ours);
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
    boolean nets = timetable.nets(ours);
    String series = nets ? NET_SERIES.format(valueDate) : grossSeries(ours);
    FixingEvent.Basis basis = nets ? FixingEvent.Basis.NET : FixingEvent.Basis.GROSS;
    return new Group(ours.counterparty(), series, basis, valueDate, dueAt, timetable.settles(ours));
  }

  private Optional<FixingEvent.Made> fixingOf(TradeId ours) {
    return Optional.ofNullable(book.trades().positions().get(ours))
        .map(position -> book.get(position.fixing()).terms());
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

  /**
   * A trade of the fixing that we have amended or cancelled, and whose difference is not fixed yet.
   * It holds the fixing's orders.
   */
  public Optional<TradeView> changedTrade(Fixing fixing) {
    return book.trades().of(fixing.name()).stream()
        .filter(line -> line.sign() > 0 && book.trades().count(line.trade()) > 0)
        .map(line -> versions.apply(line.trade()))
        .filter(view -> view.change().isRequested() || view.state() == TradeState.CANCELLED)
        .findFirst();
  }
}

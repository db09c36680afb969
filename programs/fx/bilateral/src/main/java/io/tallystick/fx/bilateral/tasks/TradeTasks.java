package io.tallystick.fx.bilateral.tasks;

import io.tallystick.base.ErrorCode;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.desk.RefusalSteps;
import io.tallystick.fx.bilateral.desk.TradeDifferences;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.rules.AwaitedConfirmations;
import io.tallystick.fx.bilateral.rules.Draft;
import io.tallystick.fx.bilateral.rules.Timetable;
import io.tallystick.fx.trades.book.ChangeState;
import io.tallystick.fx.trades.book.NearMiss;
import io.tallystick.fx.trades.book.RefusedReport;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.error.DeskError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The trades that are not confirmed as they stand, or that the desk cannot settle. */
final class TradeTasks {
  private final BilateralDesk desk;
  private final TradeBook book;
  private final Timetable timetable;
  private final TradeDifferences differences;
  private final RefusalSteps refusals;
  private final AwaitedConfirmations awaited;
  private final List<BilateralTask> tasks = new ArrayList<>();

  private TradeTasks(BilateralDesk desk) {
    this.desk = desk;
    this.book = desk.book();
    this.differences = new TradeDifferences(desk);
    this.refusals = desk.refusals();
    this.awaited = desk.affirmations().awaited();
    this.timetable = desk.timetable();
  }

  static List<BilateralTask> of(BilateralDesk desk) {
    TradeTasks all = new TradeTasks(desk);
    all.unmatched();
    desk.refusedReports().open().forEach(all::refused);
    desk.fixingRules().confirmed().forEach(all::confirmed);
    return all.tasks;
  }

  private void unmatched() {
    Map<TradeId, NearMiss> misses = new HashMap<>();
    Set<TradeId> explained = new HashSet<>();
    for (NearMiss miss : awaited.differing()) {
      explained.add(miss.theirs());
      differsFromAffirmed(book.get(miss.ours()), miss);
    }
    List<Trade> affirmed = awaited.ours();
    for (NearMiss miss : book.nearMisses(timetable.ownBank().member())) {
      if (book.find(miss.ours()).orElseThrow().counterparty().equals(miss.theirs().bank())
          && !misses.containsKey(miss.ours())
          && explained.add(miss.theirs())) {
        misses.put(miss.ours(), miss);
      }
    }
    book.trades(TradeState.ALLEGED)
        .filter(side -> !book.get(side.id()).change().isPending() && !explained.contains(side.id()))
        .forEach(
            side -> {
              if (!timetable.isOurs(side)) {
                unknown(side, affirmed);
              } else if (misses.containsKey(side.id())) {
                differs(side, misses.get(side.id()));
              } else if (!desk.termsRules().system(side).isElsewhere()) {
                add(
                    DeskError.TRADE_UNCONFIRMED,
                    side,
                    "%s has not confirmed %s".formatted(side.counterparty(), describe(side)),
                    affirm(side, "it has confirmed by telephone"),
                    cancel(side, "the trade was a mistake"));
              }
            });
  }

  private void differs(Trade ours, NearMiss miss) {
    Trade theirs = book.find(miss.theirs()).orElseThrow();
    add(
        DeskError.CONFIRMATION_DIFFERS,
        ours,
        differences.describe(ours, miss),
        amend(ours, theirs),
        affirm(ours, "it has agreed to our terms by telephone"));
  }

  private void differsFromAffirmed(TradeView view, NearMiss miss) {
    // Our change has a task of its own.
    if (view.change().isRequested()) {
      return;
    }
    Trade ours = view.trade();
    Trade theirs = book.find(miss.theirs()).orElseThrow();
    add(
        DeskError.CONFIRMATION_DIFFERS,
        ours,
        "the confirmation %s differs from the affirmed trade %s in %s. The trade settles as affirmed: ask %s to correct its confirmation"
            .formatted(
                theirs.label(), ours.label(), differences.fields(ours, miss), theirs.party()),
        amend(ours, theirs),
        cancel(theirs, "it has agreed to our terms, and sends no correction"));
  }

  private static BilateralTask.Remedy amend(Trade ours, Trade theirs) {
    return BilateralTask.Remedy.of(
        "its terms are right", "trade", "amend", ours.label(), "--like", theirs.label());
  }

  private void unknown(Trade theirs, List<Trade> affirmed) {
    String candidates =
        affirmed.stream()
            .filter(ours -> ours.counterparty().equals(theirs.party()))
            .filter(ours -> ours.terms().pair().has(theirs.paidCurrency()))
            .filter(ours -> ours.terms().pair().has(theirs.receivedCurrency()))
            .limit(NearMiss.OF_ONE_TRADE_MAX)
            .map(Trade::label)
            .collect(Collectors.joining(", "));
    List<Amount> amounts = new Draft.Line(theirs, -1).amounts(desk.scales());
    String text =
        "%s confirms that we %s and %s on %s, and we have no such trade. %s"
            .formatted(
                theirs.party(),
                amounts.get(1).directed(),
                amounts.get(0).directed(),
                theirs.terms().valueDate(),
                candidates.isEmpty()
                    ? "If we have made it, capture our side"
                    : "Ask %s whether it means a trade that we have affirmed (%s), or a further one"
                        .formatted(theirs.party(), candidates));
    tasks.add(
        new BilateralTask(
            DeskError.CONFIRMATION_UNMATCHED.code(),
            theirs.party(),
            theirs.label(),
            text,
            Optional.empty(),
            List.of(cancel(theirs, "we have not made it"))));
  }

  private void confirmed(Trade ours) {
    TradeView view = book.get(ours.id());
    TradeView theirs = book.get(view.match().orElseThrow());
    if (view.change().isRequested()) {
      add(
          DeskError.CHANGE_UNCONFIRMED,
          ours,
          "%s has not confirmed our %s of %s. Its unbooked orders are held"
              .formatted(ours.counterparty(), kind(view), describe(ours)),
          affirm(ours, "it has confirmed the change by telephone"));
    } else if (theirs.change().isRequested()) {
      changedByThem(ours, theirs);
    }
    if (!timetable.settles(ours)
        && !timetable.isSettledElsewhere(ours)
        && !desk.termsRules().system(ours).isElsewhere()) {
      add(
          DeskError.NOSTRO_MISSING,
          ours,
          "%s is not settled, because the table nostros lacks one of its currencies"
              .formatted(describe(ours)));
    }
  }

  private void changedByThem(Trade ours, TradeView theirs) {
    String terms =
        theirs
            .change()
            .replacement()
            .flatMap(book::find)
            .map(one -> new Draft.Line(one, -1).amounts(desk.scales()))
            .map(
                amounts ->
                    ", so that we %s and %s"
                        .formatted(amounts.get(1).directed(), amounts.get(0).directed()))
            .orElse("");
    String text =
        "%s has sent its %s of %s%s. Its unbooked orders are held until we send the same, or affirm our version"
            .formatted(ours.counterparty(), kind(theirs), describe(ours), terms);
    Optional<Trade> reissue = awaited.reissueOf(theirs, ours);
    BilateralTask.Remedy keep =
        affirm(
            ours,
            reissue
                .map(one -> one.label() + " confirms the same trade again")
                .orElse("it has withdrawn the change by telephone"));
    if (theirs.change().kind() == ChangeState.Kind.CANCEL_REQUESTED && reissue.isEmpty()) {
      add(
          DeskError.CHANGE_REQUESTED,
          ours,
          text,
          keep,
          cancel(ours, "our dealer agrees to cancel it"));
    } else {
      add(DeskError.CHANGE_REQUESTED, ours, text, keep);
    }
  }

  private void refused(RefusedReport report) {
    String bank = report.leg().bank();
    Optional<Trade> ours =
        desk.refusedReports().namedBy(report).stream()
            .flatMap(side -> Stream.concat(Stream.of(side.id()), side.match().stream()))
            .map(id -> book.get(id).trade())
            .filter(timetable::isOurs)
            .findFirst();
    tasks.add(
        new BilateralTask(
            DeskError.MESSAGE_REFUSED.code(),
            ours.map(Trade::counterparty)
                .orElse(bank.isEmpty() ? timetable.ownBank().member() : bank),
            report.id(),
            refusals.describe(report),
            ours.map(timetable::confirmationDeadline),
            List.of(
                BilateralTask.Remedy.of(
                    "it is to have no effect", "refusal", "dismiss", report.id()))));
  }

  private static String kind(TradeView requester) {
    return requester.change().kind() == ChangeState.Kind.CANCEL_REQUESTED
        ? "cancellation"
        : "amendment";
  }

  private String describe(Trade ours) {
    List<Amount> amounts = new Draft.Line(ours, 1).amounts(desk.scales());
    return "%s (%s and %s on %s)"
        .formatted(
            ours.label(),
            amounts.get(0).directed(),
            amounts.get(1).directed(),
            ours.terms().valueDate());
  }

  private static BilateralTask.Remedy affirm(Trade ours, String when) {
    return BilateralTask.Remedy.of(when, "trade", "affirm", ours.label());
  }

  private static BilateralTask.Remedy cancel(Trade side, String when) {
    return BilateralTask.Remedy.of(when, "trade", "cancel", side.label());
  }

  private void add(ErrorCode code, Trade ours, String text, BilateralTask.Remedy... remedies) {
    boolean holdsNets = code == DeskError.CHANGE_UNCONFIRMED || code == DeskError.CHANGE_REQUESTED;
    Stream<BilateralTask.Remedy> leaving =
        holdsNets ? TermsTasks.leavingNets(desk, ours).stream() : Stream.empty();
    String warnings = String.join(" ", refusals.warnings(book.get(ours.id())));
    tasks.add(
        new BilateralTask(
            code.code(),
            ours.counterparty(),
            ours.label(),
            warnings.isEmpty() ? text : text + ". " + warnings.substring(0, warnings.length() - 1),
            Optional.of(timetable.confirmationDeadline(ours)),
            Stream.concat(Stream.of(remedies), leaving).toList()));
  }
}

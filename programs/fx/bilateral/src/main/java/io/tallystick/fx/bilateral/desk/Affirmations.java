package io.tallystick.fx.bilateral.desk;

import io.tallystick.base.TallystickException;
import io.tallystick.client.RowResult;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.TermsEvent;
import io.tallystick.fx.bilateral.event.TradeAffirmed;
import io.tallystick.fx.bilateral.rules.AwaitedConfirmations;
import io.tallystick.fx.bilateral.rules.Draft;
import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.AffirmedSides;
import io.tallystick.fx.trades.book.Change;
import io.tallystick.fx.trades.book.ChangeRules;
import io.tallystick.fx.trades.book.ChangeState;
import io.tallystick.fx.trades.book.NearMiss;
import io.tallystick.fx.trades.book.RefusedReport;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeVersions;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.booking.TradeDesk;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.event.trade.TradeMatched;
import io.tallystick.fx.trades.event.trade.TradeRows;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.fx.trades.ledger.Refusals;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Lets two people state that a counterparty has confirmed our latest version of a trade. The
 * approved chain is that of the message which the counterparty would have sent, so it fails if the
 * trade has changed or a real message has come meanwhile.
 */
public final class Affirmations {
  private final BilateralDesk desk;
  private final TradeDesk trades;
  private final TradeVersions versions;
  private final TradeRows rows = new TradeRows();

  Affirmations(BilateralDesk desk, TradeDesk trades, TradeVersions versions) {
    this.desk = desk;
    this.trades = trades;
    this.versions = versions;
  }

  /**
   * @param named any version of our side
   */
  public PaymentOutcome affirm(TradeView named) {
    TradeView ours = ourStanding(named);
    if (ours.state() == TradeState.ALLEGED) {
      return request(
          ours.trade(),
          /* isCancellation= */ false,
          confirmation(ours.trade()),
          contradictions(ours.trade()));
    }
    Optional<TradeView> theirs = ours.match().map(desk::trade);
    if (ours.state() != TradeState.MATCHED
        || !(ours.change().isRequested() || theirs.orElseThrow().change().isRequested())) {
      RefusalSteps refusals = desk.refusals();
      return refusals.dismiss(refusals.holding(ours).stream().map(RefusedReport::id).toList());
    }
    Trade wanted = ours.change().replacement().map(desk::trade).orElse(ours).trade();
    boolean isCancellation = ours.change().kind() == ChangeState.Kind.CANCEL_REQUESTED;
    Change change =
        new ChangeRules(versions)
            .decide(
                AffirmedSides.agreement(
                    theirs.orElseThrow(), isCancellation ? Optional.empty() : Optional.of(wanted)));
    List<Posting> chain = new ArrayList<>(rows.changed(change, List.of()));
    AwaitedConfirmations awaited = awaited();
    Optional<Trade> reissue = awaited.reissueOf(theirs.orElseThrow(), wanted);
    if (reissue.isPresent()) {
      chain.addAll(tie(reissue.get().id(), change.reported()));
      String remark =
          "The confirmation %s replaces the cancelled one, and is no further trade."
              .formatted(reissue.get().label());
      return request(wanted, isCancellation, chain, Evidence.NONE.and(remark));
    }
    awaited
        .confirmationOfAmendment(theirs.orElseThrow().id())
        .ifPresent(
            confirmation ->
                chain.addAll(
                    rows.endedAlone(
                        confirmation, TradeState.CANCELLED, List.of(change.reported()))));
    return request(wanted, isCancellation, chain, Evidence.NONE);
  }

  /** The side takes over the references and the settlement terms of a reissued confirmation. */
  private List<Posting> tie(TradeId reissue, TradeId side) {
    List<Posting> chain =
        new ArrayList<>(rows.endedAlone(reissue, TradeState.CANCELLED, List.of(side)));
    chain.add(rows.referenced(AffirmedSides.reissued(reissue, side)));
    chain.add(
        new TermsEvent.Stated(side.toString(), desk.termsRules().stated(reissue))
            .posting("reissue/" + reissue));
    return chain;
  }

  public AwaitedConfirmations awaited() {
    return new AwaitedConfirmations(desk.book(), desk.timetable().ownBank().member());
  }

  /** Applies messages in order, and ties counterparties' late ones to their affirmed sides. */
  List<Capture> apply(List<TradeMessage> messages, Instant moment) {
    String ownBank = desk.timetable().ownBank().member();
    if (messages.stream().allMatch(message -> message.bank().equals(ownBank))) {
      return trades.apply(messages, moment);
    }
    Set<String> banks = new HashSet<>();
    if (messages.stream().anyMatch(message -> message.action() == Action.CANCEL)) {
      requested().forEach(match -> banks.add(match.trade().bank()));
    }
    // The ledger books an affirmation when it is approved, without this desk.
    desk.history().catchUp();
    AwaitedConfirmations awaited = awaited();
    banks.addAll(awaited.counterparties());
    return trades.apply(
        messages,
        moment,
        one ->
            awaited.concerns(one)
                || (!one.isNew() && banks.contains(one.bank()) && one.objection().isEmpty()),
        this::restate);
  }

  private TradeMessage restate(TradeMessage message) {
    if (message.isNew()) {
      return awaited().recognise(message);
    }
    Optional<TradeView> ended = unmatchedEndedBy(message);
    if (ended.isPresent() && message.action() == Action.CANCEL) {
      defeatRequests(ended.get().trade());
    }
    ended.ifPresent(
        old -> sideChangedBy(message, old).ifPresent(side -> trades.drop(old.id(), side)));
    return message;
  }

  /** Lets each waiting affirmation fail whose trade a cancelled confirmation may mean. */
  private void defeatRequests(Trade cancelled) {
    for (TradeMatched match : requested()) {
      Optional<Trade> ours = match.match().flatMap(desk.book()::find);
      if (ours.filter(one -> AwaitedConfirmations.mayMean(cancelled, one)).isPresent()) {
        RowResult result =
            desk.history().submit(List.of(BilateralRows.claim(match.trade()))).get(0);
        if (!result.isSettled() && !result.isTakenOtherwise()) {
          throw Refusals.error("end of a waiting affirmation", result);
        }
      }
    }
    // If the approval was first, the cancellation holds the affirmed trade.
    desk.history().catchUp();
  }

  /** The side that the change of an unmatched confirmation concerns. */
  private Optional<TradeId> sideChangedBy(TradeMessage change, TradeView old) {
    AwaitedConfirmations awaited = awaited();
    if (change.action() == Action.CANCEL) {
      return awaited.sideMeantBy(old);
    }
    // Until an affirmation is approved, an amended reissue may still be a further trade.
    return awaited
        .sideReissuedBy(old)
        .filter(side -> !side.change().isRequested())
        .map(TradeView::id)
        .or(() -> awaited.sideOf(change.trade()).filter(side -> awaited.concerns(change)));
  }

  private Optional<TradeView> unmatchedEndedBy(TradeMessage message) {
    try {
      return Optional.of(new ChangeRules(versions).decide(message))
          .filter(change -> change.ending().isPresent())
          .map(Change::standing)
          .filter(standing -> standing.state() == TradeState.ALLEGED);
    } catch (TallystickException e) {
      // A refusal is reported when the message is applied.
      Capture.Refused.reasonOrThrow(e);
      return Optional.empty();
    }
  }

  /** The version that is in force: not a replacement that waits, nor one that was replaced. */
  public TradeView ourStanding(TradeView named) {
    if (!desk.timetable().isOurs(named.trade())) {
      throw DeskError.TRADE_NOT_OURS.error(
          named.trade().label()
              + " is a counterparty's confirmation, which creates no obligation: capture our side, or name it");
    }
    boolean isHeld = named.change().kind() == ChangeState.Kind.HELD;
    return versions.current(isHeld ? named.trade().replaces().orElseThrow() : named.id());
  }

  private List<Posting> confirmation(Trade ours) {
    int number = 1;
    while (isTaken(AffirmedSides.side(ours, number).id(), ours)) {
      number++;
    }
    Trade theirs = AffirmedSides.side(ours, number);
    List<Posting> chain = new ArrayList<>(rows.captured(theirs, 0, List.of()));
    chain.addAll(rows.matched(ours.id(), theirs.id()));
    chain.add(BilateralRows.claim(theirs.id()));
    return chain;
  }

  /** Warns the approver of the counterparty's confirmations that differ or are cancelled. */
  private Evidence contradictions(Trade ours) {
    TradeDifferences differences = new TradeDifferences(desk);
    Evidence evidence = Evidence.NONE;
    for (NearMiss miss : desk.book().nearMisses(ours.party())) {
      if (miss.ours().equals(ours.id()) && miss.theirs().bank().equals(ours.counterparty())) {
        evidence = evidence.and("Warning: " + differences.describe(ours, miss) + '.');
      }
    }
    List<Trade> cancelled =
        desk.book()
            .trades(TradeState.CANCELLED)
            .filter(one -> AwaitedConfirmations.mayMean(one, ours))
            .map(one -> desk.trade(one.id()))
            .filter(one -> one.match().isEmpty() && one.change().successor().isEmpty())
            .map(TradeView::trade)
            .limit(NearMiss.OF_ONE_TRADE_MAX)
            .toList();
    for (Trade theirs : cancelled) {
      evidence =
          evidence.and(
              "Warning: the confirmation %s is cancelled, and may have meant this trade."
                  .formatted(theirs.label()));
    }
    return evidence;
  }

  /** Equal trades may be affirmed at the same time, so a request for another one takes a side. */
  private boolean isTaken(TradeId side, Trade ours) {
    return desk.ledger().find(new Ids().trade(side)).isPresent()
        || desk.ledger().find(BilateralRows.claim(side).id()).isPresent()
        || requested().stream()
            .anyMatch(
                match ->
                    match.trade().equals(side) && !match.match().equals(Optional.of(ours.id())));
  }

  /** The matches of affirmed sides that wait for approval. */
  private List<TradeMatched> requested() {
    return desk.ledger().awaitingApproval().stream()
        .filter(row -> row.code() == Code.MATCH)
        .map(TradeMatched::of)
        .filter(match -> AffirmedSides.isAffirmed(match.trade()))
        .toList();
  }

  private PaymentOutcome request(
      Trade ours, boolean isCancellation, List<Posting> message, Evidence evidence) {
    List<Amount> amounts = new Draft.Line(ours, 1).amounts(desk.scales());
    TradeAffirmed event =
        new TradeAffirmed(
            ours.label(),
            ours.counterparty(),
            amounts.get(0),
            amounts.get(1),
            ours.terms().valueDate(),
            isCancellation);
    TradeView standing = ourStanding(desk.trade(ours.id()));
    RefusalSteps refusals = desk.refusals();
    List<String> warnings = refusals.warnings(standing);
    // A further refusal makes a new request, whose approver sees it.
    String version = '/' + KeyedIds.hex(message.get(0).id()) + String.join("", warnings);
    return desk.decisions()
        .request(
            "affirmation",
            new Evidence(Stream.concat(evidence.sentences().stream(), warnings.stream()).toList()),
            key ->
                Stream.of(
                        List.of(event.posting(key + version)),
                        message,
                        RefusalSteps.ending(refusals.holding(standing), key + version))
                    .flatMap(List::stream)
                    .toList());
  }
}

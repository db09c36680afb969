package io.tallystick.fx.trade.booking;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.RowResult;
import io.tallystick.fx.ledger.Code;
import io.tallystick.fx.ledger.Refusals;
import io.tallystick.fx.ledger.TradeRows;
import io.tallystick.fx.trade.Action;
import io.tallystick.fx.trade.Change;
import io.tallystick.fx.trade.ChangeRules;
import io.tallystick.fx.trade.Trade;
import io.tallystick.fx.trade.TradeId;
import io.tallystick.fx.trade.TradeMessage;
import io.tallystick.fx.trade.TradeRefusals;
import io.tallystick.fx.trade.TradeState;
import io.tallystick.fx.trade.TradeVersions;
import io.tallystick.fx.trade.TradeView;
import io.tallystick.fx.trade.booking.ChainBodies.Answer;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.TransferResult;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Records amendments, cancellations and duplicates. Each is one chain, which fails if another desk
 * has changed the trade since it was decided; it is then decided again. Changes to different trades
 * share a request to the ledger.
 */
final class TradeChanges {
  private static final int TRIES_MAX = 100;

  /** Kinds of errors that concern the message. Others concern the connection to the ledger. */
  static final Set<ErrorKind> REFUSALS =
      Set.of(ErrorKind.INVALID, ErrorKind.NOT_FOUND, ErrorKind.CONFLICT, ErrorKind.UNPROCESSABLE);

  private final TradeVersions versions;
  private final ChangeRules rules;
  private final Admission admission;
  private final NewTrades newTrades;
  private final TradeRows rows;
  private final ChainBodies bodies;
  private final Runnable catchUp;

  /**
   * @param chain empty for a repeat and for a refusal
   * @param change null for a refusal
   */
  private record Plan(
      TradeMessage message, Change change, List<Posting> chain, TallystickException refusal) {
    /** The ids on which the decision depends. */
    List<TradeId> ids() {
      return Stream.concat(
              Stream.of(change.id(), change.standing().id()), change.standing().match().stream())
          .toList();
    }
  }

  /**
   * @param catchUp reads other desks' transfers and records pending matches
   */
  TradeChanges(
      TradeVersions versions,
      Admission admission,
      NewTrades newTrades,
      TradeRows rows,
      ChainBodies bodies,
      Runnable catchUp) {
    this.versions = versions;
    this.rules = new ChangeRules(versions);
    this.admission = admission;
    this.newTrades = newTrades;
    this.rows = rows;
    this.bodies = bodies;
    this.catchUp = catchUp;
  }

  /** Applies messages in order. Returns one result per message. */
  List<Capture> apply(List<TradeMessage> messages, Instant moment) {
    catchUp.run();
    List<Capture> results = new ArrayList<>(messages.size());
    List<Plan> independent = new ArrayList<>();
    Set<TradeId> touched = new HashSet<>();
    for (TradeMessage message : messages) {
      Plan plan = plan(message, moment);
      if (!independent.isEmpty()
          && (plan.chain.isEmpty() || !Collections.disjoint(touched, plan.ids()))) {
        results.addAll(submit(independent, moment));
        independent.clear();
        touched.clear();
        plan = plan(message, moment);
      }
      if (plan.chain.isEmpty()) {
        results.add(unrecorded(plan));
      } else {
        independent.add(plan);
        touched.addAll(plan.ids());
      }
    }
    if (!independent.isEmpty()) {
      results.addAll(submit(independent, moment));
    }
    return results;
  }

  private Plan plan(TradeMessage message, Instant moment) {
    try {
      Change change = rules.decide(message);
      if (message.action() == Action.AMEND && !change.isRepeat()) {
        message.requireNoObjection();
      }
      List<Posting> claims = new ArrayList<>();
      Trade replacement = change.replacement();
      if (replacement != null) {
        admission.check(replacement, moment);
        newTrades.requireOppositeLegs(change.standing().trade(), replacement);
        if (!replacement.references().uti().equals(change.standing().trade().references().uti())) {
          newTrades.claim(replacement).ifPresent(claims::add);
        }
        versions
            .claimsOf(replacement)
            .forEach(one -> claims.add(rows.claimExecution(replacement, one)));
      }
      return new Plan(
          message, change, change.isRepeat() ? List.of() : rows.changed(change, claims), null);
    } catch (TallystickException e) {
      if (!REFUSALS.contains(e.kind())) {
        throw e;
      }
      return new Plan(message, null, List.of(), message.objection().orElse(e));
    }
  }

  private Capture unrecorded(Plan plan) {
    return plan.refusal == null
        ? Capture.taken(versions.get(plan.change.reported()), true)
        : Capture.refused(plan.message.id(), plan.refusal);
  }

  private List<Capture> submit(List<Plan> plans, Instant moment) {
    List<Answer> answers = bodies.submit(plans.stream().map(Plan::chain).toList());
    catchUp.run();
    List<Capture> results = new ArrayList<>();
    for (int at = 0; at < plans.size(); at++) {
      results.add(finish(plans.get(at), answers.get(at), moment));
    }
    return results;
  }

  private Capture finish(Plan first, Answer firstAnswer, Instant moment) {
    TradeMessage message = first.message;
    Plan plan = first;
    Answer answer = firstAnswer;
    for (int tries = 1; !answer.result().isCreated(); tries++) {
      RowResult result = answer.result();
      if (result.isBurnt() && answer.row().code() != Code.UTI) {
        rows.renew(answer.row());
      }
      if (!result.isSettled()
          && !result.isTakenOtherwise()
          && !result.is(TransferResult.ID_ALREADY_FAILED)) {
        return Capture.refused(message.id(), Refusals.error("change of a trade", result));
      }
      if (tries == TRIES_MAX) {
        return Capture.refused(message.id(), TradeDesk.changed(message.id()));
      }
      plan = plan(message, moment);
      if (plan.chain.isEmpty()) {
        return unrecorded(plan);
      }
      answer = bodies.submit(List.of(plan.chain)).get(0);
      catchUp.run();
    }
    return recorded(plan);
  }

  /**
   * A first request takes no id of the trade's end, so another desk may have settled it meanwhile.
   */
  private Capture recorded(Plan plan) {
    Change change = plan.change;
    TradeView standing = versions.get(change.standing().id());
    Action action = plan.message.action();
    boolean isRequest =
        action == Action.CANCEL
            || (action == Action.AMEND && !change.reported().equals(standing.id()));
    if (isRequest
        && (standing.state() == TradeState.SETTLED || standing.state() == TradeState.FAILED)) {
      return Capture.refused(plan.message.id(), TradeRefusals.ended(standing));
    }
    return Capture.taken(versions.get(change.reported()), false);
  }
}

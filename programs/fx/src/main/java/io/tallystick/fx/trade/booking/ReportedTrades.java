package io.tallystick.fx.trade.booking;

import io.tallystick.base.TallystickException;
import io.tallystick.client.RowResult;
import io.tallystick.fx.history.History;
import io.tallystick.fx.history.PastTrades;
import io.tallystick.fx.ledger.Refusals;
import io.tallystick.fx.ledger.TradeRows;
import io.tallystick.fx.trade.Execution;
import io.tallystick.fx.trade.ExecutionClaim;
import io.tallystick.fx.trade.ReportRules;
import io.tallystick.fx.trade.ReportRules.Alias;
import io.tallystick.fx.trade.ReportRules.Decision;
import io.tallystick.fx.trade.ReportRules.Fresh;
import io.tallystick.fx.trade.Trade;
import io.tallystick.fx.trade.TradeId;
import io.tallystick.fx.trade.TradeMessage;
import io.tallystick.fx.trade.TradeVersions;
import io.tallystick.fx.trade.booking.ChainBodies.Answer;
import io.tallystick.protocol.TransferResult;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Records the new trades of FIX reports, each execution once.
 *
 * <p>A report is first decided from memory alone. If that misses another desk's trade, or one of a
 * past value date, the ledger refuses the chain, since the reference or the execution is taken. The
 * report is then decided again with the ledger's records.
 */
final class ReportedTrades {
  private final History history;
  private final PastTrades past;
  private final Admission admission;
  private final NewTrades newTrades;
  private final TradeRows rows;
  private final ChainBodies bodies;

  /** A report on its way to a result. */
  private static final class Pending {
    final TradeMessage message;
    Decision decision;

    /** The ledger's refusal of {@link #decision}. It is final if deciding again changes nothing. */
    Optional<TallystickException> refusal = Optional.empty();

    Optional<Capture> result = Optional.empty();

    Pending(TradeMessage message) {
      this.message = message;
    }
  }

  ReportedTrades(
      History history,
      PastTrades past,
      Admission admission,
      NewTrades newTrades,
      TradeRows rows,
      ChainBodies bodies) {
    this.history = history;
    this.past = past;
    this.admission = admission;
    this.newTrades = newTrades;
    this.rows = rows;
    this.bodies = bodies;
  }

  /** Returns one result per report. */
  List<Capture> capture(List<TradeMessage> reports, Instant moment) {
    if (reports.stream().anyMatch(report -> report.delivery().orElseThrow().isSuspect())) {
      // An original without an ExecID shares no id with its copy, so the ledger would take both.
      history.catchUp();
    }
    TradeVersions inMemory =
        past.versionsInMemory(past.find(reports.stream().map(TradeMessage::trade).toList()));
    List<Pending> all = reports.stream().map(Pending::new).toList();
    for (List<Pending> left = all; !left.isEmpty(); ) {
      round(left, inMemory, moment);
      left = left.stream().filter(one -> one.result.isEmpty()).toList();
    }
    return all.stream().map(one -> one.result.orElseThrow()).toList();
  }

  /** Records the reports up to the first whose decision depends on an earlier one of them. */
  private void round(List<Pending> left, TradeVersions inMemory, Instant moment) {
    Map<TradeId, Fresh> fresh = new LinkedHashMap<>();
    List<Fresh> resent = new ArrayList<>();
    Set<Execution> executions = new HashSet<>();
    List<Pending> captures = new ArrayList<>();
    List<Pending> aliases = new ArrayList<>();
    for (Pending pending : left) {
      if (pending.message.objection().isPresent() && !fresh.isEmpty()) {
        // Its refusal would be final, but it may repeat one of these.
        break;
      }
      decide(pending, inMemory, moment);
      if (pending.result.isPresent()) {
        continue;
      }
      if (pending.decision instanceof Alias) {
        aliases.add(pending);
      } else if (pending.decision instanceof Fresh one) {
        List<Execution> claimed =
            Stream.concat(
                    one.claims().stream().map(ExecutionClaim::execution),
                    Stream.of(Execution.partsOf(one.trade())).filter(Execution::isKnown))
                .toList();
        if (!isIndependent(pending.message, one, fresh, resent)
            || !Collections.disjoint(executions, claimed)) {
          break;
        }
        executions.addAll(claimed);
        fresh.put(one.trade().id(), one);
        captures.add(pending);
        if (one.trade().isResent()) {
          resent.add(one);
        }
      }
    }
    Map<TradeId, TallystickException> refusals =
        newTrades.store(
            fresh.values().stream().map(Fresh::trade).toList(),
            trade -> fresh.get(trade.id()).claims());
    for (Pending pending : captures) {
      pending.refusal = Optional.ofNullable(refusals.get(pending.decision.reported()));
      if (pending.refusal.isEmpty()) {
        take(pending, past.versions(), /* isRepeat= */ false);
      }
    }
    store(aliases);
  }

  private static boolean isIndependent(
      TradeMessage message, Fresh one, Map<TradeId, Fresh> others, List<Fresh> resent) {
    return !others.containsKey(one.trade().id())
        && (message.delivery().orElseThrow().isSuspect() ? others.values() : resent)
            .stream().noneMatch(other -> ReportRules.dependsOn(message, other.trade()));
  }

  private void decide(Pending pending, TradeVersions inMemory, Instant moment) {
    if (pending.refusal.isPresent() || tryDecide(pending, inMemory, moment).isPresent()) {
      tryDecide(pending, past.versions(), moment).ifPresent(refusal -> refuse(pending, refusal));
    }
  }

  /** Returns the refusal of the report, if there is one. */
  private Optional<TallystickException> tryDecide(
      Pending pending, TradeVersions versions, Instant moment) {
    try {
      Decision decision = new ReportRules(versions).decide(pending.message);
      if (pending.refusal.isPresent() && decision.equals(pending.decision)) {
        return pending.refusal;
      }
      pending.decision = decision;
      pending.refusal = Optional.empty();
      if (decision instanceof Fresh fresh) {
        pending.message.requireNoObjection();
        Trade trade = fresh.trade();
        admission.check(trade, moment);
        history.book().requireFreeUti(trade);
      } else if (decision instanceof ReportRules.Repeat) {
        take(pending, versions, /* isRepeat= */ true);
      }
      return Optional.empty();
    } catch (TallystickException e) {
      if (!TradeChanges.REFUSALS.contains(e.kind())) {
        throw e;
      }
      return Optional.of(pending.message.objection().orElse(e));
    }
  }

  private void store(List<Pending> aliases) {
    List<Answer> answers =
        bodies.submit(
            aliases.stream()
                .map(one -> List.of(rows.referenced(((Alias) one.decision).reference())))
                .toList());
    if (!answers.stream().allMatch(answer -> answer.result().isCreated())) {
      history.catchUp();
    }
    for (int at = 0; at < aliases.size(); at++) {
      RowResult result = answers.get(at).result();
      if (result.isBurnt()) {
        rows.renew(answers.get(at).row());
      }
      if (result.isSettled()) {
        take(aliases.get(at), past.versions(), /* isRepeat= */ true);
      } else if (!result.is(TransferResult.ID_ALREADY_FAILED)) {
        aliases.get(at).refusal = Optional.of(Refusals.error("reference of a trade", result));
      }
    }
  }

  private static void take(Pending pending, TradeVersions versions, boolean isRepeat) {
    pending.result =
        Optional.of(Capture.taken(versions.get(pending.decision.reported()), isRepeat));
  }

  private static void refuse(Pending pending, TallystickException refusal) {
    pending.result = Optional.of(Capture.refused(pending.message.id(), refusal));
  }
}

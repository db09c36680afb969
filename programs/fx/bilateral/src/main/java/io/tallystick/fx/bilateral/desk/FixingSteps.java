package io.tallystick.fx.bilateral.desk;

import io.tallystick.base.Checks;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.event.ReceiptEvent;
import io.tallystick.fx.bilateral.rules.Draft;
import io.tallystick.fx.bilateral.rules.FixingRules;
import io.tallystick.fx.bilateral.rules.ReceiptMatch;
import io.tallystick.fx.bilateral.rules.ReceiptRules;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.history.Steps;
import io.tallystick.program.ledger.Lookup;
import io.tallystick.program.ledger.Posting;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Books the fixings that are due, and settles receivables with the receipts that fit them. */
public final class FixingSteps {
  private final BilateralDesk desk;

  FixingSteps(BilateralDesk desk) {
    this.desk = desk;
  }

  /**
   * Returns the fixings that it has made. After a recovery it makes none until pay-outs resume,
   * since trades may still be resent.
   */
  public List<FixingEvent.Made> fixDue() {
    List<FixingEvent.Made> all = new ArrayList<>();
    List<FixingEvent.Made> planned = new ArrayList<>();
    while (desk.take("fixing", key -> plan(key, planned))) {
      all.addAll(planned);
    }
    return all;
  }

  private List<Posting> plan(String key, List<FixingEvent.Made> planned) {
    planned.clear();
    List<Posting> voids = voidOutdated(key);
    if (!voids.isEmpty()) {
      return desk.ledger().holdsPayOuts() ? List.of() : voids;
    }
    Instant now = desk.clock().instant();
    List<Draft> due =
        desk.fixingRules().drafts().stream()
            .filter(draft -> draft.isSettledHere() && !draft.dueAt().isAfter(now))
            .limit(Steps.ROWS_MAX / 4)
            .toList();
    if (due.isEmpty() || desk.ledger().holdsPayOuts()) {
      return List.of();
    }
    StepRows step = new StepRows();
    List<FixingName> names =
        names(
            due.stream()
                .map(draft -> new FixingName(draft.counterparty(), draft.series(), 1))
                .toList());
    for (int at = 0; at < due.size(); at++) {
      Draft draft = due.get(at);
      FixingEvent.Made terms = terms(draft, names.get(at));
      if (step.add(BilateralRows.fixing(terms, draft.lines(), key))) {
        planned.add(terms);
      } else {
        Checks.that(at > 0, "a chain holds the largest fixing");
        break;
      }
    }
    return step.rows();
  }

  /** Comes before any new fixing, so that a difference is only fixed once an order is booked. */
  private List<Posting> voidOutdated(String key) {
    FixingRules rules = desk.fixingRules();
    StepRows step = new StepRows();
    for (Fixing fixing : desk.settlements().fixings().filter(Fixing::isReplaceable).toList()) {
      List<Trade> changed = rules.outdatedIn(fixing);
      if (!changed.isEmpty() && !step.add(BilateralRows.replacing(fixing, changed, key))) {
        break;
      }
    }
    return step.rows();
  }

  /** For each name, the first from it on that the ledger does not have, and no other gets. */
  List<FixingName> names(List<FixingName> first) {
    Set<FixingName> given = new HashSet<>();
    List<FixingName> names = new ArrayList<>();
    for (FixingName name : first) {
      names.add(unused(name, one -> desk.settlements().find(one).isPresent() || !given.add(one)));
    }
    List<Lookup> found = desk.ledger().findAll(names.stream().map(BilateralRows::idOf).toList());
    for (int at = 0; at < names.size(); at++) {
      if (found.get(at).transfer().isPresent()) {
        names.set(
            at,
            unused(
                names.get(at),
                one -> desk.ledger().find(BilateralRows.idOf(one)).isPresent() || !given.add(one)));
      }
    }
    return names;
  }

  private static FixingName unused(FixingName first, Predicate<FixingName> isUsed) {
    FixingName name = first;
    while (isUsed.test(name)) {
      name = name.next();
    }
    return name;
  }

  private FixingEvent.Made terms(Draft draft, FixingName name) {
    return new FixingEvent.Made(
        name,
        draft.basis(),
        draft.valueDate(),
        draft.dueAt(),
        draft.lines().size(),
        theirReference(draft),
        draft.amounts(desk.scales()));
  }

  /** That of the counterparty's confirmation; empty for a net. */
  String theirReference(Draft draft) {
    return draft.basis() == FixingEvent.Basis.NET
        ? ""
        : desk.trade(draft.lines().get(0).trade().id())
            .match()
            .map(match -> desk.trade(match).trade().statedReference())
            .orElse("");
  }

  /** Returns the receipts that it has applied. */
  public List<ReceiptEvent.Applied> applyReceipts() {
    List<ReceiptEvent.Applied> all = new ArrayList<>();
    List<ReceiptEvent.Applied> planned = new ArrayList<>();
    while (desk.take("receipts", key -> planReceipts(key, planned))) {
      all.addAll(planned);
    }
    return all;
  }

  private List<Posting> planReceipts(String key, List<ReceiptEvent.Applied> planned) {
    planned.clear();
    desk.entries().expire();
    ReceiptRules rules = desk.receiptRules();
    StepRows step = new StepRows();
    // Two receipts of one receivable have the same claim.
    Set<Posting> seen = new HashSet<>();
    for (ReceiptMatch match : rules.matches()) {
      if (!step.add(desk.receipts().rows(match, key).stream().filter(seen::add).toList())) {
        break;
      }
      planned.addAll(match.parts());
    }
    // A match may leave a rest that another entry fits. After a recovery, trades may still be
    // missing.
    if (planned.isEmpty() && !rules.otherBusiness().isEmpty() && !desk.ledger().holdsPayOuts()) {
      for (List<Posting> rows :
          new EntryMoves(desk.entries()).toOtherBusiness(rules.otherBusiness(), key)) {
        if (!step.add(rows)) {
          break;
        }
      }
    }
    return step.rows();
  }
}

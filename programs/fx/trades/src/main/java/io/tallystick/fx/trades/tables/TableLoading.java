package io.tallystick.fx.trades.tables;

import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.event.LimitsRequested;
import io.tallystick.fx.trades.event.TablesChanged;
import io.tallystick.fx.trades.event.Turn;
import io.tallystick.fx.trades.history.History;
import io.tallystick.fx.trades.history.Retries;
import io.tallystick.fx.trades.history.StepResult;
import io.tallystick.fx.trades.history.Steps;
import io.tallystick.fx.trades.ledger.Refusals;
import io.tallystick.fx.trades.ledger.TableVersions;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.program.approval.ImportApprovals;
import io.tallystick.program.approval.TableWait;
import io.tallystick.program.event.ImportRequested.Subject;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Puts tables in force and aligns the short limits on the ledger with them. Where limits change,
 * both are subject to approval. With import approval on, one request covers the whole change.
 */
public final class TableLoading {

  private static final String WHAT = "new limits";

  private final History history;
  private final Steps steps;
  private final Ledger ledger;
  private final DeskRules rules;
  private final TablePolicy policy;
  private final SharedTables shared;

  public TableLoading(Ledger ledger, History history, DeskRules rules, TablePolicy policy) {
    this.history = history;
    this.steps = new Steps(history, rules.versions());
    this.ledger = ledger;
    this.rules = rules;
    this.policy = policy;
    this.shared = new SharedTables(ledger);
  }

  /**
   * Applies the differences. Members and currencies with balances or open trades cannot be removed.
   * Changes approved earlier take effect.
   */
  public LimitResult load(NewTables fresh) {
    TableVersions versions = rules.versions();
    DeskTables tables = rules.tables();
    fresh.inForce().ifPresent(before -> RowsInUse.check(before, tables, ledger, history, policy));
    List<LimitChange> changed = new ArrayList<>();
    Retries retries = new Retries(WHAT);
    while (true) {
      boolean isNew = isNew(versions, fresh);
      if (isNew) {
        KindChange.requireKept(fresh.inForce(), tables, history, ledger);
      }
      List<LimitChange> next = next(isNew ? fresh : NewTables.NONE);
      if (next.isEmpty() && !isNew) {
        return new LimitResult(changed, List.of(), Optional.empty(), TableWait.NONE);
      }
      long after = history.turns().lastOfLimits();
      int number = shared.nextNumber();
      Optional<LimitResult> waiting =
          isNew ? requestTables(fresh, number, next, after) : requestLimits(changed, next, after);
      if (waiting.isPresent()) {
        return waiting.get();
      }
      List<Posting> chain = LimitRows.move(next, after, retries.attempt());
      if (isNew) {
        chain.add(new TablesChanged(versions).posting(number));
      }
      Turn.Kind kind = isNew ? Turn.Kind.TABLES : Turn.Kind.LIMITS;
      StepResult result = steps.take(new Turn(kind, next.size() + " limits changed"), chain);
      if (result.kind() == StepResult.Kind.DONE) {
        changed.addAll(next);
        retries = new Retries(WHAT);
      } else {
        // The next round starts from the limits in force by then.
        retries.after(result);
      }
    }
  }

  private boolean isNew(TableVersions versions, NewTables fresh) {
    TableVersions now = history.turns().tables();
    if (!now.equals(versions) && !now.equals(fresh.before())) {
      throw Steps.tablesChanged();
    }
    return !now.equals(versions);
  }

  /** The limits that change with the next step, aggregate limits first. */
  private List<LimitChange> next(NewTables fresh) {
    List<LimitChange> lines = policy.shortLimits();
    List<LimitChange> all = new ArrayList<>(policy.aggregateLimits(fresh));
    if (all.size() > LimitRows.CHANGES_MAX) {
      throw DeskError.LIMITS_TOO_MANY.error(
          all.size()
              + " aggregate limits change at once: load members.csv in parts of up to "
              + LimitRows.CHANGES_MAX);
    }
    all.addAll(lines);
    return all.subList(0, Math.min(all.size(), LimitRows.CHANGES_MAX));
  }

  /**
   * Requests the approvals that new tables need. Empty once they are given.
   *
   * @param number of the change of tables
   */
  private Optional<LimitResult> requestTables(
      NewTables fresh, int number, List<LimitChange> limits, long after) {
    ImportApprovals approvals = new ImportApprovals(ledger);
    if (approvals.isRequired()) {
      List<String> effects = new ArrayList<>(fresh.banks().effects());
      requested(limits).forEach(limit -> effects.add(limit.text()));
      return approvals.requestTables(Subject.FX_TABLES, shared.differences(fresh, number), effects)
          ? Optional.empty()
          : waitsFor(TableWait.WHOLE_CHANGE);
    }
    return fresh.banks().requestAlone()
        ? requestLimits(List.of(), limits, after)
        : waitsFor(TableWait.GUARDED_PART);
  }

  private static Optional<LimitResult> waitsFor(TableWait request) {
    return Optional.of(new LimitResult(List.of(), List.of(), Optional.empty(), request));
  }

  /** Requests the approval of limits. Empty once it is given. */
  private Optional<LimitResult> requestLimits(
      List<LimitChange> done, List<LimitChange> changes, long after) {
    if (changes.isEmpty()) {
      return Optional.empty();
    }
    List<Posting> order = LimitsRequested.chain(requested(changes), after);
    RowResult ordered = ChainResult.of(history.submit(order)).result();
    if (!ordered.isWaiting() && !ordered.isSettled()) {
      throw Refusals.error(WHAT, ordered);
    }
    return ordered.isWaiting()
        ? Optional.of(
            new LimitResult(done, changes, Optional.of(order.get(0).id()), TableWait.NONE))
        : Optional.empty();
  }

  private List<LimitsRequested.Limit> requested(List<LimitChange> changes) {
    return changes.stream()
        .map(change -> change.requested(rules.scales(), policy.aggregateName()))
        .toList();
  }
}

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
import io.tallystick.fx.trades.load.TableFiles;
import io.tallystick.program.approval.GuardedChange;
import io.tallystick.program.approval.ImportApprovals;
import io.tallystick.program.approval.TableChange;
import io.tallystick.program.event.ImportRequested.Subject;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Puts tables in force and aligns the short limits on the ledger with them. One request for
 * approval covers the whole change.
 */
public final class TableLoading {

  private static final String WHAT = "new limits";

  private static final Set<String> OF_BANKS = Set.of(TableFiles.NOSTROS, TableFiles.INSTRUCTIONS);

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
  public LimitResult load(NewTables fresh, ImportApprovals approvals) {
    fresh
        .inForce()
        .ifPresent(before -> RowsInUse.check(before, rules.tables(), ledger, history, policy));
    int number = shared.nextNumber();
    if (!isNew(rules.versions(), fresh) || !approvals.isRequired()) {
      return apply(fresh, number, approvals.isCarryingOut());
    }
    KindChange.requireKept(fresh.inForce(), rules.tables(), history, ledger);
    List<TableChange> changes = shared.differences(fresh, number);
    List<LimitChange> limits = next(fresh);
    if (isApprovedInParts(changes, fresh.banks(), limits)) {
      return apply(fresh, number, approvals.isCarryingOut());
    }
    List<String> effects = new ArrayList<>(fresh.banks().effects());
    requested(limits).forEach(limit -> effects.add(limit.text()));
    return approvals
        .changeTables(
            Subject.FX_TABLES,
            changes,
            effects,
            shared.arguments(changes),
            () -> apply(fresh, number, /* isApproved= */ true))
        .orElse(new LimitResult(List.of(), List.of(), Optional.empty(), true));
  }

  /** Up to 0.8, limits and bank accounts had requests of their own. */
  private boolean isApprovedInParts(
      List<TableChange> changes, GuardedChange banks, List<LimitChange> limits) {
    return changes.stream()
        .map(TableChange::table)
        .allMatch(
            table ->
                OF_BANKS.contains(table)
                    ? banks.isApprovedAlone()
                    : table.equals("limits") && !limits.isEmpty() && isApproved(limits));
  }

  private boolean isApproved(List<LimitChange> limits) {
    Id first = LimitsRequested.chain(requested(limits), history.turns().lastOfLimits()).get(0).id();
    return ledger.find(first).isPresent();
  }

  /**
   * Takes as many steps as the limits require.
   *
   * @param number of the change of tables; no other change can take it
   * @param isApproved whether the approval of the tables covers their limits
   */
  private LimitResult apply(NewTables fresh, int number, boolean isApproved) {
    TableVersions versions = rules.versions();
    List<LimitChange> changed = new ArrayList<>();
    Retries retries = new Retries(WHAT);
    while (true) {
      boolean isNew = isNew(versions, fresh);
      if (isNew) {
        KindChange.requireKept(fresh.inForce(), rules.tables(), history, ledger);
      }
      List<LimitChange> next = next(isNew ? fresh : NewTables.NONE);
      if (next.isEmpty() && !isNew) {
        return new LimitResult(changed, List.of(), Optional.empty(), false);
      }
      long after = history.turns().lastOfLimits();
      Optional<LimitResult> waiting =
          isApproved ? Optional.empty() : requestLimits(changed, next, after);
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
        ? Optional.of(new LimitResult(done, changes, Optional.of(order.get(0).id()), false))
        : Optional.empty();
  }

  private List<LimitsRequested.Limit> requested(List<LimitChange> changes) {
    return changes.stream()
        .map(change -> change.requested(rules.scales(), policy.aggregateName()))
        .toList();
  }
}

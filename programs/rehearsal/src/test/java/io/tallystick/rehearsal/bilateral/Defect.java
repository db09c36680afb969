package io.tallystick.rehearsal.bilateral;

import io.tallystick.client.Balances;
import io.tallystick.client.RowResult;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.LedgerIdentity;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Restore;
import io.tallystick.program.memory.InMemoryLedger;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** A deliberate defect between a desk and its ledger, with the check that must find it. */
enum Defect {
  AFFIRMATION_NEEDS_NO_APPROVER(
      Check.ONLY_CONFIRMED_TRADES, 1, ledger -> approving(ledger, "affirmed ")),
  AGREEMENT_NEEDS_NO_APPROVER(Check.ONLY_AGREED_NETS, 3, ledger -> approving(ledger, "agreed ")),
  RELEASE_NEEDS_NO_APPROVER(
      Check.RISK_IS_LIMITED, 1, ledger -> approving(ledger, "payables-released ")),
  RESUMPTION_NEEDS_NO_APPROVER(
      Check.STOPS_HOLD, 1, ledger -> approving(ledger, "payments-resumed ")),
  RUN_NEEDS_NO_APPROVER(Check.ONLY_APPROVED_RUNS, 1, ledger -> approving(ledger, "run-approved ")),
  WRITE_OFF_NEEDS_NO_APPROVER(
      Check.CASH_EQUALS_TRADES, 5, ledger -> approving(ledger, "written-off ")),
  RECOVERY_IS_OVERLOOKED(Check.PAID_ONCE, 96, Defect::withoutRecovery),
  APPROVED_ORDERS_VANISH(
      Check.PAYABLES_ARE_ATTENDED,
      1,
      ledger -> dropping(ledger, row -> row.code() == Codes.BANK_ORDER)),
  RELEASES_VANISH(
      Check.WINDS_UP,
      1,
      ledger -> dropping(ledger, row -> row.note().startsWith("payables-released "))),
  RECEIVABLES_HAVE_A_NOTE(
      Check.NOTES_ARE_EVENTS,
      1,
      ledger -> writing(ledger, row -> row.code() == Code.RECEIVABLE ? row.with("due") : row)),
  BALANCE_IS_MISREAD(Check.NOSTROS_RECONCILE, 1, Defect::withWrongBalance);

  final Check check;

  /** The first seed that has shown it. */
  final int seed;

  @SuppressWarnings("ImmutableEnumChecker") // Each is a function without state.
  final Function<InMemoryLedger, Ledger> view;

  Defect(Check check, int seed, Function<InMemoryLedger, Ledger> view) {
    this.check = check;
    this.seed = seed;
    this.view = view;
  }

  private interface Submission {
    CompletableFuture<List<RowResult>> of(List<Posting> rows);
  }

  private static Ledger submitting(Ledger ledger, Submission submission) {
    return new ForwardingLedger(ledger) {
      @Override
      public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
        return submission.of(rows);
      }
    };
  }

  private static Ledger approving(InMemoryLedger ledger, String note) {
    return submitting(
        ledger,
        rows -> {
          CompletableFuture<List<RowResult>> results = ledger.submit(rows);
          ledger.waiting().stream()
              .filter(request -> request.rows().get(0).note().startsWith(note))
              .forEach(ledger::approve);
          return results;
        });
  }

  /** Answers that a request waits, but does not make it. */
  private static Ledger dropping(Ledger ledger, Predicate<Posting> isDropped) {
    return submitting(
        ledger,
        rows ->
            rows.stream().anyMatch(isDropped)
                ? CompletableFuture.completedFuture(
                    Collections.nCopies(rows.size(), RowResult.of(RowResult.WAITING)))
                : ledger.submit(rows));
  }

  private static Ledger writing(Ledger ledger, UnaryOperator<Posting> change) {
    return submitting(ledger, rows -> ledger.submit(rows.stream().map(change).toList()));
  }

  private static Ledger withoutRecovery(Ledger ledger) {
    return new ForwardingLedger(ledger) {
      @Override
      public Optional<Restore> lastRestore() {
        return Optional.empty();
      }

      /** Otherwise the marks of earlier bookings would show that the ledger has gone back. */
      @Override
      public LedgerIdentity identity() {
        return new LedgerIdentity("another-" + newestNs(), /* isDrill= */ false);
      }
    };
  }

  private static Ledger withWrongBalance(Ledger ledger) {
    return new ForwardingLedger(ledger) {
      @Override
      public Map<String, Balances> balances(Collection<String> accounts, long atNs) {
        Map<String, Balances> all = new HashMap<>(super.balances(accounts, atNs));
        all.computeIfPresent("fx-traded:EUR", (any, real) -> Balances.ZERO);
        return all;
      }
    };
  }
}

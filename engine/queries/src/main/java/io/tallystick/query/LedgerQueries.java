package io.tallystick.query;

import io.tallystick.ledger.LedgerReads;
import io.tallystick.ledger.LedgerView;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.Views.LedgerRow;
import io.tallystick.settlement.Views.ListedMember;
import io.tallystick.settlement.Views.MemberRow;
import io.tallystick.settlement.Views.NamedAccount;
import io.tallystick.settlement.Views.Page;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Queries about declared ledgers, and about participants with their keys. */
final class LedgerQueries {
  private final ReadDesk desk;
  private final LedgerReads ledger;
  private final AccountPages accounts;

  LedgerQueries(ReadDesk desk, LedgerReads ledger, AccountPages accounts) {
    this.accounts = accounts;
    this.desk = desk;
    this.ledger = ledger;
  }

  CompletionStage<List<LedgerRow>> all() {
    return desk.onApplyThread(() -> ledger.ledgers().stream().map(this::listed).toList());
  }

  CompletionStage<List<LedgerRow>> of(int owner) {
    return desk.onApplyThread(
        () ->
            ledger.ledgers().stream()
                .filter(view -> ledger.isListedFor(view, owner))
                .map(this::listed)
                .toList());
  }

  /** Apply thread: with the name of the issue account. */
  private LedgerRow listed(LedgerView view) {
    return row(
        view, view.issueAccount().equals(Id.ZERO) ? null : accounts.named(view.issueAccount()));
  }

  CompletionStage<Optional<LedgerRow>> byCode(String code) {
    Optional<LedgerRow> known = known(code);
    return known.isPresent()
        ? CompletableFuture.completedFuture(known)
        : desk.applied().thenApply(index -> known(code));
  }

  Optional<LedgerRow> known(String code) {
    return Optional.ofNullable(desk.pipelines().directory().byCode(code)).map(LedgerQueries::row);
  }

  Optional<LedgerRow> known(int number) {
    return Optional.ofNullable(desk.pipelines().directory().byNumber(number))
        .map(LedgerQueries::row);
  }

  private static LedgerRow row(LedgerView view) {
    return row(view, null);
  }

  private static LedgerRow row(LedgerView view, NamedAccount issueAccount) {
    return new LedgerRow(
        view.number(),
        view.code(),
        view.scale(),
        view.timestamp(),
        view.accounts(),
        view.debitsPending().toString(),
        view.debitsPosted().toString(),
        view.creditsPending().toString(),
        view.creditsPosted().toString(),
        issueAccount,
        view.registrar());
  }

  CompletionStage<Optional<MemberRow>> participant(String code) {
    return desk.onApplyThread(() -> MemberPages.participant(ledger, code));
  }

  CompletionStage<Page<ListedMember>> participants(String cursor, int limit) {
    int after = MemberPages.after(cursor);
    return desk.onApplyThread(() -> MemberPages.participants(ledger, after, limit));
  }
}

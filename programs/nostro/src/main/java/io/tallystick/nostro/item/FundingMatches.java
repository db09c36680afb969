package io.tallystick.nostro.item;

import io.tallystick.base.Lazy;
import io.tallystick.nostro.event.entry.CreditRequest;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.money.Funding;
import io.tallystick.nostro.money.MemberMoney.Typed;
import io.tallystick.nostro.reconcile.BankLedger;
import io.tallystick.nostro.register.DuplicateCredits;
import io.tallystick.nostro.register.EntryRows;
import io.tallystick.nostro.register.ManualPayIn;
import io.tallystick.nostro.register.MoneyRows;
import io.tallystick.program.ledger.Posting;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Books credits of one account as its own bank's money, without counting {@link Funding} twice. An
 * instance serves one chain, in which it uses each funding once. Not thread-safe.
 */
public final class FundingMatches {
  private final BankLedger bank;
  private final DuplicateCredits duplicates;
  private final Lazy<List<Typed>> unreported;

  /** Gives a credit another place. */
  public interface Move {
    List<Posting> to(Placement place, MoneyRows.Guard guard);
  }

  public FundingMatches(BankLedger bank) {
    this.bank = bank;
    this.duplicates = bank.duplicates();
    this.unreported = new Lazy<>(() -> new ArrayList<>(bank.unreportedPayIns()));
  }

  /**
   * The funding that a credit confirms: the equal one with the latest value date up to the
   * credit's. Funding that is missing from Monday's statement is thus not hidden by Tuesday's.
   */
  public Optional<Typed> confirmedBy(long amount, LocalDate valueDate) {
    return equalTo(amount)
        .filter(one -> !one.valueDate().orElseThrow().isAfter(valueDate))
        .max(Comparator.comparing(one -> one.valueDate().orElseThrow()));
  }

  private Stream<Typed> equalTo(long amount) {
    return amount > 0
        ? unreported.get().stream().filter(one -> one.amount() == amount)
        : Stream.empty();
  }

  /** Whether a credit may be funding that is recorded, or waits for approval. */
  public boolean mayBe(long amount) {
    return amount > 0 && !duplicates.manualPayIns(any -> true, amount).isEmpty();
  }

  /**
   * The rows that book an entry as the own bank's. An equal funding takes a credit's money, and a
   * request for one can no longer be approved.
   *
   * @param own the place of an entry that is no recorded funding
   */
  public List<Posting> book(long amount, LocalDate valueDate, Placement own, Move move) {
    Optional<Typed> funding = confirmedBy(amount, valueDate).or(() -> equalTo(amount).findFirst());
    if (funding.isEmpty()) {
      return move.to(
          own,
          (member, credit, row) ->
              duplicates.supersede(member, credit, CreditRequest::isPayIn, row));
    }
    unreported.get().remove(funding.get());
    String id = funding.get().id().toString();
    List<Posting> rows =
        new ArrayList<>(move.to(ManualPayIn.placement(id, own.subject()), MoneyRows.Guard.NONE));
    rows.add(new EntryRows(bank.account()).use(id, bank.uses(id), id, "confirmed by the bank"));
    return rows;
  }
}

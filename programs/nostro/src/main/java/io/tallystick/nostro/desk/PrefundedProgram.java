package io.tallystick.nostro.desk;

import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.PrefundedMoney;
import io.tallystick.nostro.reconcile.BankLedger;
import io.tallystick.nostro.register.DisputeReserves;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** A program whose members pay in first: card clearing, or a currency club. */
public interface PrefundedProgram extends BankProgram {
  @Override
  PrefundedMoney money(Ledger ledger);

  /**
   * Runs {@link BankLedger#announcePayIn} for each account that may receive a manual pay-in, unless
   * that pay-in is booked.
   *
   * @param mayReceive selects among the nostro accounts of the currency
   * @return rows to link with the pay-in
   */
  default List<Posting> announcePayIn(
      Ledger ledger,
      String member,
      String currency,
      long amount,
      String reference,
      Predicate<Nostro> mayReceive) {
    PrefundedMoney money = money(ledger);
    Id id = money.payInId(member, currency, reference);
    Optional<Settled> booked = ledger.find(id);
    if (booked.filter(row -> row.code() == Codes.BANK_SUPERSEDED).isPresent()) {
      throw BankLedger.reportedByBank(
          "the bank reported this payment, and its report has replaced the pay-in %s: see bank reconcile"
              .formatted(reference));
    }
    BankTables tables = tables(ledger);
    return tables.nostros().stream()
        .filter(one -> booked.isEmpty() && one.currency().equals(currency) && mayReceive.test(one))
        .map(one -> new BankLedger(money, one, tables))
        .flatMap(bank -> bank.announcePayIn(member, amount, reference).stream())
        .toList();
  }

  @Override
  default void requirePayable(Ledger ledger, String member) {
    PrefundedMoney money = money(ledger);
    money.debts().requireNone(member);
    DisputeReserves reserves = new DisputeReserves(money, tables(ledger));
    reserves.update();
    reserves.requireUnspent(member);
  }

  /** Brings the reserves for disputed credits up to date, before a step that relies on them. */
  default void reserveDisputed(Ledger ledger) {
    new DisputeReserves(money(ledger), tables(ledger)).update();
  }
}

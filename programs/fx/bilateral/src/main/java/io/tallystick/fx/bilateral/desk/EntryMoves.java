package io.tallystick.fx.bilateral.desk;

import io.tallystick.fx.bilateral.desk.NostroEntries.Located;
import io.tallystick.fx.bilateral.rules.UnappliedEntry;
import io.tallystick.nostro.event.entry.EntryNote;
import io.tallystick.nostro.item.FundingMatches;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.reconcile.BankLedger;
import io.tallystick.nostro.register.EntryRows;
import io.tallystick.nostro.register.MoneyRows;
import io.tallystick.nostro.register.Register;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.event.BankTrace;
import io.tallystick.program.forgotten.ForgottenPayOuts;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Builds the rows that move a nostro account's entry to a counterparty, or to the bank itself. */
final class EntryMoves {
  private static final int TEXT_MAX = 140;

  private final NostroEntries entries;

  EntryMoves(NostroEntries entries) {
    this.entries = entries;
  }

  /**
   * For each entry that is not booked as other business yet, the rows that do so, or that confirm
   * recorded funding. A credit that only may be funding stays an open item.
   */
  List<List<Posting>> toOtherBusiness(List<UnappliedEntry> some, String key) {
    Map<Register, Predicate<BankPayment>> ofOrders = new HashMap<>();
    Map<Nostro, FundingMatches> ofStep = new HashMap<>();
    List<List<Posting>> all = new ArrayList<>();
    for (UnappliedEntry one : some) {
      Located at = entries.locate(one);
      if (entries.isOtherBusiness(at)
          || ofOrders.computeIfAbsent(at.register(), this::mayBeOfOrder).test(at.payment())) {
        continue;
      }
      FundingMatches matches = ofStep.computeIfAbsent(at.nostro(), entries::funding);
      if (entries.confirmsFunding(at, one.details().payer(), matches)
          || (at.nostro().receipts().isShared() && !matches.mayBe(at.payment().amount()))) {
        all.add(toOwn(one, entries.otherBusiness(), matches, key));
      }
    }
    return all;
  }

  private List<Posting> toOwn(
      UnappliedEntry entry, Placement place, FundingMatches matches, String key) {
    Located at = entries.locate(entry);
    return matches.book(
        at.payment().amount(), at.day(), place, (to, guard) -> move(entry, to, guard, key));
  }

  /** An entry may belong to an order that is under way, or to one that a recovery has lost. */
  private Predicate<BankPayment> mayBeOfOrder(Register register) {
    Nostro nostro = register.account().nostro();
    BankLedger bank = entries.bank(nostro);
    Set<Long> underWay =
        bank.inFlight(register.atNs()).stream()
            .map(one -> one.amount())
            .collect(Collectors.toSet());
    ForgottenPayOuts forgotten = bank.orders().forgotten().payOuts();
    forgotten.read();
    Set<String> traced =
        forgotten.traces().debitsIn(nostro.currency()).stream()
            .map(BankTrace::entry)
            .collect(Collectors.toSet());
    return one -> underWay.contains(one.amount()) || traced.contains(one.key());
  }

  /**
   * Books a movable entry to a counterparty, or for good to the bank itself. Empty if it is there.
   */
  List<Posting> assign(UnappliedEntry entry, String member, String key) {
    Located at = entries.locate(entry);
    Placement place = Placement.of(Place.ASSIGNED, member);
    return place.equals(entries.own())
            && (entries.isOfCounterparty(at) || !at.payment().place().isOfMember())
        ? toOwn(entry, place, entries.funding(at.nostro()), key)
        : move(entry, place, MoneyRows.Guard.NONE, key);
  }

  /** The rows fail if the entry has moved, or its receipt has changed, since they were made. */
  private List<Posting> move(
      UnappliedEntry entry, Placement place, MoneyRows.Guard guard, String key) {
    Located at = entries.locate(entry);
    BankPayment payment = at.payment();
    Placement from = payment.placement();
    Placement to = place.from(from.valueDate());
    if (from.equals(to)) {
      return List.of();
    }
    NostroAccount account = at.register().account();
    int number = at.register().nextMove(payment);
    String stem = "match/%s/%d/%s/%s".formatted(entry.name(), number, to.subject(), key);
    String text = EntryNote.line(entry.details().text(), TEXT_MAX);
    MoneyRows transfers = new MoneyRows(account, entries.money().debts(), guard);
    Placement open = Placement.SUSPENSE.from(from.valueDate());
    List<Posting> rows =
        new ArrayList<>(List.of(new EntryRows(account).move(payment, number, to, "")));
    entry.receipt().map(BilateralRows::claim).ifPresent(rows::add);
    if (from.place().isOfMember()) {
      rows.addAll(transfers.move(payment.key(), payment.amount(), from, open, stem + "/out", text));
    }
    rows.addAll(transfers.move(payment.key(), payment.amount(), open, to, stem, text));
    return rows;
  }
}

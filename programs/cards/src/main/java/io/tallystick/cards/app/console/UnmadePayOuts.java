package io.tallystick.cards.app.console;

import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.cards.settlement.payment.PayOutGate;
import io.tallystick.nostro.console.PrefundedTerms;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.PayInTasks;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import io.tallystick.program.console.action.Action;
import io.tallystick.program.currency.Money;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The tasks of nets that are payable, but have neither an order nor a request. */
final class UnmadePayOuts {
  private final ClearingDay day;

  UnmadePayOuts(ClearingDay day) {
    this.day = day;
  }

  List<Task> tasks() {
    Map<String, Long> unpaid = day.payOuts().unpaidNets();
    if (unpaid.isEmpty()) {
      return List.of();
    }
    List<Task> tasks = new ArrayList<>();
    Set<PayOut> underWay = new HashSet<>(day.nostros().requested());
    for (String currency : new TreeSet<>(day.tables().paidOut())) {
      for (Payment due : day.payOuts().unbooked(currency)) {
        if (!day.nostros().isWithdrawn(due.asPayOut()) && underWay.add(due.asPayOut())) {
          tasks.add(withoutOrder(due));
        }
      }
    }
    // Read again, or a pay-out that was booked meanwhile would look unmade.
    Map<String, Long> still = day.payOuts().unpaidNets();
    for (Member member : day.tables().members().values()) {
      for (String currency : member.currencies()) {
        String account = Accounts.settlement(member.code(), currency);
        long amount = Math.min(unpaid.getOrDefault(account, 0L), still.getOrDefault(account, 0L));
        long payable = payable(member.code(), currency, amount, underWay);
        if (payable > 0 && !member.code().equals(MemberName.NETWORK)) {
          tasks.add(unmade(member.code(), currency, payable));
        }
      }
    }
    return tasks;
  }

  /** The part of an unpaid amount that no other pay-out and no closed window claims. */
  private long payable(String member, String currency, long unpaid, Set<PayOut> underWay) {
    long claimed =
        underWay.stream()
            .filter(one -> one.member().equals(member) && one.currency().equals(currency))
            .mapToLong(PayOut::amount)
            .sum();
    if (unpaid <= claimed) {
      return 0;
    }
    PayOutGate.Standing standing = new PayOutGate(day.ledger()).read(member);
    PayOutGate.Dues dues = standing.in(currency);
    long withheld = day.ledger().balance(Accounts.withheld(member, currency)).net();
    long free = dues.funds().available() - dues.windows().debits() - withheld;
    return standing.refusal().isPresent() ? 0 : Math.min(unpaid, free) - claimed;
  }

  private static Task withoutOrder(Payment due) {
    String title =
        "The pay-out %s of %s to %s is due"
            .formatted(due.reference(), Money.named(due.amount(), due.currency()), due.member());
    return new Task(
            Tone.INFO,
            title,
            "The server orders it within seconds. If this task stays, the server's log has the cause.")
        .see(Links.member(due.member()));
  }

  private Task unmade(String member, String currency, long amount) {
    String account = Accounts.settlement(member, currency);
    // Grows with each pay-out, so that every step has a reference of its own.
    String stem = "unpaid-" + day.ledger().balance(account).debitsPosted();
    String reference =
        PayInTasks.firstFree(
            stem, text -> day.nostros().isWithdrawn(new PayOut(member, currency, amount, text)));
    Action pay =
        new Action(
            "Pay out " + currency + " to " + member,
            "Pays " + member + " under a new reference.",
            List.of("cards", "member", "pay-out", member));

    return new Task(
            Tone.WARN,
            Money.named(amount, currency) + " is not paid out to " + member,
            "Its pay-out was not approved, or was withdrawn, rejected or returned. The server does not order it again.")
        .see(Links.member(member))
        .step(
            "Once the cause is corrected",
            PayInTasks.withAmount(pay, Cell.money(amount, currency), reference)
                .asks(PrefundedTerms.FURTHER)
                .then(day.nostros().folderOption())
                .concerns(account)
                .previewed());
  }
}

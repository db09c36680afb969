package io.tallystick.cards.app.console;

import io.tallystick.cards.scheme.event.settlement.CollateralDrawn;
import io.tallystick.cards.scheme.event.settlement.CollateralReturned;
import io.tallystick.cards.scheme.event.settlement.DebtWrittenOff;
import io.tallystick.cards.scheme.event.settlement.SuspensionChanged;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.cards.scheme.window.Funds;
import io.tallystick.cards.scheme.window.Suspensions;
import io.tallystick.cards.settlement.bank.PayOutPlan;
import io.tallystick.cards.settlement.payment.CardPayments;
import io.tallystick.cards.settlement.payment.CollateralReturns;
import io.tallystick.cards.settlement.payment.PayOutGate;
import io.tallystick.client.Balances;
import io.tallystick.nostro.console.CashTasks;
import io.tallystick.nostro.console.PrefundedTerms;
import io.tallystick.nostro.console.TreasuryPages;
import io.tallystick.nostro.money.Debts;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.PayInTasks;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import io.tallystick.program.console.action.Action;
import io.tallystick.program.console.action.Field;
import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.Ledger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** The tasks of members in default or leaving, and of pay-outs that wait. */
final class MemberTasks {
  private final ClearingDay day;
  private final ClearingActions actions;

  MemberTasks(ClearingDay day, ClearingActions actions) {
    this.day = day;
    this.actions = actions;
  }

  /** Suspensions, withheld nets, and the collateral of members that have left. */
  List<Task> all() {
    Collection<Member> members = day.tables().members().values();
    List<Task> tasks = new ArrayList<>(suspensions(members));
    for (PayOutPlan.Plan plan : day.payOuts().read(day.tables().paidOut())) {
      plan.lines().stream()
          .filter(line -> line.rest() > 0 && line.share() == line.payable())
          .forEach(line -> tasks.add(withheld(line)));
      if (plan.missing() > 0) {
        tasks.addAll(cashMissing(plan));
      }
    }
    tasks.addAll(new UnmadePayOuts(day).tasks());
    day.payOuts().returns().forEach(payment -> tasks.add(approved(payment)));
    members.stream().filter(Member::left).forEach(member -> tasks.addAll(collateral(member)));
    return tasks;
  }

  /** The steps on a member's own page. */
  List<Task> of(Member member) {
    String code = member.code();
    List<Task> tasks = new ArrayList<>(suspensions(List.of(member)));
    if (canBeSuspended(code)) {
      tasks.add(
          new Task(Tone.INFO, code + " is not suspended", "Its cards and sales are authorised.")
              .step("If it is in default", suspend(code)));
    }
    tasks.addAll(collateral(member));
    return tasks;
  }

  private List<Task> suspensions(Collection<Member> members) {
    List<String> codes = members.stream().map(Member::code).toList();
    return Suspensions.at(day.ledger(), codes, Ledger.NOW).stream()
        .sorted()
        .map(MemberTasks::suspended)
        .toList();
  }

  private static Task suspended(String member) {
    String effect = SuspensionChanged.effect(member, /* suspends= */ false);
    Action reinstate = suspension("Reinstate", member, "no longer in default", effect);
    return new Task(
            Tone.WARN, member + " is suspended", "It gets no new authorisations and no pay-outs.")
        .see(Links.member(member))
        .step("Once its default has ended", reinstate);
  }

  private boolean canBeSuspended(String member) {
    return !member.equals(MemberName.NETWORK)
        && Suspensions.at(day.ledger(), List.of(member), Ledger.NOW).isEmpty();
  }

  /** Adds the suspension to the task of a member that has not paid. */
  void addSuspension(Task task, String member) {
    if (canBeSuspended(member)) {
      task.or("To stop its new business", suspend(member));
    }
  }

  private static Action suspend(String member) {
    String effect = SuspensionChanged.effect(member, /* suspends= */ true);
    return suspension("Suspend", member, "in default", effect).drastic();
  }

  private static Action suspension(String verb, String member, String reason, String effect) {
    List<String> words = command(verb.toLowerCase(Locale.ROOT), member);
    return new Action(verb + " the member", effect, words)
        .asks(Field.text("reason", "Reason", reason).as("--reason"))
        .concerns(Accounts.suspended(member))
        .previewed();
  }

  /** Adds the ends of a debt that its member does not pay. */
  void addRemedies(Task task, Debts.Debt debt) {
    String member = debt.member();
    String currency = debt.currency();
    if (member.equals(MemberName.NETWORK)) {
      return;
    }
    Funds funds = day.windows().reads().funds(List.of(member), currency).get(member);
    long drawn = Math.min(debt.amount(), funds.collateral().available());
    String owes = Accounts.debt(member, currency);
    // Grows with each repayment, so that every step has a reference of its own.
    String reference = "debt-" + day.ledger().balance(owes).creditsPosted();
    if (drawn > 0) {
      String effect = CollateralDrawn.effect(member);
      Action draw = new Action("Draw collateral", effect, command("draw", member));
      task.or("If it does not pay", withAmount(draw, drawn, currency, reference).concerns(owes));
    } else if (day.networkClears(currency)) {
      String effect = DebtWrittenOff.effect(member);
      Action writeOff = new Action("Write off the debt", effect, command("write-off", member));
      task.or(
          "If it will never pay",
          withAmount(writeOff, debt.amount(), currency, reference).concerns(owes).drastic());
    }
    addSuspension(task, member);
  }

  private List<Task> collateral(Member member) {
    String code = member.code();
    List<Task> tasks = new ArrayList<>();
    for (String currency : member.currencies()) {
      Balances held = day.ledger().balance(Accounts.collateral(code, currency));
      if (held.available() > 0) {
        CollateralReturns returns = new CollateralReturns(day.ledger());
        CollateralReturns.Needs use = returns.needs(code, currency, day.clock().now());
        Task task =
            new Task(
                    Tone.INFO,
                    code + " has collateral of " + Money.named(held.net(), currency),
                    "%s is free: %s."
                        .formatted(Money.named(use.free(), currency), use.text(currency)))
                .see(Links.member(code));
        if (returns.isWaiting(code, currency)) {
          task.awaitsApproval("A return");
        } else if (use.free() > 0
            && day.payOuts().returns().stream()
                .noneMatch(one -> one.member().equals(code) && one.currency().equals(currency))
            && new PayOutGate(day.ledger()).read(code).refusal().isEmpty()) {
          task.step("If it asks for it, or has left", giveBack(code, currency, use.free()));
        }
        tasks.add(task);
      }
    }
    return tasks;
  }

  private Action giveBack(String member, String currency, long free) {

    String effect =
        CollateralReturned.effect(member)
            + " The approver sees the sales that can still be charged back.";
    Action action = new Action("Return collateral", effect, command("pay-out", member));
    CollateralReturns returns = new CollateralReturns(day.ledger());
    return withAmount(action, free, currency, returns.unusedReference(member, currency))
        .asks(PrefundedTerms.FURTHER)
        .then(List.of("--collateral"))
        .then(day.nostros().folderOption())
        .concerns(Accounts.collateral(member, currency))
        .drastic();
  }

  private static Action withAmount(Action action, long amount, String currency, String reference) {
    return PayInTasks.withAmount(action, Cell.money(amount, currency), reference).previewed();
  }

  private static List<String> command(String verb, String member) {
    return List.of("cards", "member", verb, member);
  }

  private static Task approved(CardPayments.Payment payment) {
    return new Task(
            Tone.INFO,
            "%s of collateral is to be returned to %s"
                .formatted(Money.named(payment.amount(), payment.currency()), payment.member()),
            "It is paid once nothing needs it, the member may be paid, and any order is approved.")
        .see(Links.member(payment.member()));
  }

  private static Task withheld(PayOutPlan.Line line) {
    String member = line.account().member();
    return new Task(
            Tone.INFO,
            Money.named(line.rest(), line.account().currency()) + " is withheld from " + member,
            line.reason() + ". What is left then is paid out automatically.")
        .see(Links.member(member));
  }

  /**
   * Drawn collateral and swept cash are the scheme's own on another account, and open items may be
   * dismissed or cancel out, so the network owes only the rest.
   */
  private List<Task> cashMissing(PayOutPlan.Plan plan) {
    String currency = plan.currency();
    long drawn = day.nostros().drawsToTransfer(currency);
    List<Task> tasks = new ArrayList<>();
    if (drawn > 0) {
      tasks.add(
          new Task(
              Tone.BAD,
              "Transfer " + Money.named(drawn, currency) + " of drawn collateral",
              "Pay-outs wait for it. Have the bank transfer it from the collateral account to the settlement account, and match both entries with the draw."));
    }
    CashTasks cash = new CashTasks(day.nostros());
    CashTasks.Explained swept = cash.swept(currency, Nostro.Use.SETTLEMENT, plan.missing() - drawn);
    CashTasks.Explained disputed = cash.disputed(currency, Nostro.Use.SETTLEMENT, swept.rest());
    tasks.addAll(swept.tasks());
    tasks.addAll(disputed.tasks());
    long rest = disputed.rest();
    long open = rest > 0 ? Math.min(rest, day.nostros().offsettingItems(currency)) : 0;
    if (open > 0) {
      tasks.add(
          new Task(
                  Tone.BAD,
                  "Open items hold " + Money.named(open, currency) + " of pay-outs",
                  "An open debit lowers the cash at once, but an open credit counts only once it is resolved. If the credit returns the debit, match the two. Resolve the items before the network pays in.")
              .see("Treasury", TreasuryPages.NAME));
    }
    if (rest > open) {
      tasks.add(networkPayIn(currency, rest - open));
    }
    return tasks;
  }

  private Task networkPayIn(String currency, long missing) {
    Task task =
        new Task(
            Tone.BAD,
            "The bank lacks " + Money.named(missing, currency) + " for pay-outs",
            "Creditors share what is there, and get the rest once the network has paid this in.");
    if (day.networkClears(currency)) {
      actions.addPayIn(
          task, new CardPayments.Payment(MemberName.NETWORK, currency, missing, "cash"));
    }
    return task;
  }
}

package io.tallystick.cards.console;

import io.tallystick.cards.bank.PayOutPlan;
import io.tallystick.cards.file.MemberName;
import io.tallystick.cards.ledger.Accounts;
import io.tallystick.cards.payment.CardPayments;
import io.tallystick.cards.payment.CollateralReturns;
import io.tallystick.cards.payment.PayOutGate;
import io.tallystick.cards.table.Member;
import io.tallystick.cards.window.Funds;
import io.tallystick.cards.window.Suspensions;
import io.tallystick.client.Balances;
import io.tallystick.nostro.load.BankFolder;
import io.tallystick.nostro.money.Debts;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.PayInTasks;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import io.tallystick.program.console.action.Action;
import io.tallystick.program.console.action.Field;
import io.tallystick.program.ledger.Ledger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;

/** The tasks of members in default or leaving, and of pay-outs that wait. */
record MemberTasks(ClearingDay day, ClearingActions actions) {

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
    return Suspensions.at(day.ledger(), members.stream().map(Member::code).toList(), Ledger.NOW)
        .stream()
        .sorted()
        .map(
            code ->
                new Task(
                        Tone.WARN,
                        code + " is suspended",
                        "It gets no new authorisations and no pay-outs.")
                    .see(code, Address.of(Links.MEMBERS, code))
                    .step(
                        "Once its default has ended",
                        suspension(
                            "Reinstate",
                            code,
                            "no longer in default",
                            "gets authorisations and pay-outs again.")))
        .toList();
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
    return suspension(
            "Suspend",
            member,
            "in default",
            "gets no new authorisations and no pay-outs. Approved sales and disputes go on.")
        .drastic();
  }

  private static Action suspension(String verb, String member, String reason, String effect) {
    return new Action(
            verb + " the member",
            member + ' ' + effect,
            List.of("cards", "member", verb.toLowerCase(Locale.ROOT), member))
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
    String reference = "debt-" + balance(owes).creditsPosted();
    if (drawn > 0) {
      Action draw =
          new Action(
              "Draw collateral",
              "Repays the debt of " + member + " from its collateral.",
              List.of("cards", "member", "draw", member));
      task.or("If it does not pay", withAmount(draw, drawn, currency, reference).concerns(owes));
    } else if (day.networkClears(currency)) {
      Action writeOff =
          new Action(
              "Write off the debt",
              "The network bears the debt of " + member + " for good.",
              List.of("cards", "member", "write-off", member));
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
      Balances held = balance(Accounts.collateral(code, currency));
      if (held.available() > 0) {
        CollateralReturns returns = new CollateralReturns(day.ledger());
        CollateralReturns.Needs use = returns.needs(code, currency, day.clock().now());
        Task task =
            new Task(
                    Tone.INFO,
                    code + " has collateral of " + Cell.money(held.net(), currency).phrase(),
                    "%s is free: %s."
                        .formatted(Cell.money(use.free(), currency).phrase(), use.text(currency)))
                .see(code, Address.of(Links.MEMBERS, code));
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
    boolean hasNostro =
        day.tables().nostros().stream()
            .anyMatch(one -> one.currency().equals(currency) && one.use() == Nostro.Use.COLLATERAL);
    Path folder =
        hasNostro
            ? BankFolder.orders(day.out().resolveSibling("bank"))
            : day.out().resolveSibling("payments");
    Action action =
        new Action(
            "Return collateral",
            "Pays collateral out to "
                + member
                + ". The approver sees the sales that can still be charged back.",
            List.of("cards", "member", "pay-out", member));
    CollateralReturns returns = new CollateralReturns(day.ledger());
    return withAmount(action, free, currency, returns.unusedReference(member, currency))
        .then(List.of("--collateral", "--out", folder.toString()))
        .concerns(Accounts.collateral(member, currency))
        .drastic();
  }

  private static Action withAmount(Action action, long amount, String currency, String reference) {
    return PayInTasks.withAmount(action, Cell.money(amount, currency), reference).previewed();
  }

  private Balances balance(String account) {
    return day.ledger().balances(List.of(account), Ledger.NOW).get(account);
  }

  private static Task approved(CardPayments.Payment payment) {
    return new Task(
            Tone.INFO,
            "%s of collateral is to be returned to %s"
                .formatted(
                    Cell.money(payment.amount(), payment.currency()).phrase(), payment.member()),
            "It is paid once nothing needs it, the member may be paid, and any order is approved.")
        .see(payment.member(), Address.of(Links.MEMBERS, payment.member()));
  }

  private static Task withheld(PayOutPlan.Line line) {
    String member = line.account().member();
    return new Task(
            Tone.INFO,
            Cell.money(line.rest(), line.account().currency()).phrase()
                + " is withheld from "
                + member,
            line.reason() + ". What is left then is paid out automatically.")
        .see(member, Address.of(Links.MEMBERS, member));
  }

  /**
   * Drawn collateral is the scheme's own cash on another account, so the network owes only the
   * rest.
   */
  private List<Task> cashMissing(PayOutPlan.Plan plan) {
    String currency = plan.currency();
    long drawn = day.nostros().drawsToTransfer(currency);
    List<Task> tasks = new ArrayList<>();
    if (drawn > 0) {
      tasks.add(
          new Task(
              Tone.BAD,
              "Transfer " + Cell.money(drawn, currency).phrase() + " of drawn collateral",
              "Pay-outs wait for it. Have the bank transfer it from the collateral account to the settlement account, and match both entries with the draw."));
    }
    if (plan.missing() > drawn) {
      tasks.add(networkPayIn(currency, plan.missing() - drawn));
    }
    return tasks;
  }

  private Task networkPayIn(String currency, long missing) {
    Task task =
        new Task(
            Tone.BAD,
            "The bank lacks " + Cell.money(missing, currency).phrase() + " for pay-outs",
            "Creditors share what is there, and get the rest once the network has paid this in.");
    if (day.networkClears(currency)) {
      actions.addPayIn(
          task,
          new CardPayments.Payment(MemberName.NETWORK, currency, missing, "cash"),
          actions.takeWaiting(MemberName.NETWORK, currency, missing));
    }
    return task;
  }
}

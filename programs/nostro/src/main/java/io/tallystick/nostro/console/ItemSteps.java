package io.tallystick.nostro.console;

import io.tallystick.nostro.item.ItemDecisions;
import io.tallystick.nostro.match.DayPart;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.money.MemberMoney.Typed;
import io.tallystick.nostro.register.ManualPayIn;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.action.Action;
import io.tallystick.program.console.action.Field;
import io.tallystick.program.console.action.Precedent;
import io.tallystick.program.console.action.Term;
import io.tallystick.program.ledger.Codes;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The decisions that can end an open item. Only those that its commands accept are offered. */
final class ItemSteps {
  private static final int STATEMENTS_MAX = 12;
  private static final String NETWORK = "NETWORK";
  private static final Field CORRECTED =
      Field.flag("--corrected", "The member's account was corrected manually", false);

  private final NostroAccounts accounts;
  private final Nostro nostro;
  private final OpenItem item;

  ItemSteps(NostroAccounts accounts, Nostro nostro, OpenItem item) {
    this.accounts = accounts;
    this.nostro = nostro;
    this.item = item;
  }

  Task addTo(Task task) {
    return switch (item.kind()) {
      case UNIDENTIFIED -> unidentified(task);
      case HELD_LINE ->
          task.step("If it is booked already", match(""))
              .or("If it is a payment of its own", accept())
              .or("If it belongs to another member", assign(""))
              .or("If the member was credited manually", dismiss().then(List.of("--corrected")));
      case HELD_NOTICE ->
          task.step("If it repeats another report", dismiss())
              .or("If it is a payment of its own", accept());
      case UNCONFIRMED ->
          task.step("If the statement has it under another reference", match(""))
              .or("If the bank did not book it", dismiss().asks(CORRECTED));
      case GAP -> gap(task);
      case CONFLICT ->
          task.step("Once the bank has said which statements are right", acceptDay())
              .or("If the day is booked correctly", dismiss());
      case INCOMPLETE -> task.step("If the bank cannot send the whole statement", dismiss());
      case DIFFERENCE -> task.step("Once its cause is known", assign());
      case OVERDUE_PAY_IN -> task.step("If it never arrived, or was credited twice", cancelPayIn());
      // The program offers its own steps.
      case UNAPPLIED -> task;
      // Only an import ends it.
      case OVERDUE -> task;
      case ORDER ->
          accounts
              .order(item.name())
              .map(order -> new OrderSteps(accounts).inDoubt(task, order))
              .orElse(task);
    };
  }

  private Task gap(Task task) {
    task.step("Import what is missing. If the bank cannot send it", assign());
    return item.amount() == 0
        ? task.or("If the bank confirms that nothing is missing", dismiss())
        : task;
  }

  private Task unidentified(Task task) {
    for (Typed draw : accounts.draws(nostro)) {
      if (draw.amount() == item.amount()) {
        task.step(
            "If it is the collateral drawn from " + draw.member() + " as " + draw.reference(),
            match(draw.member() + '/' + draw.reference()));
      }
    }
    List<ManualPayIn> payIns =
        item.amount() > 0 ? accounts.manualPayIns(nostro, item.amount()) : List.of();
    if (!payIns.isEmpty()) {
      return possibleDuplicate(task, payIns);
    }
    String when =
        !item.member().isEmpty()
            ? "If it belongs to " + item.member()
            : item.amount() < 0 ? "If it is a bank charge" : "Once its owner is known";
    Optional<String> ownBank = accounts.terms().ownBank().filter(any -> item.member().isEmpty());
    if (ownBank.isPresent()) {
      task.or("If it is our own transfer, such as a sweep", assignToOwn(ownBank.get()))
          .or(when, assign());
    } else {
      task.step(when, assign());
    }
    task.or("If it is booked already", match(""));
    return item.amount() > 0 ? task.or("If no member owns it", giveBack()) : task;
  }

  /** Assigning a possible duplicate would credit the member twice, so it is not the usual step. */
  private Task possibleDuplicate(Task task, List<ManualPayIn> payIns) {
    for (ManualPayIn payIn : payIns) {
      task.step(
          "If it is the manual pay-in " + payIn.reference() + " of " + payIn.member(),
          match(payIn.name()));
    }
    payIns.stream()
        .map(ManualPayIn::member)
        .distinct()
        .forEach(member -> task.or("If it is a further payment of " + member, further(member)));
    return task.or("If it belongs to another member", assign(""))
        .or("If no member owns it", giveBack().then(List.of("--further")));
  }

  private Action assignToOwn(String bank) {
    String effect = "Books " + subject() + " as our own money. It settles no trade.";
    return decision("Assign to our bank", effect, "assign").then(List.of(bank));
  }

  private Action further(String member) {
    String effect = "Books " + subject() + " to " + member + ", in addition to its manual pay-in.";
    return decision("Credit a further payment", effect, "assign")
        .then(List.of(member, "--further"));
  }

  private String subject() {
    if (item.amount() == 0) {
      return "a missing credit (" + item.name() + ")";
    }
    String amount = accounts.money(Math.abs(item.amount()), nostro.currency()).phrase();
    return "the %s of %s (%s)"
        .formatted(item.amount() < 0 ? "debit" : "credit", amount, item.name());
  }

  private Action decision(String button, String effect, String verb) {
    return new Action(button, effect, accounts.command("item", verb, item.name()))
        .concerns(item.name())
        // A credit is announced before it is requested.
        .books(Term.routine(Codes.BANK_REFERENCE))
        .previewed();
  }

  private Action assign() {
    return assign(item.member());
  }

  private Action assign(String suggested) {
    List<String> owners =
        Stream.concat(
                accounts.members(nostro.currency()).stream(),
                nostro.sweepAccount().isEmpty()
                    ? Stream.of(NETWORK)
                    : Stream.of(NETWORK, ItemDecisions.SWEEP))
            .distinct()
            .toList();
    boolean isCharge = item.kind() == ItemKind.UNIDENTIFIED && item.amount() < 0;
    String likely = owners.contains(suggested) ? suggested : isCharge ? NETWORK : "";
    String debt = item.amount() < 0 ? accounts.terms().afterDebit() : "";
    Action assign =
        decision(
                "Assign",
                "Books " + subject() + " to a member, or to the network." + debt,
                "assign")
            .asks(Field.choice("member", "Member", likely, owners));
    // The rest of a split item is a new item, from which the same part could be taken again.
    if (item.what().contains("rest of ")) {
      String warning = "A part of this payment has been assigned already: this is its rest.";
      assign.mayRepeat(List.of(new Precedent(warning, Map.of())));
    }
    String currency = nostro.currency();
    if (item.amount() == 0) {
      return assign.asks(
          Field.amount("The credit, in " + currency, 0, accounts.scale(currency)).as("--amount"));
    }
    Field part = Field.amount("Only this part, in " + currency, 0, accounts.scale(currency));
    return item.kind() == ItemKind.DIFFERENCE
        ? assign
        : assign.asks(part.as("--amount").optional());
  }

  private Action match(String suggestion) {
    String effect =
        "States that %s is the same money as other items, a manual pay-in, a draw or an order.";
    return decision("Match", effect.formatted(subject()), "match")
        .asks(Field.list("others", "Their names or references, separated by commas", suggestion));
  }

  private Action accept() {
    return decision("Accept", "Books " + subject() + " as a payment of its own.", "accept");
  }

  private Action acceptDay() {
    List<DayPart> parts = accounts.statements(nostro, item.day());
    String stored =
        parts.size() > STATEMENTS_MAX
            ? " The command bank statement list shows them."
            : parts.stream().map(this::describe).collect(Collectors.joining());
    String effect = "States which statements make up %s, and books or reverses the difference.";
    return decision("Accept", effect.formatted(item.day()) + stored, "accept")
        .asks(
            Field.list(
                    "statements",
                    "All that count, such as S7, S9; blank if the newcomer is right",
                    "")
                .optional());
  }

  private String describe(DayPart part) {
    return " %s has credits of %s, and closes at %s."
        .formatted(
            part.statement().describe(),
            accounts.money(part.credits(), nostro.currency()).phrase(),
            accounts.money(part.closing(), nostro.currency()).phrase());
  }

  private Action dismiss() {
    String effect =
        switch (item.kind()) {
          case GAP -> "Confirms that no payment is missing (" + item.name() + ").";
          case CONFLICT -> "Leaves " + item.day() + " as it is booked.";
          case INCOMPLETE -> "Discards the statement (" + item.name() + ").";
          case HELD_LINE -> "Closes " + subject() + ", and leaves the member's account as it is.";
          default -> "Discards " + subject() + ", and reverses whatever it has booked.";
        };
    return decision("Dismiss", effect, "dismiss").drastic();
  }

  private Action cancelPayIn() {
    String debt =
        accounts.terms().ownBank().isPresent()
            ? ""
            : " What the member has spent of it becomes a debt.";
    String effect = "Cancels " + subject() + '.' + debt;
    return decision("Cancel the pay-in", effect, "reopen").drastic();
  }

  private Action giveBack() {
    String bic = item.party().bank();
    Field account = Field.text("account", "Payer's account", "").as("--payer-account");
    Field bank = Field.text("bic", "BIC of the payer's bank", "").as("--payer-bic");
    Field name = Field.text("name", "Payer's name", "").as("--payer-name");
    boolean isNamed = !item.party().name().isEmpty() || !item.party().bic().isEmpty();
    String effect =
        "Orders the settlement bank to pay %s back. Blank fields are taken from the statement.";
    return decision("Return to payer", effect.formatted(subject()), "return")
        .asks(item.party().account().isEmpty() ? account : account.optional())
        .asks(bic.isEmpty() ? bank : bank.optional())
        .asks(isNamed ? name.optional() : name)
        .asks(Field.text("street", "Street and number", "").as("--payer-street").optional())
        .asks(Field.text("post_code", "Post code", "").as("--payer-post-code").optional())
        .asks(Field.text("town", "Town", "").as("--payer-town").optional())
        .asks(Field.text("country", "Country, such as GB", "").as("--payer-country").optional())
        .then(accounts.folderOption())
        .drastic();
  }
}

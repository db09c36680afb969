package io.tallystick.rehearsal;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.rehearsal.BankEntry.Cause;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the tasks and presses any of their buttons, but asserts no outside fact that is untrue. For
 * such facts the clerk can ask the bank and the members.
 */
final class Clerk {
  private static final Pattern SHORT_MEMBER = Pattern.compile("^(\\w+) is short by ");

  private static final Pattern NETWORKS_DUE =
      Pattern.compile("^The network has to pay in ([0-9,.]+) (\\w+)");

  private final World world;
  private final Dice dice;
  private final Office office;
  private final SettlementBank bank;
  private final Payers payers;
  private final Auditor auditor;

  Clerk(World world, Office office, SettlementBank bank, Payers payers, Auditor auditor) {
    this.world = world;
    this.dice = world.newDice("clerk");
    this.office = office;
    this.bank = bank;
    this.payers = payers;
    this.auditor = auditor;
  }

  /**
   * The pages with a program's tasks: the first, and those to which a task without buttons leads.
   */
  List<Office.Page> pages(Program program) {
    Office.Page now = office.page(program, "now");
    Set<String> links = new TreeSet<>();
    for (JsonNode task : now.tasks()) {
      if (task.findValues("action").isEmpty()) {
        links.add(task.path("see").path("link").asText());
      }
    }
    links.removeIf(link -> !link.startsWith("treasury"));
    return Stream.concat(Stream.of(now), links.stream().map(link -> office.page(program, link)))
        .toList();
  }

  /** Takes one step of each of some tasks. Returns whether there was any to take. */
  boolean work(Program program) {
    List<Office.Page> pages = pages(program);
    pages.get(0).tasks().findValuesAsText("what").stream()
        .flatMap(what -> NETWORKS_DUE.matcher(what).results())
        .forEach(
            due ->
                payers.remind(
                    Scheme.NETWORK,
                    due.group(2),
                    Scheme.minorUnits(due.group(1).replace(",", ""))));
    List<Dialog> dialogs =
        pages.stream()
            .flatMap(page -> page.steps().stream())
            .map(Dialog::new)
            .collect(Collectors.toCollection(ArrayList::new));
    dice.shuffle(dialogs);
    Set<String> handled = new HashSet<>();
    for (Dialog dialog : dialogs) {
      if (!handled.contains(dialog.task()) && !dice.fault(35)) {
        Optional<List<String>> words = fill(dialog).flatMap(Dialog::words);
        if (words.isPresent()) {
          handled.add(dialog.task());
          world.log("task: %s", dialog.task());
          request(words.get());
        }
      }
    }
    return !handled.isEmpty();
  }

  /** Runs a command, and mostly asks again if it was declined before. */
  Office.Result request(List<String> words) {
    Office.Result result = office.run(words);
    // Only payable money is asked for, so an equal pay-out or return is another payment.
    if (result.output().contains("repeat the command with --further")) {
      return request(Stream.concat(words.stream(), Stream.of("--further")).toList());
    }
    if (result.output().contains("--again") && !dice.fault(30)) {
      return office.run(Stream.concat(words.stream(), Stream.of("--again")).toList());
    }
    return result;
  }

  Office.Result request(String format, Object... arguments) {
    return request(List.of(format.formatted(arguments).split(" ")));
  }

  /** The dialog with true values; empty if its step is untrue, or not wanted now. */
  private Optional<Dialog> fill(Dialog dialog) {
    String verb = dialog.verb();
    if (verb.startsWith("item ")) {
      return dialog.entryName().flatMap(bank::entry).flatMap(entry -> item(dialog, entry));
    }
    return switch (verb) {
      case "member pay-in" -> payIn(dialog);
      case "order reject" -> when(isRejected(dialog.argument(0)), dialog);
      case "order confirm", "order release" -> Optional.empty();
      case "order withdraw" -> when(withdraws(dialog), dialog);
      // It asserts that the issuer has corrected its holds without the messages.
      case "owed-message drop" -> Optional.empty();
      case "window carry" -> when(dice.fault(25), dialog);
      case "window cover", "window draw" -> when(givesUpOn(dialog, shortMember(dialog)), dialog);
      case "default write-off" -> writeOff(dialog);
      case "default suspend", "default share-loss", "member write-off" ->
          when(givesUpOn(dialog, dialog.argument(0)), complete(dialog));
      case "member draw" -> when(givesUpOn(dialog, dialog.argument(0)), dialog);
      case "member suspend" -> when(dice.fault(20), complete(dialog));
      case "default reinstate" -> when(mayReinstate(dialog.argument(0)), complete(dialog));
      case "default cover" -> cover(dialog);
      default -> Optional.of(complete(dialog));
    };
  }

  /** An approved order is mostly left to the server, which must judge it when it books it. */
  private boolean withdraws(Dialog dialog) {
    return !dialog.task().contains("is approved") || dice.chance(world.isCalm() ? 50 : 10);
  }

  /** The desk shares no loss while every bank is suspended. */
  private boolean mayReinstate(String member) {
    return !world.isCalm()
        || isNoLossAhead()
        || (auditor.isEveryBankSuspended() && !payers.neverPays(Program.FX, member));
  }

  /**
   * Two banks that never pay would otherwise be reinstated in turn, and share each other's loss.
   */
  private boolean isNoLossAhead() {
    return Scheme.MEMBERS.stream()
        .allMatch(
            member ->
                Program.FX.currencies.stream()
                    .allMatch(
                        currency ->
                            auditor.deskBalance(member, currency) >= 0
                                && auditor.balance("fx-owes", member, currency) == 0
                                && auditor.balance("fx-share", member, currency) == 0));
  }

  private Dialog complete(Dialog dialog) {
    return dialog.withRest("r" + world.nextSerial());
  }

  private static Optional<Dialog> when(boolean isWanted, Dialog dialog) {
    return isWanted ? Optional.of(dialog) : Optional.empty();
  }

  /** While faults go on, the clerk cannot tell a late member from one that will never pay. */
  private boolean givesUpOn(Dialog dialog, String member) {
    return payers.neverPays(dialog.program(), member) || dice.fault(35);
  }

  private static String shortMember(Dialog dialog) {
    return SHORT_MEMBER
        .matcher(dialog.task())
        .results()
        .map(found -> found.group(1))
        .findFirst()
        .orElse("");
  }

  private boolean isRejected(String payOut) {
    Optional<BankOrder> rejected =
        bank.orders()
            .filter(order -> order.payOut().equals(payOut))
            .filter(order -> order.state == BankOrder.State.REJECTED)
            .findFirst();
    rejected
        .filter(order -> order.rejectionReported.isAfter(world.now()))
        .ifPresent(order -> order.rejectionReported = world.now());
    return rejected.isPresent();
  }

  /** Reminds the member, and sometimes records a payment that has arrived before its report. */
  private Optional<Dialog> payIn(Dialog dialog) {
    String currency = dialog.argument(1);
    if (dialog.asksFor("bank")) {
      fundProvider(dialog, currency);
      return Optional.empty();
    }
    String member = dialog.argument(0);
    long missing = Scheme.minorUnits(dialog.argument(2));
    payers.remind(member, currency, missing);
    if (member.equals(shortMember(dialog))
        && dialog.program() == Program.CARDS
        && givesUpOn(dialog, member)) {
      payers.remind(Scheme.NETWORK, currency, missing + lackOfOthers(member, currency));
    }
    return bank.account(currency).entries.stream()
        .filter(entry -> entry.isPaymentOf(member) && mayRecord(entry) && dice.fault(50))
        .findFirst()
        .map(entry -> record(dialog, entry));
  }

  /** A cover pays for all members that are short, less what the network has. */
  private long lackOfOthers(String member, String currency) {
    return Scheme.MEMBERS.stream()
            .filter(other -> !other.equals(member) && payers.neverPays(Program.CARDS, other))
            .mapToLong(other -> Math.max(0, -auditor.balance("pos", other, currency)))
            .sum()
        - auditor.balance("set", Scheme.NETWORK, currency);
  }

  /** The guide warns that a report more than five days away from its pay-in is credited again. */
  private boolean mayRecord(BankEntry payment) {
    LocalDate arrived = payment.booking.valueDay();
    return !auditor.isRecorded(payment)
        && !arrived.isAfter(world.today())
        && arrived.plusDays(2).isAfter(world.today());
  }

  private Dialog record(Dialog dialog, BankEntry payment) {
    if (payment.reported.isAfter(world.now())) {
      dialog.asFurther();
    }
    payment.isTyped = true;
    payment.reportAt(world.now());
    return dialog
        .with("amount", Scheme.decimal(payment.amount()))
        .with("reference", payment.name());
  }

  /** Without a row in {@code nostros}, every pay-in is manual. */
  void recordUnlisted() {
    for (BankAccount account : bank.accounts) {
      for (BankEntry entry : account.isListed ? List.<BankEntry>of() : account.entries) {
        if (entry.cause == Cause.PAYMENT && !auditor.isRecorded(entry) && !dice.fault(30)) {
          entry.isTyped = true;
          entry.reportAt(world.now());
          request(
              "%s member pay-in %s %s %s --reference %s",
              account.program.word(),
              entry.owner,
              account.currency(),
              Scheme.decimal(entry.amount()),
              entry.name());
        }
      }
    }
  }

  /** The provider pays in what the defaulter named in the task owes. */
  private void fundProvider(Dialog dialog, String currency) {
    String defaulter = dialog.task().substring(0, dialog.task().indexOf(' '));
    if (givesUpOn(dialog, defaulter)) {
      long owed = -auditor.balance("fx-owes", defaulter, currency);
      payers.remind(
          Scheme.PROVIDER,
          currency,
          owed - Math.max(0, auditor.deskBalance(Scheme.PROVIDER, currency)));
    }
  }

  private Optional<Dialog> writeOff(Dialog dialog) {
    String defaulter = dialog.argument(0);
    if (!dialog.asksFor("--leave-balances")) {
      return when(givesUpOn(dialog, defaulter), dialog);
    }
    boolean isWanted = givesUpOn(dialog, defaulter) && dice.chance(30);
    if (isWanted) {
      auditor.allowToKeepBalances(defaulter);
    }
    return when(isWanted, dialog.with("--leave-balances", "yes"));
  }

  private Optional<Dialog> cover(Dialog dialog) {
    long funds = auditor.deskBalance(Scheme.PROVIDER, dialog.argument(1));
    long amount = Math.min(funds, Scheme.minorUnits(dialog.value("amount")));
    dialog.with("provider", Scheme.PROVIDER).with("amount", Scheme.decimal(amount)).asFurther();
    return when(amount > 0 && givesUpOn(dialog, dialog.argument(0)), dialog);
  }

  private Optional<Dialog> item(Dialog dialog, BankEntry entry) {
    boolean isRecorded = auditor.isRecorded(entry);
    boolean isFurther = dialog.hasArgument("--further");
    return switch (dialog.verb()) {
      case "item assign" ->
          when(
              EnumSet.of(Cause.PAYMENT, Cause.CHARGE, Cause.REVERSAL).contains(entry.cause)
                  && !isRecorded
                  && !(isFurther && isWaiting(entry))
                  && (dialog.asksFor("member") || dialog.hasArgument(entry.owner)),
              dialog.with("member", entry.owner));
      case "item match" -> {
        if (entry.cause == Cause.DRAW) {
          yield Optional.of(dialog.with("others", entry.owner));
        }
        boolean isOpen = dialog.value("others").isEmpty();
        yield when(
            dialog.label().contains("pay-in " + entry.name() + ' ') || (isOpen && isRecorded),
            dialog.withRest(entry.name()));
      }

      case "item return" -> when(entry.cause == Cause.STRAY, dialog.withRest("DE"));
      default -> Optional.empty();
    };
  }

  private boolean isWaiting(BankEntry payment) {
    return world.ledger.awaitingApproval().stream()
        .anyMatch(row -> row.note().startsWith("pay-in " + payment.name() + ' '));
  }
}

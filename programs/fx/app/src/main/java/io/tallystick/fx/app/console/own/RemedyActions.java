package io.tallystick.fx.app.console.own;

import io.tallystick.fx.app.console.DeskActions;
import io.tallystick.fx.bilateral.rules.Funds;
import io.tallystick.fx.bilateral.tasks.BilateralTask;
import io.tallystick.fx.trades.book.SettlementSystem;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.PageClock;
import io.tallystick.program.console.action.Action;
import io.tallystick.program.console.action.Field;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the remedies of a bank's own desk into buttons. */
final class RemedyActions {
  private RemedyActions() {}

  /** The command works out the transfers, so the dialog shows them before the tab signs. */
  static Action of(BilateralTask task, BilateralTask.Remedy remedy, PageClock clock) {
    List<String> words = remedy.words();
    String command = words.get(1) + ' ' + words.get(2);
    Action action =
        words.get(1).equals("trade")
            ? ofTrade(task, words)
            : ofMoney(task, words, " " + OwnTasks.sentence(clock.localised(task.text())));
    if (List.of("trade cancel", "fixing void", "fixing release").contains(command)
        || command.endsWith("write-off")) {
      action.drastic();
    }
    return action.concerns(words.get(words.get(1).equals("bank") ? 4 : 3)).previewed();
  }

  /** The steps that each of several tasks offers, and whose commands take many subjects. */
  static List<Action> ofAll(List<BilateralTask> tasks) {
    return Stream.of(
            ofAll(
                tasks,
                "receipt",
                "confirm",
                "Confirm all",
                "Settles what is proposed for the entries %s, which may release our payments."),
            ofAll(
                tasks,
                "receipt",
                "dismiss",
                "Book all as our own",
                "States that the entries %s settle no trade."),
            ofAll(
                tasks,
                "refusal",
                "dismiss",
                "Dismiss all",
                "Ends the tasks of the refused messages %s."),
            ofAll(
                    tasks,
                    "fixing",
                    "release",
                    "Release all",
                    "Lets us pay %s first. If a counterparty then fails to pay, that money is lost.")
                .map(Action::drastic),
            ofAll(
                    tasks,
                    "fixing",
                    "write-off",
                    "Write off all",
                    "Gives up the open amounts %s. This is final.")
                .map(Action::drastic),
            ofAll(
                    tasks,
                    "receipt",
                    "write-off",
                    "Write off all entries",
                    "Books the entries %s as our gain or loss. This is final.")
                .map(Action::drastic))
        .flatMap(Optional::stream)
        .toList();
  }

  private static Optional<Action> ofAll(
      List<BilateralTask> tasks, String noun, String verb, String button, String effect) {
    List<String> command = List.of("fx", noun, verb);
    List<List<String>> offered =
        tasks.stream()
            .flatMap(
                task ->
                    task.remedies().stream()
                        .map(BilateralTask.Remedy::words)
                        .filter(words -> words.subList(0, 3).equals(command))
                        .limit(1))
            .toList();
    if (tasks.size() < 2 || offered.size() < tasks.size()) {
      return Optional.empty();
    }
    List<List<String>> subjects =
        offered.stream().map(words -> words.subList(3, words.size())).distinct().toList();
    String names =
        subjects.stream().map(words -> String.join(" ", words)).collect(Collectors.joining(", "));
    Action action = new Action(button, effect.formatted(names), command);
    subjects.forEach(words -> action.then(words).concerns(words.get(0)));
    return Optional.of(action.previewed());
  }

  private static Action ofTrade(BilateralTask task, List<String> words) {
    String trade = words.get(3);
    String bank = task.counterparty();
    return switch (words.get(2)) {
      case "affirm" ->
          new Action(
              "Affirm " + trade,
              "States that %s agrees with our latest version of %s. That version then settles, or the trade ends if we have cancelled it."
                  .formatted(bank, trade),
              words);
      case "accept" ->
          new Action(
              "Accept the terms of " + trade,
              "Settles by our own terms, also on other trades with the same difference. "
                  + OwnTasks.sentence(task.text()),
              words);
      case "route" ->
          words.get(4).equals("gross")
              ? new Action(
                  "Settle %s gross".formatted(trade),
                  "Takes %s out of its nets, which then need a new agreement. %s gets our amended MT300."
                      .formatted(trade, bank),
                  words)
              : new Action(
                  "Route " + trade,
                  "Has %s settle %s. No message is sent, so tell %s yourself."
                      .formatted(
                          trade, SettlementSystem.parse("system", words.get(4)).text(), bank),
                  words);
      case "amend" ->
          new Action(
              "Amend " + trade,
              "Replaces %s by a trade with the terms of %s. %s gets our amendment."
                  .formatted(trade, words.get(5), bank),
              words);
      case "cancel" ->
          trade.startsWith(bank + '/')
              ? new Action(
                  "Drop " + trade,
                  "Drops the confirmation %s. No message is sent, so tell %s yourself."
                      .formatted(trade, bank),
                  words)
              : new Action(
                  "Cancel " + trade,
                  "Cancels our side of the trade %s. %s gets our cancellation."
                      .formatted(trade, bank),
                  words);
      default -> throw new IllegalArgumentException("no button for " + words);
    };
  }

  private static Action ofMoney(BilateralTask task, List<String> words, String cause) {
    String subject = words.get(3);
    String bank = task.counterparty();
    return switch (words.get(1) + ' ' + words.get(2)) {
      case "refusal dismiss" ->
          new Action(
              "Dismiss " + subject,
              "Ends this task and its hold. No trade changes." + cause,
              words);
      case "fixing agree" ->
          new Action(
              "Agree " + subject,
              "States that %s has agreed our amounts, so that they can be paid.".formatted(bank)
                  + cause,
              words);
      case "fixing void" ->
          new Action(
              "Void " + subject,
              "Voids %s, and cancels our advices. The trades are netted again, and the new net needs a new agreement."
                  .formatted(String.join(", ", words.subList(3, words.size()))),
              words);
      case "fixing release" ->
          new Action(
              "Release "
                  + (words.size() == 4 ? subject : Cell.counted(words.size() - 3, "payable")),
              "Lets us pay before %s has paid. If it then fails to pay, that money is lost."
                      .formatted(bank)
                  + cause,
              words);
      case "fixing set-off" ->
          new Action(
              "Set off " + subject,
              "States that %s keeps the money of %s as our payment for %s."
                      .formatted(bank, words.get(4), subject)
                  + cause,
              words);
      case "bank order" ->
          new Action(
              "Recall " + words.get(4),
              "Asks the nostro bank to cancel or return the order." + cause,
              words);
      case "payment request" -> requestRun(words);
      case "payment resume" ->
          new Action(
              "Resume payments to " + bank,
              "Lifts the stop. The approved orders to %s then leave.".formatted(bank),
              words);
      case "fixing pay" ->
          new Action(
              "Pay %s of %s".formatted(words.get(4), subject),
              "Requests the payment order to %s again.".formatted(bank) + cause,
              words);
      case "fixing write-off" ->
          new Action(
              "Write off %s of %s".formatted(words.get(4), subject),
              (List.of(DeskError.RECEIPT_OVERDUE.code(), DeskError.CLAIM_OPEN.code())
                              .contains(task.code())
                          ? "Gives up the open %s that %s owes us, and books it as a loss."
                          : "Ends the open %s that we owe %s without paying it.")
                      .formatted(words.get(4), bank)
                  + " This is final.",
              words);
      default -> ofReceipt(words, cause);
    };
  }

  static Action recordFunding(Funds funds) {
    String currency = funds.cash().currency();
    return new Action(
            "Record funding of " + funds.nostro(),
            "Counts our own transfer as cash from its value date, before the bank reports it.",
            DeskActions.fx("funding", "record", currency))
        .asks(Field.amount("Amount in " + currency, 0, funds.cash().scale()))
        .asks(Field.text("date", "Value date", funds.firstDate().toString()))
        .asks(Field.reference(""))
        .asks(Field.flag("--further", "It is a further transfer of a recent amount", false))
        .previewed();
  }

  static Action requestRun(List<String> words) {
    return new Action(
        "Request the %s run".formatted(words.get(3)),
        "Requests one approval for the %s payables of %s.".formatted(words.get(3), words.get(4)),
        words);
  }

  private static Action ofReceipt(List<String> words, String cause) {
    return switch (words.get(1) + ' ' + words.get(2)) {
      case "receipt apply" ->
          new Action(
              "Apply to " + words.get(4),
              "Settles %s with this entry, as far as it goes. Any rest stays open."
                      .formatted(words.get(4))
                  + cause,
              words);
      case "receipt confirm" ->
          new Action(
              "Confirm",
              "Settles what is proposed, which may release our payments." + cause,
              words);
      case "receipt dismiss" ->
          new Action("Book as our own", "States that this entry settles no trade." + cause, words);
      case "receipt repay" ->
          new Action(
              "Repay",
              "Makes this entry a payable or receivable, by which the money is paid back." + cause,
              words);
      case "receipt write-off" ->
          new Action(
              "Write off", "Books this entry as our gain or loss. This is final." + cause, words);
      default -> throw new IllegalArgumentException("no button for " + words);
    };
  }
}

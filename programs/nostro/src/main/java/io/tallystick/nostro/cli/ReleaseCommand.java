package io.tallystick.nostro.cli;

import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.orderbook.ForgottenDecisions;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.program.cli.ProgramJson;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.forgotten.ForgottenPayOuts;
import io.tallystick.program.forgotten.OperatorDecisions.Ending;
import io.tallystick.program.forgotten.Undecided;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code bank order release}. */
@Command(
    description = {
      "Let pay-outs be made that wait after a recovery, once the bank has confirmed that it has not"
          + " paid them and will not. bank reconcile lists them.",
      "A second person approves it."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} --all"})
final class ReleaseCommand extends BankCommand {
  @Parameters(
      paramLabel = "ORDER",
      arity = "0..*",
      description = "Its pay-out as bank reconcile shows it, its name, or its reference.")
  List<String> orders = List.of();

  @Option(
      names = "--all",
      description = "All that wait only because they were due before the confirmation.")
  boolean all;

  @Mixin final RequestOptions waiting = new RequestOptions();

  private record Answer(String outcome, List<String> payOuts) {}

  @Override
  protected int run(Ledger ledger) {
    require(all == orders.isEmpty(), "name the pay-outs to release, or use --all");
    MemberMoney money = program.money(ledger);
    ForgottenPayOuts payOuts = OrderBook.of(money).forgotten().payOuts();
    payOuts.update();
    Map<Boolean, List<Undecided>> isDue =
        payOuts.undecided().stream()
            .collect(Collectors.partitioningBy(one -> one.reason() == Undecided.Reason.DUE));
    List<Undecided> chosen = all ? isDue.get(true) : named(payOuts);
    PaymentOutcome outcome = new ForgottenDecisions(money, program.tables(ledger)).release(chosen);
    report(chosen.stream().map(one -> one.terms().key()).toList(), outcome);
    if (all && !isDue.get(false).isEmpty()) {
      ledger.warn(
          "--all leaves the pay-outs that wait for another reason (%d): bank reconcile lists them. Release each by its name"
              .formatted(isDue.get(false).size()));
    }
    return waiting.exitCode(outcome.isWaiting());
  }

  private List<Undecided> named(ForgottenPayOuts payOuts) {
    List<Undecided> named = new ArrayList<>();
    for (String order : orders) {
      Optional<Undecided> found = payOuts.decisions().called(order);
      if (found.isEmpty() && payOuts.decisions().ended(order, Ending.RELEASED).isEmpty()) {
        throw ProgramError.ORDER_NOT_FOUND.error(
            "no undecided pay-out is named " + order + ": bank reconcile lists them");
      }
      found.ifPresent(named::add);
    }
    return named;
  }

  private void report(List<String> keys, PaymentOutcome outcome) {
    printJson(new Answer(ProgramJson.code(outcome), keys));
    if (outcome.isWaiting()) {
      print(WAITS);
    } else if (keys.isEmpty()) {
      print(
          all
              ? "Nothing is left to release with --all. A pay-out that awaits its approval is listed only once it is approved."
              : "Nothing is left to release.");
    } else {
      keys.forEach(key -> print(key + " is released"));
      print("serve makes the automatic and approved ones; repeat pay-out for the others.");
    }
  }
}

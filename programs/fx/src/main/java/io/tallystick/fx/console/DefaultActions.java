package io.tallystick.fx.console;

import static io.tallystick.fx.console.DeskActions.fx;

import io.tallystick.fx.defaults.DefaultStatus.Debt;
import io.tallystick.fx.defaults.DefaultStatus.Defaulter;
import io.tallystick.fx.defaults.Offer;
import io.tallystick.fx.defaults.book.Order;
import io.tallystick.fx.ledger.Accounts;
import io.tallystick.fx.ledger.Code;
import io.tallystick.fx.load.Member;
import io.tallystick.fx.report.NextSteps.Step;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.EarlierCredits;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.action.Action;
import io.tallystick.program.console.action.Field;
import io.tallystick.program.console.action.Term;
import io.tallystick.program.ledger.Codes;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** The buttons of the next steps after a bank's default. */
record DefaultActions(DeskDay day, DeskActions actions, Defaulter defaulter) {
  Task add(Task task, Step step) {
    String label = step.label();
    return switch (step.kind()) {
      case APPROVE -> task.command(label, step.words());
      case CARRY_OUT -> task.step(label, carryOut());
      case SUSPEND -> task.or(label, suspend());
      case REINSTATE -> task.step(label, reinstate());
      case COVER -> {
        Offer offer = step.debt().flatMap(Debt::cover).orElseThrow();
        task.step(label, cover(offer));
        // The suggested provider may be one whose balance is merely set off.
        actions.addProviderPayIn(task, providers(), offer.currency());
        yield task;
      }
      case SHARE_LOSS -> task.or(label, shareLoss(step.debt().orElseThrow()));
      case WRITE_OFF -> task.or(label, writeOff(step.debt().orElseThrow()));
      case FUND_PROVIDER -> {
        actions.addProviderPayIn(task, providers(), step.debt().orElseThrow().currency());
        yield task;
      }
    };
  }

  private String bank() {
    return defaulter.bank();
  }

  private List<String> providers() {
    return day.banks().stream()
        .map(Member::id)
        .filter(bank -> day.defaulter(bank).isEmpty())
        .sorted()
        .toList();
  }

  private Action carryOut() {
    return actions.atDesk(
        new Action(
                "Carry it out",
                "Carries out the approved orders, and runs one settlement of the open value dates.",
                fx("value-date", "settle"))
            .previewed());
  }

  private Action suspend() {
    return order(
            new Action(
                "Suspend " + bank(),
                "No trade of "
                    + bank()
                    + " settles any more, and its short positions become debts.",
                fx("default", "suspend", bank())),
            "suspend " + bank())
        .drastic();
  }

  private Action reinstate() {
    return order(
        new Action(
            "Reinstate " + bank(),
            "Ends the suspension of " + bank() + ". Its trades settle again, and it can be paid.",
            fx("default", "reinstate", bank())),
        "reinstate " + bank());
  }

  private Action shareLoss(Debt debt) {
    Cell loss = day.money(debt.unshared(), debt.currency());
    return order(
            new Action(
                "Share the loss in " + debt.currency(),
                "The counterparties of "
                    + bank()
                    + " bear up to "
                    + loss.phrase()
                    + ", in proportion to their trades with it: "
                    + new OrderEffects(day).shares(bank(), debt.currency(), debt.unshared())
                    + " Whatever it pays in later returns to them."
                    + (defaulter.unsold().atDesk().isEmpty()
                        ? ""
                        : " A cover could still sell its "
                            + phrase(defaulter.unsold().atDesk())
                            + '.'),
                fx("default", "share-loss", bank(), debt.currency())),
            "share-loss " + bank() + ' ' + debt.currency() + ' ' + loss.number().toPlainString())
        .books(Term.marker(Code.SHARES_SHOWN, "shares in " + debt.currency() + ": ", ""))
        .drastic();
  }

  private Action writeOff(Debt debt) {
    String currency = debt.currency();
    Cell loss = day.money(debt.unrecovered(), currency);
    Action action =
        new Action(
            "Write off " + currency,
            "Ends the claims of %s against %s, for good: %s"
                .formatted(loss.phrase(), bank(), new OrderEffects(day).losses(bank(), currency)),
            fx("default", "write-off", bank(), currency));
    SortedMap<String, BigDecimal> unsold = defaulter.unsold().all();
    if (!unsold.isEmpty()) {
      action =
          action.asks(
              Field.flag(
                  "--leave-balances",
                  "Let " + bank() + " keep its unsold " + phrase(unsold),
                  false));
    }
    Order order =
        new Order.WriteOff(bank(), currency, loss.number(), unsold, new Order.Serial(0, ""));
    return order(action, order.note().substring(0, order.note().indexOf(" as order "))).drastic();
  }

  /** Long balances in whole units, as a phrase. */
  private static String phrase(Map<String, BigDecimal> balances) {
    return balances.entrySet().stream()
        .map(
            one ->
                Cell.money(
                    one.getValue().unscaledValue().longValueExact(),
                    one.getKey(),
                    one.getValue().scale()))
        .map(Cell::phrase)
        .collect(Collectors.joining(" and "));
  }

  /**
   * @param note of the order, before its number
   */
  private Action order(Action action, String note) {
    return actions
        .atDesk(action)
        .concerns(bank())
        .books(
            Term.marker(Code.DEFAULT_ORDER, note + " as order ", ""),
            Term.approval(Code.DEFAULT_APPROVAL, Accounts.TURNED),
            Term.routine(Code.DEFAULT_APPROVAL),
            Term.routine(Codes.EVIDENCE));
  }

  private Action cover(Offer offer) {
    String currency = offer.currency();
    String pair = offer.quote().pair().toString();
    return actions.atDesk(
        new Action(
                "Cover " + currency,
                "Sells %s of %s to a liquidity provider, whose %s repay the debt."
                    .formatted(offer.quote().pair().other(currency), bank(), currency),
                fx("default", "cover", bank(), currency))
            .asks(
                Field.amount(
                    "Amount in " + currency, offer.amount(), day.rules().scales().of(currency)))
            .asks(
                Field.choice("provider", "Provider", offer.provider(), providers())
                    .as("--provider"))
            .then(List.of("--pair", pair))
            .asks(Field.rate("Rate of " + pair, offer.quote().rate()).as("--fx-rate"))
            .asks(Field.text("reference", "Reference", offer.reference()).as("--reference"))
            .asks(
                Field.flag(
                    "--rates-checked",
                    "Accept a rate beyond the table's haircuts",
                    offer.isRateChecked()))
            .concerns(bank())
            .mayRepeat(
                new EarlierCredits(day.ledger(), List.of(), Code.COVER, day.clock())
                    .precedents(
                        Accounts.balance(bank(), currency),
                        Map.of(),
                        amount -> day.money(amount, currency)))
            .previewed());
  }
}

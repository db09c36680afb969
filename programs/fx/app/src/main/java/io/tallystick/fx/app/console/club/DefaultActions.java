package io.tallystick.fx.app.console.club;

import static io.tallystick.fx.app.console.DeskActions.fx;

import io.tallystick.fx.app.event.FxEvents;
import io.tallystick.fx.club.defaults.DefaultStatus.Debt;
import io.tallystick.fx.club.defaults.DefaultStatus.Defaulter;
import io.tallystick.fx.club.defaults.Offer;
import io.tallystick.fx.club.event.defaults.CoverOrdered;
import io.tallystick.fx.club.event.defaults.LossSharingOrdered;
import io.tallystick.fx.club.event.defaults.ReinstatementOrdered;
import io.tallystick.fx.club.event.defaults.SharesShown;
import io.tallystick.fx.club.event.defaults.WriteOffOrdered;
import io.tallystick.fx.club.report.NextSteps.Step;
import io.tallystick.fx.trades.currency.AmountText;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.load.Member;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.EarlierCredits;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.action.Action;
import io.tallystick.program.console.action.Field;
import io.tallystick.program.console.action.Precedent;
import io.tallystick.program.console.action.Term;
import io.tallystick.program.event.standing.NumberedOrder;
import io.tallystick.program.event.standing.SuspensionOrdered;
import io.tallystick.program.ledger.Codes;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** The buttons of the next steps after a bank's default. */
final class DefaultActions {
  private final ClubDay day;
  private final ClubActions actions;
  private final Defaulter defaulter;

  DefaultActions(ClubDay day, ClubActions actions, Defaulter defaulter) {
    this.day = day;
    this.actions = actions;
    this.defaulter = defaulter;
  }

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
    String effect =
        "Carries out the approved orders, and runs one settlement of the open value dates.";
    return actions.atDesk("Carry it out", effect, "value-date", "settle").previewed();
  }

  private Action suspend() {
    SuspensionOrdered order = new SuspensionOrdered(bank(), serial());
    Action action = new Action("Suspend " + bank(), order.text(), fx("default", "suspend", bank()));
    return order(action, order).drastic();
  }

  private Action reinstate() {
    ReinstatementOrdered order = new ReinstatementOrdered(bank(), serial());
    Action action =
        new Action("Reinstate " + bank(), order.text(), fx("default", "reinstate", bank()));
    return order(action, order);
  }

  private Action shareLoss(Debt debt) {
    String currency = debt.currency();
    Cell loss = day.money(debt.unshared(), currency);
    String shares = new OrderEffects(day).shares(bank(), currency, debt.unshared());
    Map<String, BigDecimal> unsold = defaulter.unsold().atDesk();
    String cover =
        unsold.isEmpty() ? "" : " A cover could still sell its " + AmountText.of(unsold) + '.';
    LossSharingOrdered order = new LossSharingOrdered(bank(), currency, loss.number(), serial());
    String effect = order.text() + ' ' + shares + cover;
    List<String> words = fx("default", "share-loss", bank(), currency);
    return order(new Action("Share the loss in " + currency, effect, words), order)
        .books(Term.marker(Code.SHARES_SHOWN, SharesShown.notePattern(currency)))
        .drastic();
  }

  private Action writeOff(Debt debt) {
    String currency = debt.currency();
    Cell loss = day.money(debt.unrecovered(), currency);
    SortedMap<String, BigDecimal> unsold = defaulter.unsold().all();
    WriteOffOrdered order = new WriteOffOrdered(bank(), currency, loss.number(), unsold, serial());
    Action action =
        new Action(
            "Write off " + currency,
            order.text() + ' ' + new OrderEffects(day).losses(bank(), currency),
            fx("default", "write-off", bank(), currency));
    if (!unsold.isEmpty()) {
      String label = "Let " + bank() + " keep its unsold " + AmountText.of(unsold);
      action.asks(Field.flag("--leave-balances", label, false));
    }
    return order(action, order).drastic();
  }

  private NumberedOrder.Serial serial() {
    return new NumberedOrder.Serial(day.desk().defaults().book().nextOrder(bank()), "");
  }

  private Action order(Action action, NumberedOrder order) {
    return actions
        .atDesk(action)
        .concerns(bank())
        .books(
            Term.marker(order.code(), order.notePattern()),
            Term.approval(Code.DEFAULT_APPROVAL, Accounts.TURNED),
            Term.routine(Code.DEFAULT_APPROVAL),
            Term.routine(Codes.EVIDENCE));
  }

  private Action cover(Offer offer) {
    String currency = offer.currency();
    String pair = offer.quote().pair().toString();
    String effect = CoverOrdered.purpose(bank(), currency, offer.quote().pair().other(currency));
    int scale = day.rules().scales().of(currency);
    String beyond = "Accept a rate beyond the table's haircuts";
    List<Precedent> earlier =
        new EarlierCredits(day.ledger(), List.of(), Code.COVER, day.clock(), FxEvents::read)
            .precedents(
                Accounts.balance(bank(), currency),
                Map.of(),
                amount -> day.money(amount, currency));
    return actions.atDesk(
        new Action("Cover " + currency, effect, fx("default", "cover", bank(), currency))
            .asks(Field.amount("Amount in " + currency, offer.amount(), scale))
            .asks(
                Field.choice("provider", "Provider", offer.provider(), providers())
                    .as("--provider"))
            .then(List.of("--pair", pair))
            .asks(Field.rate("Rate of " + pair, offer.quote().rate()).as("--fx-rate"))
            .asks(Field.reference(offer.reference()))
            .asks(Field.flag("--rates-checked", beyond, offer.isRateChecked()))
            .concerns(bank())
            .mayRepeat(earlier)
            .previewed());
  }
}

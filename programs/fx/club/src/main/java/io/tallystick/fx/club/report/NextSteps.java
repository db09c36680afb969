package io.tallystick.fx.club.report;

import io.tallystick.fx.club.defaults.DefaultStatus.Debt;
import io.tallystick.fx.club.defaults.DefaultStatus.Defaulter;
import io.tallystick.fx.club.defaults.Offer;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.program.event.standing.DefaultOrder;
import io.tallystick.program.ledger.Ops;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** An operator's next steps for a bank in default. */
public final class NextSteps {
  /**
   * @param label when or why to run it
   * @param words the arguments of {@code ./tallystick}, without placeholders
   * @param debt empty for a step that concerns the whole bank
   */
  public record Step(Kind kind, String label, List<String> words, Optional<Debt> debt) {}

  /** The decision that a step takes. */
  public enum Kind {
    CARRY_OUT,
    APPROVE,
    SUSPEND,
    REINSTATE,
    COVER,
    FUND_PROVIDER,
    SHARE_LOSS,
    WRITE_OFF
  }

  private final Amounts amounts;
  private final Function<String[], List<String>> fx;

  /**
   * @param fx turns the words after {@code fx} into the arguments of {@code ./tallystick}
   */
  public NextSteps(Amounts amounts, Function<String[], List<String>> fx) {
    this.amounts = amounts;
    this.fx = fx;
  }

  /** Such as "D is suspended, and owes HKD 6,000.00". */
  public String title(Defaulter bank) {
    return title(bank, debt -> amounts.named(debt.total(), debt.currency()));
  }

  /** With amounts in the caller's format. */
  public static String title(Defaulter bank, Function<Debt, String> amount) {
    String debts = bank.debts().stream().map(amount).collect(Collectors.joining(" and "));
    return bank.isSuspended()
        ? bank.bank() + " is suspended, and owes " + (debts.isEmpty() ? "nothing" : debts)
        : bank.bank()
            + " is short of "
            + debts
            + (bank.days().isEmpty()
                ? ", which is overdue"
                : " since the close of " + bank.days().get(0));
  }

  public List<Step> of(Defaulter bank) {
    Optional<Debt> whole = Optional.empty();
    if (!bank.approved().isEmpty()) {
      String label = quoted(bank.approved()) + " is approved. Carry it out with";
      return List.of(step(Kind.CARRY_OUT, whole, label, "value-date", "settle"));
    }
    if (!bank.waiting().isEmpty()) {
      String label = quoted(bank.waiting()) + " awaits approval. A second person finds it with";
      return List.of(
          new Step(Kind.APPROVE, label, List.of("approval", "list", Ops.CONTROL), whole));
    }
    if (!bank.isSuspended()) {
      return List.of(
          step(Kind.SUSPEND, whole, "If it will not pay", "default", "suspend", bank.bank()));
    }
    if (bank.debts().isEmpty()) {
      String label = "Let its trades settle again with";
      return List.of(step(Kind.REINSTATE, whole, label, "default", "reinstate", bank.bank()));
    }
    return bank.debts().stream().flatMap(debt -> of(bank, debt).stream()).toList();
  }

  private List<Step> of(Defaulter defaulter, Debt debt) {
    String bank = defaulter.bank();
    String currency = debt.currency();
    Optional<Debt> about = Optional.of(debt);
    List<Step> steps = new ArrayList<>();
    debt.cover().ifPresent(offer -> steps.add(cover(bank, offer, debt)));
    if (debt.lacksProvider()) {
      String label = "A provider has to pay in " + currency + " first. Its cover is then shown by";
      steps.add(step(Kind.FUND_PROVIDER, about, label, "default", "list"));
    }
    if (debt.unshared() == 0) {
      steps.add(writeOff(defaulter, debt));
    } else if (defaulter.canShare()) {
      String label = "Once nothing more can be covered, share the loss in " + currency + " with";
      steps.add(step(Kind.SHARE_LOSS, about, label, "default", "share-loss", bank, currency));
    }
    return steps;
  }

  private Step writeOff(Defaulter bank, Debt debt) {
    List<String> words =
        new ArrayList<>(List.of("default", "write-off", bank.bank(), debt.currency()));
    String label = "Once no more " + debt.currency() + " can be recovered";
    if (!bank.unsold().all().isEmpty()) {
      words.add("--leave-balances");
      label +=
          ", and if %s is to keep its unsold %s"
              .formatted(bank.bank(), String.join(" and ", bank.unsold().all().keySet()));
    }
    return step(
        Kind.WRITE_OFF,
        Optional.of(debt),
        label + ", end the claims with",
        words.toArray(String[]::new));
  }

  private static String quoted(List<DefaultOrder> orders) {
    return '"' + orders.get(0).note() + '"';
  }

  private Step cover(String bank, Offer offer, Debt debt) {
    String currency = offer.currency();
    List<String> words = new ArrayList<>(List.of("default", "cover", bank, currency));
    words.add(amounts.plain(offer.amount(), currency));
    words.addAll(List.of("--provider", offer.provider()));
    words.addAll(List.of("--pair", offer.quote().pair().toString()));
    words.addAll(List.of("--fx-rate", offer.quote().rate().toPlainString()));
    words.addAll(List.of("--reference", offer.reference()));
    if (offer.isRateChecked()) {
      words.add("--rates-checked");
    }
    String label =
        "If %s agrees to provide %s at the table's rate".formatted(offer.provider(), currency);
    if (debt.unfunded() > 0) {
      label +=
          " (%s of it is unfunded: that part is set off, and brings no new funds)"
              .formatted(amounts.named(debt.unfunded(), currency));
    }
    return step(Kind.COVER, Optional.of(debt), label, words.toArray(String[]::new));
  }

  private Step step(Kind kind, Optional<Debt> debt, String label, String... words) {
    return new Step(kind, label, fx.apply(words), debt);
  }
}

package io.tallystick.cards.scheme.event.settlement;

import io.tallystick.program.currency.Money;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/** Why a currency of a window has a new state. Amounts are in minor units. */
public sealed interface StateCause {
  /** Its part of the note. The wording is stored data. */
  String words(String currency);

  /** What the state means, in whole sentences. */
  String effect(StateChange state);

  /** What pages show for the state. */
  default String text(StateChange state) {
    return effect(state);
  }

  /** A step that a second person approves. */
  sealed interface Requested extends StateCause {
    /** The name with which the note ends. */
    String who();

    /** A short sentence that heads the request. */
    String title(StateChange state);

    @Override
    default String text(StateChange state) {
      return "%s %s Requested by %s.".formatted(title(state), effect(state), who());
    }
  }

  /** The nets are computed. */
  record Netted(long gross, long toSettle) implements StateCause {
    private static final double PERCENT = 100;

    /** Netting efficiency: percentage of the gross amount that does not have to move. */
    private double savedPercent() {
      return gross == 0 ? 0 : PERCENT * (gross - toSettle) / gross;
    }

    @Override
    public String words(String currency) {
      return String.format(
          Locale.ROOT,
          "gross %s, to settle %s, saved %.1f %%",
          Money.format(gross, currency),
          Money.format(toSettle, currency),
          savedPercent());
    }

    @Override
    public String effect(StateChange state) {
      return String.format(
          Locale.ROOT,
          "Of %s gross, %s is left to settle: netting saved %.1f %%.",
          Money.named(gross, state.currency()),
          Money.named(toSettle, state.currency()),
          savedPercent());
    }
  }

  /** Funding begins. Without a deadline, the operator decides when it ends. */
  record Funding(Optional<Instant> deadline) implements StateCause {
    @Override
    public String words(String currency) {
      return "until " + deadline.map(Instant::toString).orElse("the operator settles");
    }

    @Override
    public String effect(StateChange state) {
      return "Debtors pay in until %s."
          .formatted(deadline.map(Instant::toString).orElse("the operator settles"));
    }
  }

  /**
   * Members are short.
   *
   * @param shortfalls for people only, since a long list is cut off
   */
  record Held(String who, String shortfalls) implements StateCause {
    @Override
    public String words(String currency) {
      return "held by " + who + ": " + shortfalls;
    }

    @Override
    public String effect(StateChange state) {
      return "Held by %s: %s.".formatted(who, shortfalls);
    }
  }

  /** The ledger refused the settlement although no member was short. */
  record Refused(String result) implements StateCause {
    @Override
    public String words(String currency) {
      return "the ledger refused the settlement: " + result;
    }

    @Override
    public String effect(StateChange state) {
      return "The ledger refused the settlement: " + result + '.';
    }
  }

  /** A member's collateral is drawn for its shortfall. */
  record Draw(long amount, String member, String who) implements Requested {
    @Override
    public String title(StateChange state) {
      return "Draw %s of the collateral of %s for window %d."
          .formatted(Money.named(amount, state.currency()), member, state.window());
    }

    @Override
    public String words(String currency) {
      return "draw " + Money.format(amount, currency) + " of " + member + " by " + who;
    }

    @Override
    public String effect(StateChange state) {
      return "Moves %s of the collateral of %s to its settlement account."
          .formatted(Money.named(amount, state.currency()), member);
    }
  }

  /** The network covers shortfalls, up to {@link StateChange#coverMax}. */
  record Cover(String who) implements Requested {
    @Override
    public String title(StateChange state) {
      return "Cover window %d, %s.".formatted(state.window(), limit(state));
    }

    @Override
    public String words(String currency) {
      return "cover by " + who;
    }

    @Override
    public String effect(StateChange state) {

      return "The network pays the shortfalls of window %d, %s, when it settles. The short members then owe them to the network."
          .formatted(state.window(), limit(state));
    }

    private static String limit(StateChange state) {
      return state.hasCoverLimit()
          ? "up to " + Money.named(state.coverMax().orElseThrow(), state.currency())
          : "without a maximum in " + state.currency();
    }
  }

  /** The nets move into the next window. */
  record Carry(String who) implements Requested {
    @Override
    public String title(StateChange state) {
      return "Carry the nets of window %d in %s.".formatted(state.window(), state.currency());
    }

    @Override
    public String words(String currency) {
      return "carried by " + who;
    }

    @Override
    public String effect(StateChange state) {
      return "Window %d ends unsettled in %s. All its nets are carried into the next window, and no creditor is paid until then."
          .formatted(state.window(), state.currency());
    }
  }

  /** The nets are paid. */
  record Settle(String who) implements StateCause {
    @Override
    public String text(StateChange state) {
      return "Window %d is settled by %s.".formatted(state.window(), who);
    }

    @Override
    public String words(String currency) {
      return "settled by " + who;
    }

    @Override
    public String effect(StateChange state) {
      return "Debtors pay their nets of window %d in %s, and creditors receive theirs."
          .formatted(state.window(), state.currency());
    }
  }

  /** Words in none of the other forms, such as those that were cut off within a long name. */
  record Other(String stored) implements StateCause {
    @Override
    public String words(String currency) {
      return stored;
    }

    @Override
    public String effect(StateChange state) {
      return "Window %d is %s in %s: %s."
          .formatted(
              state.window(),
              state.state().name().toLowerCase(Locale.ROOT),
              state.currency(),
              stored);
    }
  }
}

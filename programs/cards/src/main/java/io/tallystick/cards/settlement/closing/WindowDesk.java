package io.tallystick.cards.settlement.closing;

import io.tallystick.base.Checks;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.error.ClearingError;
import io.tallystick.cards.scheme.event.settlement.StateCause;
import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.event.settlement.WindowState;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.MemberAccounts;
import io.tallystick.cards.scheme.window.FourEyes;
import io.tallystick.cards.scheme.window.Funds;
import io.tallystick.cards.scheme.window.Nets;
import io.tallystick.cards.scheme.window.OpenWindows;
import io.tallystick.cards.scheme.window.Shortfall;
import io.tallystick.cards.scheme.window.WindowReads;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.ChainAttempts;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.RequestState;
import io.tallystick.program.ledger.Turnover;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Settles closed windows: funding, settlement, and operators' decisions on held windows. */
public final class WindowDesk {
  /** Name in states set by the schedule, in place of an operator. */
  private static final String SCHEDULE = "schedule";

  private final Ledger ledger;
  private final WindowReads reads;
  private final ChainAttempts attempts;
  private final Ids ids = new Ids();

  /**
   * Result of a step.
   *
   * @param state the currency's state in the window now
   * @param progress effect of the step on it
   * @param shortfalls members that are short
   */
  public record Step(StateChange state, Progress progress, List<Shortfall> shortfalls) {
    /** Whether this step caused the state. */
    public boolean changed() {
      return progress == Progress.CHANGED;
    }
  }

  /** Effect of a step. */
  public enum Progress {
    CHANGED,
    AS_BEFORE,
    /** A second person has to approve it. */
    WAITING
  }

  public WindowDesk(Ledger ledger) {
    this.ledger = ledger;
    this.reads = new WindowReads(ledger);
    this.attempts = new ChainAttempts(ledger);
  }

  /**
   * Begins a window's funding, or ends it. If no member owes anything, it settles at once. If
   * another program has done so already, nothing changes.
   */
  Step advance(OpenWindows.Window window) {
    StateChange latest = window.state();
    if (latest.state() != WindowState.NETTED || window.nets().byMember().isEmpty()) {
      return settle(latest.window(), latest.currency(), SCHEDULE);
    }
    // Funds are ignored until funding begins.
    return change(
        latest.next(WindowState.FUNDING, new StateCause.Funding(window.deadline())), List.of());
  }

  /** Settles a currency of a window, or holds it where a member is short. */
  public Step settle(int window, String currency, String who) {
    StateChange latest = latest(window, currency);
    if (latest.state().isLast()) {
      return new Step(latest, Progress.AS_BEFORE, List.of());
    }
    Nets nets = reads.nets(window, currency);
    Map<String, Funds> funds = reads.funds(nets, currency);
    List<Shortfall> unpaid = Shortfall.unpaid(latest, nets, funds);
    if (!unpaid.isEmpty()) {
      return hold(latest, unpaid, who);
    }
    List<Shortfall> covered = Shortfall.of(nets, funds);
    Checks.that(
        covered.isEmpty() || Shortfall.areCovered(latest, covered),
        "the network covers no more than was approved");
    StateChange settled = latest.next(WindowState.SETTLED, new StateCause.Settle(who));
    List<RowResult> results = send(settled, nets, covered);
    RowResult first = results.get(0);
    if (first.isCreated()) {
      return new Step(settled, Progress.CHANGED, List.of());
    }
    if (first.isWaiting()) {
      return new Step(latest, Progress.WAITING, List.of());
    }
    if (first.isSettled() || first.isTakenOtherwise()) {
      return new Step(latest(window, currency), Progress.AS_BEFORE, List.of());
    }
    List<Shortfall> now = Shortfall.unpaid(latest, nets, reads.funds(nets, currency));
    return refused(latest, results, now, who);
  }

  private List<RowResult> send(StateChange settled, Nets nets, List<Shortfall> covered) {
    for (Shortfall one : covered) {
      ledger.open(
          List.of(
              MemberAccounts.debt(one.member(), settled.currency()),
              MemberAccounts.covered(one.member(), settled.currency())));
    }
    Function<Settlement.Cover, List<RowResult>> send =
        cover ->
            attempts.send(attempt -> Settlement.chain(settled, nets, covered, cover, ids, attempt));
    List<RowResult> results = send.apply(Settlement.Cover.AS_DEBT);
    return !covered.isEmpty() && Turnover.isExceededBy(Answers.cause(results))
        ? send.apply(Settlement.Cover.IN_POSITIONS)
        : results;
  }

  /**
   * The ledger refused: funds were debited or put on hold after the check, or for another reason.
   */
  private Step refused(
      StateChange latest, List<RowResult> results, List<Shortfall> unpaid, String who) {
    StateCause why =
        unpaid.isEmpty()
            ? new StateCause.Refused(Answers.text(Answers.cause(results)))
            : why(unpaid, latest.currency(), who);
    StateChange held = latest.next(WindowState.HELD, why);
    // No new state for the same reason: a lasting refusal would add one in every round.
    return latest.state() == WindowState.HELD && latest.cause().equals(held.cause())
        ? new Step(latest, Progress.AS_BEFORE, unpaid)
        : change(held, unpaid);
  }

  private Step hold(StateChange latest, List<Shortfall> shortfalls, String who) {
    return latest.state() == WindowState.HELD
        ? new Step(latest, Progress.AS_BEFORE, shortfalls)
        : change(
            latest.next(WindowState.HELD, why(shortfalls, latest.currency(), who)), shortfalls);
  }

  /** Requests a draw on a member's collateral. A second person approves it. */
  public Step draw(int window, String currency, String member, String who) {
    StateChange latest = held(window, currency);
    List<Shortfall> shortfalls = shortfalls(latest);
    Shortfall shortfall =
        shortfalls.stream()
            .filter(one -> one.member().equals(member) && one.draw() > 0)
            .findFirst()
            .orElseThrow(
                () ->
                    CardError.NOTHING_TO_DRAW.error(
                        member + " is not short, or has no collateral"));
    StateChange drawn =
        latest.next(WindowState.HELD, new StateCause.Draw(shortfall.draw(), member, who));
    return submit(
        latest,
        drawn,
        "/draw/" + member,
        (step, attempt) -> FourEyes.draw(drawn, shortfall, step, ids, attempt));
  }

  /**
   * Requests network cover up to the present shortfalls, in place of any smaller cover. A second
   * person approves it.
   */
  public Step cover(int window, String currency, String who) {
    StateChange latest = held(window, currency);
    List<Shortfall> shortfalls = shortfalls(latest);
    long missing = Shortfall.toCover(shortfalls);
    if (latest.covers(missing)) {
      return new Step(latest, Progress.AS_BEFORE, shortfalls);
    }
    // A repeat may state another limit, and would then conflict with the request that waits.
    Optional<StateChange> waiting = latest.requestedCover(ledger.awaitingApproval());
    if (waiting.isPresent()) {
      if (!waiting.get().covers(missing)) {
        throw ClearingError.REQUEST_WAITING.error(
            "a smaller cover of window " + window + " waits: approve or decline that one first");
      }
      return new Step(latest, Progress.WAITING, shortfalls);
    }
    StateChange covered = latest.cover(missing, who);
    return submit(
        latest, covered, "/cover", (step, attempt) -> FourEyes.change(covered, step, ids, attempt));
  }

  /**
   * Requests that the nets are carried into the next window. Requires approval by a second person.
   */
  public Step carry(int window, String currency, String who) {
    StateChange latest = latest(window, currency);
    if (latest.state().isLast()) {
      throw CardError.WINDOW_ENDED.error("window " + window + " is " + latest.state());
    }
    StateChange carried = latest.next(WindowState.CARRIED, new StateCause.Carry(who));
    return submit(
        latest, carried, "/carry", (step, attempt) -> FourEyes.change(carried, step, ids, attempt));
  }

  private Step submit(
      StateChange latest,
      StateChange next,
      String step,
      BiFunction<String, Integer, List<Posting>> chain) {
    List<RowResult> results =
        attempts.request(attempt -> named(step, name -> chain.apply(name, attempt)));
    if (results.get(0).isWaiting()) {
      return new Step(latest, Progress.WAITING, shortfalls(latest));
    }
    if (results.get(0).isTakenOtherwise()) {
      throw CardError.WINDOW_CHANGED_MEANWHILE.error(
          "the window has changed since it was read: run this again");
    }
    if (!results.get(0).isSettled()) {
      throw Answers.refused(results);
    }
    return new Step(next, Progress.CHANGED, shortfalls(next));
  }

  /** Requests of 0.5.0 do not name their step. One that waits or was declined still counts. */
  private List<Posting> named(String step, Function<String, List<Posting>> chain) {
    RequestState unnamed = ledger.requestState(chain.apply(""));
    boolean counts = unnamed == RequestState.WAITING || unnamed == RequestState.DECLINED;
    return chain.apply(counts ? "" : step);
  }

  /** Members that are short now; empty after the final state. */
  public List<Shortfall> shortfalls(StateChange state) {
    if (state.state().isLast()) {
      return List.of();
    }
    Nets nets = reads.nets(state.window(), state.currency());
    return Shortfall.of(nets, reads.funds(nets, state.currency()));
  }

  private Step change(StateChange next, List<Shortfall> shortfalls) {
    RowResult result = ledger.submit(List.of(next.posting(ids))).join().get(0);
    return result.isCreated()
        ? new Step(next, Progress.CHANGED, shortfalls)
        : new Step(latest(next.window(), next.currency()), Progress.AS_BEFORE, shortfalls);
  }

  private StateChange held(int window, String currency) {
    StateChange latest = latest(window, currency);
    if (latest.state() != WindowState.HELD) {
      throw CardError.WINDOW_NOT_HELD.error(
          "window " + window + " is " + latest.state() + " in " + currency);
    }
    return latest;
  }

  private StateChange latest(int window, String currency) {
    return reads
        .state(window, currency)
        .orElseThrow(
            () ->
                CardError.WINDOW_NOT_NETTED.error(
                    "window " + window + " has no nets in " + currency));
  }

  private static StateCause why(List<Shortfall> shortfalls, String currency, String who) {
    return new StateCause.Held(
        who, shortfalls.stream().map(one -> one.text(currency)).collect(Collectors.joining(", ")));
  }
}

package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.memory.InMemoryLedger;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * Two desks on one ledger. While one prepares a request, the other settles, amends or cancels, so
 * that the first acts on a stale book. Either may be killed after any request.
 */
final class AmendmentRace {
  /** The value date is open, and its trades are still matched. */
  private static final Instant EARLY = Instant.parse("2026-11-12T04:00:00Z");

  private static final long FUNDS = 1_000_000;
  private static final int STEPS = 50;

  private final Random random;
  private final Path folder;
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private final DeskRules rules = Samples.rules("A: all 0", "B: all 0");
  private final PlainAmendments model = new PlainAmendments();
  private final List<TradeMessage> sent = new ArrayList<>();
  private final ClubDesk rival;
  private ClubDesk desk;

  /** Runs just before the desk's next request. */
  private Runnable overtaking;

  AmendmentRace(long seed, Path folder) {
    this.random = new Random(seed);
    this.folder = folder;
    rival = Clubs.open(ledger, rules, folder.resolve("rival"), () -> EARLY);
    rival.payIn(Samples.payment("A", "USD", FUNDS, "funds"));
    rival.payIn(Samples.payment("B", "EUR", FUNDS, "funds"));
    rival.openDay(Samples.VALUE_DATE);
    open();
  }

  private void open() {
    desk =
        Clubs.open(
            new AuditedLedger(ledger, rules, () -> EARLY, this::overtake),
            rules,
            folder.resolve("desk"),
            () -> EARLY);
  }

  private void overtake() {
    Runnable now = overtaking;
    overtaking = null;
    if (now != null) {
      now.run();
    }
  }

  void run() {
    for (int step = 0; step < STEPS; step++) {
      desk.catchUp();
      rival.catchUp();
      switch (random.nextInt(12)) {
        case 0 -> race(() -> send(desk, next(true)), () -> settle(rival));
        case 1 ->
            race(
                () -> settle(desk),
                () -> {
                  send(rival, next(true));
                  send(rival, next(true));
                });
        case 2, 3 -> raceChanges(next(true), next(true));
        case 4 -> kill(next(false));
        case 5 -> send(desk, sent.isEmpty() ? next(false) : sent.get(random.nextInt(sent.size())));
        default -> send(random.nextBoolean() ? desk : rival, next(false));
      }
      desk.catchUp();
      assertThat(states()).isEqualTo(model.states());
      assertThat(ledger.net(Accounts.balance("A", "EUR"))).isEqualTo(model.settledEuros());
    }
    assertThat(desk.book().trades(TradeState.SETTLED).map(this::firstVersion))
        .as("trades of which a version has settled")
        .doesNotHaveDuplicates();
  }

  /** The model takes each action when it ends, so the overtaking one comes first. */
  private void race(Runnable own, Runnable others) {
    overtaking = others;
    own.run();
    overtaking = null;
  }

  /**
   * An amendment that only adds a reference takes effect before one of the same bank that overtakes
   * it.
   */
  private void raceChanges(TradeMessage own, TradeMessage others) {
    if (own.action() == Action.CANCEL || !own.bank().equals(others.bank())) {
      race(() -> send(desk, own), () -> send(rival, others));
    } else {
      send(desk, own);
    }
  }

  private void settle(ClubDesk one) {
    // A run leaves trades that are matched meanwhile to the next one.
    one.settle();
    one.settle();
    model.settle();
  }

  private void send(ClubDesk one, TradeMessage message) {
    Capture capture = one.apply(List.of(message)).get(0);
    assertThat(capture.isTaken() ? "" : capture.refusal().orElseThrow().code())
        .as(Samples.text(message))
        .isEqualTo(model.apply(message));
    if (capture.isTaken()) {
      sent.add(message);
    }
  }

  private void kill(TradeMessage message) {
    if (random.nextBoolean()) {
      desk.save();
    }
    try {
      ledger.loseAnswerAfter(0);
      desk.apply(List.of(message));
    } catch (InMemoryLedger.AnswerLostException killed) {
      open();
    }
    ledger.loseAnswerAfter(Integer.MAX_VALUE);
    send(desk, message);
  }

  /** Mostly on recent trades, so that both banks change the same pair. */
  private TradeMessage next(boolean isChange) {
    String reference = "r" + random.nextInt(Integer.MAX_VALUE);
    long euros = 1_000L * (1 + random.nextInt(3));
    if (sent.isEmpty() || (!isChange && random.nextInt(5) < 2)) {
      return Samples.message(
          "%s new %s %d".formatted(random.nextBoolean() ? "A" : "B", reference, euros));
    }
    TradeMessage named = sent.get(sent.size() - 1 - random.nextInt(Math.min(sent.size(), 6)));
    return Samples.message(
        "%s %s %s %s %d"
            .formatted(
                named.bank(),
                random.nextInt(5) == 0 ? "cancel" : "amend",
                reference,
                named.reference(),
                euros));
  }

  /**
   * A replacement that lost its race against settlement is cancelled here, and absent in the model.
   */
  private Map<String, String> states() {
    return desk.book()
        .trades()
        .filter(view -> view.state() != TradeState.CANCELLED)
        .collect(Collectors.toMap(view -> view.id().toString(), view -> view.state().name()));
  }

  private TradeId firstVersion(Trade trade) {
    return trade
        .replaces()
        .map(old -> firstVersion(desk.book().get(old).trade()))
        .orElse(trade.id());
  }
}

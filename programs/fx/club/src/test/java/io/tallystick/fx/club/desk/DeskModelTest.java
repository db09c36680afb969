package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.club.funding.Payment;
import io.tallystick.fx.club.funding.PaymentResult;
import io.tallystick.fx.club.settle.Waiting;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/**
 * Random days of three banks. The desk behaves like its reference model, although it is killed
 * after random bodies, restarted, and receives the last request again.
 */
class DeskModelTest {
  private static final int STEPS = 60;
  private static final int CAPTURE_STEPS = 35;
  private static final int EURO_FALLS_STEP = 47;

  private static final class Day {
    final Random random;
    final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
    final DeskRules rules =
        Samples.rules(
            "A: EUR 2000, USD 1000, JPY 500, all 4000", "B: JPY 3000, all 9000", "C: all 0");
    final PlainDesk model =
        new PlainDesk(
            Map.of(
                "A", Map.of("EUR", 2000L, "USD", 1000L, "JPY", 500L, "all", 4000L),
                "B", Map.of("JPY", 3000L, "all", 9000L),
                "C", Map.of("all", 0L)));
    final Path snapshot;
    final boolean isKilled;
    Instant now = Samples.CAPTURE;
    ClubDesk desk;

    Day(long seed, boolean isKilled) throws IOException {
      random = new Random(seed);
      snapshot = Files.createTempFile("desk", "");
      this.isKilled = isKilled;
      open();
      desk.setLimits();
      ledger.approveAll();
      desk.setLimits();
    }

    void open() {
      desk =
          Clubs.open(
              new AuditedLedger(ledger, rules, () -> now, () -> {}), rules, snapshot, () -> now);
    }

    /** Repeats a request until the desk survives long enough to respond. */
    <T> T ask(Supplier<T> question) {
      while (true) {
        try {
          ledger.loseAnswerAfter(isKilled ? random.nextInt(4) : Integer.MAX_VALUE);
          return question.get();
        } catch (InMemoryLedger.AnswerLostException killed) {
          ledger.loseAnswerAfter(Integer.MAX_VALUE);
          open();
          if (random.nextBoolean()) {
            desk.save();
          }
        }
      }
    }
  }

  @Property(tries = 60, seed = "31")
  void deskDoesWhatItsModelDoes(@ForAll long seed) throws IOException {
    live(new Day(seed, false));
  }

  @Property(tries = 60, seed = "31")
  void deskThatIsKilledAfterAnyBodyDoesTheSame(@ForAll long seed) throws IOException {
    live(new Day(seed, true));
  }

  /** In this day, a trade takes over a UTI in the middle of a list. */
  @Example
  void aSeedThatFoundSomethingHolds() throws IOException {
    live(new Day(-7_532_092_583_531_482_111L, true));
  }

  /** In this day, a bank pays in during a shortage, and takes more than a share of it out again. */
  @Example
  void aPayInDuringAShortageStaysItsPayers() throws IOException {
    live(new Day(11, true));
  }

  /** In this day, a request has a refused trade, and then another one with the same id. */
  @Example
  void aSecondTradeWithARefusedIdIsCaptured() throws IOException {
    live(new Day(1115, false));
  }

  @Property(tries = 100, seed = "56")
  void amendmentsRaceSettlementAndNeverDoBothVersionsSettle(@ForAll long seed) throws IOException {
    Path folder = Files.createTempDirectory("desks");
    new AmendmentRace(seed, folder).run();
    Files.deleteIfExists(folder.resolve("desk"));
    Files.delete(folder);
  }

  private static void live(Day day) throws IOException {
    for (int step = 0; step < STEPS; step++) {
      if (step == CAPTURE_STEPS) {
        day.now = Samples.SETTLE;
        day.model.expire(day.now);
        day.ask(
            () -> {
              day.desk.openDay(Samples.VALUE_DATE);
              return 0;
            });
      }
      if (step == EURO_FALLS_STEP) {
        day.now = Samples.EURO_FALLS;
      }
      switch (day.random.nextInt(step < CAPTURE_STEPS ? 10 : 7)) {
        case 0 -> payment(day, true);
        case 1 -> payment(day, false);
        case 2 -> cancel(day);
        case 3 -> settle(day, step >= CAPTURE_STEPS);
        default -> capture(day);
      }
      assertThat(states(day.desk)).isEqualTo(day.model.states());
      assertThat(balances(day.ledger)).isEqualTo(day.model.balances());
    }
    Files.delete(day.snapshot);
  }

  private static void capture(Day day) {
    List<Trade> trades = new ArrayList<>();
    for (int count = day.random.nextInt(5); count >= 0; count--) {
      Trade trade = RandomSteps.trade(day.random);
      boolean repeatsId = trades.stream().anyMatch(one -> one.id().equals(trade.id()));
      // If the request were repeated, the desk would compare the first of two trades with the same
      // id with the second.
      if (!day.isKilled || !repeatsId) {
        trades.add(trade);
      }
      // The desk records such a trade after the rest of its request, so it ends the request.
      if (count == 0 || (repeatsId && !day.isKilled) || day.model.isUtiUsedBefore(trade)) {
        capture(day, List.copyOf(trades));
        trades.clear();
      }
    }
  }

  private static void capture(Day day, List<Trade> trades) {
    List<String> expected =
        trades.stream().map(trade -> day.model.capture(trade, day.now)).toList();
    List<Capture> captures = day.ask(() -> day.desk.capture(trades));
    for (int at = 0; at < trades.size(); at++) {
      Capture capture = captures.get(at);
      // A trade may match a later one in the same list.
      String state = day.model.states().get(trades.get(at).id().toString());
      assertThat(
              capture.isTaken()
                  ? capture.view().state().name()
                  : capture.refusal().orElseThrow().code())
          .isEqualTo(capture.isTaken() ? state : expected.get(at));
    }
  }

  private static void payment(Day day, boolean isIn) {
    Payment payment = RandomSteps.payment(day.random);
    String expected =
        isIn
            ? day.model.payIn(
                payment.bank(), payment.currency(), payment.amount(), payment.reference())
            : day.model.payOut(
                payment.bank(), payment.currency(), payment.amount(), payment.reference(), day.now);
    assertThat(
            answer(
                () -> {
                  PaymentResult result =
                      day.ask(() -> isIn ? day.desk.payIn(payment) : day.desk.payOut(payment));
                  return result.outcome().name().replace("_BEFORE", "");
                }))
        .isEqualTo(expected);
  }

  private static void cancel(Day day) {
    TradeId id = RandomSteps.tradeId(day.random);
    day.model.expire(day.now);
    String expected = day.model.cancel(id.toString());
    assertThat(answer(() -> day.ask(() -> day.desk.cancel(id)).state().name())).isEqualTo(expected);
  }

  private static void settle(Day day, boolean isOpen) {
    List<Waiting> waiting = day.ask(() -> day.desk.settle()).waiting();
    day.model.expire(day.now);
    assertThat(waiting.stream().map(one -> one.trade() + " " + one.reason()))
        .isEqualTo(isOpen ? day.model.settle(day.now) : List.of());
  }

  private static String answer(Supplier<String> question) {
    try {
      return question.get();
    } catch (TallystickException refused) {
      return refused.code();
    }
  }

  private static Map<String, String> states(ClubDesk desk) {
    Map<String, String> states = new TreeMap<>();
    desk.book()
        .trades()
        .forEach(view -> states.put(view.trade().id().toString(), view.state().name()));
    return states;
  }

  private static Map<String, Long> balances(InMemoryLedger ledger) {
    Map<String, Long> balances = new TreeMap<>();
    for (String bank : RandomSteps.BANKS) {
      for (String currency : RandomSteps.CURRENCIES) {
        long held =
            ledger.net(Accounts.balance(bank, currency))
                + ledger.net(Accounts.line(bank, currency));
        if (held != 0) {
          balances.put(bank + " " + currency, held);
        }
      }
    }
    return balances;
  }
}

package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.history.HistorySource;
import io.tallystick.fx.trades.history.SharedTail;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.protocol.Id;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/**
 * Two desks on one ledger. Before any body of one desk the other may act, so that the first one's
 * view is outdated at every possible point.
 */
class TwoDesksTest {
  private static final int STEPS = 80;
  private static final int CAPTURE_STEPS = 40;

  @Property(tries = 100, seed = "31")
  void twoDesksDoNoHarm(@ForAll long seed) {
    new Day(seed, SharedTail.none()).live();
  }

  /** The tail is short, so that desks fall behind it, and a third desk leaves gaps in it. */
  @Property(tries = 60, seed = "32")
  void desksThatShareATailSeeWhatTheLedgerHas(@ForAll long seed) {
    new Day(seed, new SharedTail(1 + Math.floorMod(seed, 40))).withThirdDesk().live();
  }

  private static final class Day {
    final Random random;
    final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
    final DeskRules rules =
        Samples.rules(
            "A: EUR 2000, USD 1000, JPY 500, all 4000", "B: JPY 3000, all 9000", "C: all 0");
    final List<ClubDesk> desks = new ArrayList<>();
    Instant now = Samples.CAPTURE;
    boolean isBetween = true;

    Day(long seed, SharedTail tail) {
      random = new Random(seed);
      desks.add(open(tail));
      desks.add(open(tail));
      desks.get(0).setLimits();
      ledger.approveAll();
      desks.get(1).setLimits();
    }

    Day withThirdDesk() {
      desks.add(open());
      return this;
    }

    ClubDesk anyDesk() {
      return desks.get(random.nextInt(desks.size()));
    }

    ClubDesk open() {
      return open(SharedTail.none());
    }

    ClubDesk open(SharedTail tail) {
      return Clubs.open(
          new AuditedLedger(ledger, rules, () -> now, this::actBetween),
          rules,
          new HistorySource(Path.of("target", "no-snapshot"), tail, Clubs::books),
          () -> now);
    }

    void live() {
      isBetween = false;
      for (int step = 0; step < STEPS; step++) {
        if (step == CAPTURE_STEPS) {
          now = Samples.SETTLE;
          anyDesk().openDay(Samples.VALUE_DATE);
        }
        act(anyDesk());
      }
      isBetween = true;
      desks.get(0).settle();
      assertThat(desks.get(1).settle().settled())
          .as("one desk leaves nothing to the other")
          .isEmpty();
      assertThat(views(desks.get(0))).isEqualTo(views(desks.get(1))).isEqualTo(views(open()));
      bothLegsOrNone();
    }

    /** Called before each body, when its sender's view may be outdated. */
    void actBetween() {
      if (!isBetween && random.nextInt(3) == 0) {
        isBetween = true;
        act(anyDesk());
        isBetween = false;
      }
    }

    void act(ClubDesk desk) {
      try {
        switch (random.nextInt(now.equals(Samples.CAPTURE) ? 12 : 5)) {
          case 0 -> desk.payIn(RandomSteps.payment(random));
          case 1 -> desk.payOut(RandomSteps.payment(random));
          case 2 -> desk.cancel(RandomSteps.tradeId(random));
          case 3 -> desk.settle();
          case 4 -> desk.match(RandomSteps.tradeId(random), RandomSteps.tradeId(random));
          default -> {
            Trade trade = RandomSteps.trade(random);
            desk.capture(List.of(trade));
            anyDesk().capture(List.of(Samples.mirrored(trade)));
          }
        }
      } catch (TallystickException refused) {
        assertThat(refused.code())
            .isNotEqualTo("invariant_broken")
            .isNotEqualTo("transfer_refused");
      }
    }

    /**
     * Checks in the ledger that a settled trade has paid each leg once, and any other trade none.
     */
    void bothLegsOrNone() {
      Map<Id, List<Long>> paid = new HashMap<>();
      ledger.transfers(0, Long.MAX_VALUE, settled -> addLeg(settled, paid));
      Ids ids = new Ids();
      for (TradeView view : views(desks.get(0)).values()) {
        assertThat(paid.getOrDefault(ids.trade(view.trade().id()), List.of()))
            .isEqualTo(
                view.state() == TradeState.SETTLED
                    ? List.of(view.trade().paidAmount())
                    : List.of());
      }
    }
  }

  private static Map<String, TradeView> views(ClubDesk desk) {
    Map<String, TradeView> views = new HashMap<>();
    desk.book().trades().forEach(view -> views.put(view.trade().id().toString(), view));
    return views;
  }

  private static void addLeg(Settled settled, Map<Id, List<Long>> paid) {
    if (settled.code() == Code.LEG) {
      paid.computeIfAbsent(settled.data().data128(), id -> new ArrayList<>())
          .add(settled.movement().amount());
    }
  }
}

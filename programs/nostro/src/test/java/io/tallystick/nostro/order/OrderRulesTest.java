package io.tallystick.nostro.order;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.event.BankIds;
import io.tallystick.nostro.event.order.OrderChanged;
import io.tallystick.nostro.order.OrderEvent.Kind;
import io.tallystick.nostro.order.OrderRules.Effect;
import io.tallystick.program.ledger.Ops;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The state machine of an order of 400. */
final class OrderRulesTest {
  private static final long AMOUNT = 400;

  /**
   * The last three columns describe the last event: the amount of the open item that it leaves
   * ("order" if the order itself is one), its alarm, and what the bank has yet to book.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # events                            | state    | refund | item  | alarm | unbooked
          ACCEPTANCE                          | ACCEPTED |   0 |       | false | -400
          ACCEPTANCE SETTLEMENT DEBIT:400     | EXECUTED |   0 |       | false |    0
          DEBIT:400 ACCEPTANCE SETTLEMENT     | EXECUTED |   0 |       | false |    0
          # rejections
          REJECTION                           | REJECTED | 400 |       | false |    0
          ACCEPTANCE REJECTION REJECTION      | REJECTED | 400 |       | false |    0
          REJECTION SETTLEMENT                | REJECTED | 400 |       | true  |    0
          REJECTION RETURN:400                | REJECTED | 400 |       | false |    0
          DUPLICATE                           | ORDERED  |   0 | order | false | -400
          DUPLICATE SETTLEMENT                | ACCEPTED |   0 | order | false | -400
          SETTLEMENT ACCEPTANCE REJECTION     | ACCEPTED |   0 | order | false | -400
          DUPLICATE DEBIT:400                 | EXECUTED |   0 |       | false |    0
          DUPLICATE REJECTION                 | REJECTED | 400 |       | false |    0
          DUPLICATE REJECT                    | REJECTED | 400 |       | false |    0
          DUPLICATE RETURN:400                | RETURNED | 400 |       | false |    0
          AMBIGUOUS_REJECTION                 | ORDERED  |   0 | order | false | -400
          AMBIGUOUS_REJECTION DEBIT:400       | EXECUTED |   0 |       | false |    0
          AMBIGUOUS_REJECTION REJECT          | REJECTED | 400 |       | false |    0
          DEBIT:400 REJECTION                 | EXECUTED |   0 |       | true  |    0
          DEBIT:400 DUPLICATE                 | EXECUTED |   0 |       | true  |    0
          DEBIT:400 REJECT                    | EXECUTED |   0 |       | false |    0
          # cancellations
          CANCELLATION CANCELLATION REJECTION | REJECTED | 400 |       | false |    0
          DUPLICATE CANCELLATION              | REJECTED | 400 |       | false |    0
          SETTLEMENT CANCELLATION             | ACCEPTED |   0 |       | false | -400
          DEBIT:400 CANCELLATION              | EXECUTED |   0 |       | false |    0
          CANCELLATION DEBIT:400              | REJECTED | 400 |       | true  |  400
          CANCELLATION DEBIT:400 CREDIT:385   | REJECTED | 400 |   -15 | false |    0
          CANCELLATION DEBIT:400 DEBIT:400    | REJECTED | 400 |  -400 | true  |  400
          CANCELLATION DEBIT:400 CONFIRM      | EXECUTED |   0 |       | false |    0
          CANCELLATION CREDIT:400 DEBIT:400   | REJECTED | 400 |       | false |    0
          # returns
          DEBIT:400 RETURN:385                | RETURNED | 385 |       | false |  385
          DEBIT:400 RETURN:385 CREDIT:385     | RETURNED | 385 |       | false |    0
          DEBIT:400 CREDIT:385 RETURN:385     | RETURNED | 385 |       | false |    0
          DEBIT:400 RETURN:400 CREDIT:385     | RETURNED | 400 |   -15 | false |    0
          DEBIT:400 RETURN:385 CREDIT:400     | RETURNED | 385 |    15 | false |    0
          DEBIT:400 CREDIT:385 RETURN:400     | RETURNED | 385 |       | true  |    0
          DEBIT:400 CREDIT:410                | RETURNED | 400 |    10 | false |    0
          DEBIT:400 RETURN:410                | RETURNED | 400 |       | false |  400
          DEBIT:400 RETURN:0                  | RETURNED |   0 |       | true  |    0
          DEBIT:400 RETURN:0 CREDIT:390       | RETURNED | 390 |       | false |    0
          DEBIT:400 CREDIT:400 CREDIT:400     | RETURNED | 400 |   400 | true  |    0
          RETURN:385                          | RETURNED | 385 |       | false |  -15
          RETURN:385 REJECT                   | REJECTED | 400 |       | false |    0
          CREDIT:400                          | RETURNED | 400 |       | false | -400
          RETURN:400 REJECTION DEBIT:400      | RETURNED | 400 |       | false |  400
          DEBIT:400 RETURN:400 CONFIRM        | EXECUTED |   0 |       | false |    0
          DEBIT:400 CREDIT:400 CONFIRM        | RETURNED | 400 |       | false |    0
          # debits
          REJECTION DEBIT:400                 | REJECTED | 400 |  -400 | true  |    0
          REJECTION CREDIT:400                | REJECTED | 400 |   400 | true  |    0
          DEBIT:400 DEBIT:400                 | EXECUTED |   0 |  -400 | true  |    0
          RETURN:400 DEBIT:400 DEBIT:400      | RETURNED | 400 |  -400 | true  |  400
          DEBIT:415                           | ORDERED  |   0 |  -415 | false | -400
          DEBIT:415 REJECTION                 | ORDERED  |   0 | order | false | -400
          DEBIT:415 MATCH:415                 | EXECUTED |   0 |   -15 | false |    0
          DEBIT:15 REJECTION                  | REJECTED | 400 |       | false |    0
          DEBIT:400 UNDO_DEBIT REJECTION      | ACCEPTED |   0 | order | false | -400
          DEBIT:400 CREDIT:400 UNDO_CREDIT    | RETURNED | 400 |       | false |  400
          """)
  void eventsLeadTo(
      String events, OrderState state, long refund, String item, boolean isAlarm, long unbooked) {
    OrderProgress progress = OrderProgress.NEW;
    Effect last = null;
    for (String text : events.split(" +")) {
      String[] parts = (text + ":0").split(":", -1);
      OrderEvent event = new OrderEvent(Kind.valueOf(parts[0]), Long.parseLong(parts[1]));
      last = OrderRules.decide(AMOUNT, progress, event);
      progress = last.next();
    }

    assertThat(progress.state()).isEqualTo(state);
    assertThat(progress.refunded()).isEqualTo(refund);
    String rest = last.rest() == 0 ? null : Long.toString(last.rest());
    assertThat(progress.isInDoubt() ? "order" : rest).isEqualTo(item);
    assertThat(last.isAlarm()).isEqualTo(isAlarm);
    assertThat(progress.unbooked(AMOUNT)).isEqualTo(unbooked);
  }

  /** Visits every reachable progress, with every event. */
  @Test
  void everyAmountIsAccountedForAndEveryOrderCanBeEnded() {
    List<OrderProgress> reached = new ArrayList<>(List.of(OrderProgress.NEW));
    Set<OrderProgress> seen = new HashSet<>(reached);
    for (int at = 0; at < reached.size(); at++) {
      OrderProgress now = reached.get(at);
      assertThat(canBeEnded(now)).as("%s can be ended", now).isTrue();
      assertThat(
              OrderChanged.of(
                      new OrderChanged("A/EUR/r", now, "")
                          .posting(new BankIds("fx"), Ops.none("a", "b"), 2))
                  .progress())
          .isEqualTo(now);
      for (Kind kind : Kind.values()) {
        for (long amount : List.of(15L, 385L, 400L, 415L)) {
          Effect effect = OrderRules.decide(AMOUNT, now, new OrderEvent(kind, amount));
          check(now, kind, amount, effect);
          if (seen.add(effect.next())) {
            reached.add(effect.next());
          }
        }
      }
    }
    assertThat(reached).hasSizeGreaterThan(30);
  }

  private static void check(OrderProgress now, Kind kind, long amount, Effect effect) {
    OrderProgress next = effect.next();
    long refund = next.refunded() - now.refunded();
    assertThat(next.refunded()).isBetween(0L, AMOUNT);
    if (now.refunded() > 0 && kind != Kind.CONFIRM && kind != Kind.REJECT) {
      assertThat(refund).as("%s after %s refunds again", kind, now).isZero();
    }
    long booked =
        switch (kind) {
          case DEBIT, MATCH -> -amount;
          case CREDIT -> amount;
          case UNDO_DEBIT -> now.isDebited() ? AMOUNT : 0;
          case UNDO_CREDIT -> now.isCredited() ? -now.refunded() : 0;
          default -> 0;
        };
    assertThat(booked + next.unbooked(AMOUNT) - now.unbooked(AMOUNT))
        .as("%s:%d after %s", kind, amount, now)
        .isEqualTo(refund + effect.rest());
  }

  private static boolean canBeEnded(OrderProgress progress) {
    OrderProgress now = progress;
    if (now.unbooked(AMOUNT) != 0) {
      for (Kind kind : List.of(Kind.UNDO_CREDIT, Kind.REJECT, Kind.CONFIRM)) {
        now = OrderRules.decide(AMOUNT, now, OrderEvent.of(kind)).next();
      }
    }
    return now.unbooked(AMOUNT) == 0 && !now.isInDoubt();
  }

  @ParameterizedTest
  @CsvSource({
    "ACTC, , ACCEPTANCE",
    "ACCP, , ACCEPTANCE",
    "ACSP, , ACCEPTANCE",
    "ACWC, , ACCEPTANCE",
    "ACSC, , SETTLEMENT",
    "ACCC, , SETTLEMENT",
    "RJCT, , REJECTION",
    "RJCT, AC04, REJECTION",
    "RJCT, AM05, DUPLICATE",
    "RJCT, NARR DUPL, DUPLICATE",
    "RJCT, DU04, DUPLICATE",
    "RJCT, DU05, DUPLICATE",
    "PDNG, ,",
    "RCVD, ,",
  })
  void anEventFollowsFromTheBanksStatus(String status, String reasons, Kind expected) {
    List<String> codes = reasons == null ? List.of() : List.of(reasons.split(" "));

    assertThat(OrderEvent.ofStatus(status, codes).map(OrderEvent::kind).orElse(null))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"REJECTED, DEBITED, true", "REJECTED, SETTLED, false", "RETURNED, DEBITED, false"})
  void aRefundIsInDoubtIfARejectedOrderWasDebited(
      OrderState state, OrderProgress.Fact fact, boolean isInDoubt) {
    OrderProgress refunded = new OrderProgress(state, 100, OrderProgress.NEW.facts()).with(fact);

    assertThat(refunded.isRefundInDoubt()).isEqualTo(isInDoubt);
    assertThat(refunded.with(OrderProgress.Fact.CREDITED).isRefundInDoubt()).isFalse();
  }
}

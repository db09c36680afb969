package io.tallystick.nostro.orderbook;

import io.tallystick.client.RowResult;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.event.order.RecallChanged;
import io.tallystick.nostro.message.OrderReturn;
import io.tallystick.nostro.message.OrderStatus;
import io.tallystick.nostro.message.OriginalOrder;
import io.tallystick.nostro.message.RecallAnswer;
import io.tallystick.nostro.money.Approvals;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.OrderEvent;
import io.tallystick.nostro.order.OrderEvent.Kind;
import io.tallystick.nostro.order.OrderRules;
import io.tallystick.nostro.order.OrderRules.Effect;
import io.tallystick.nostro.order.Recall;
import io.tallystick.nostro.order.RecallCase;
import io.tallystick.nostro.order.RecallStage;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Records a bank's status reports, returns and answers to recalls for the orders that they name.
 */
public final class OrderAnswers {
  private static final int ATTEMPTS_MAX = 5;

  private final MemberMoney money;
  private final OrderSearch search;

  /**
   * The result of a pacs.002, pacs.004 or camt.029.
   *
   * @param order as it is now; empty unless exactly one of this program's fits
   * @param alarm a sentence for the operator; empty if the answer is routine
   */
  public record OrderAnswer(Optional<Placed> order, String alarm) {}

  OrderAnswers(MemberMoney money, OrderSearch search) {
    this.money = money;
    this.search = search;
  }

  /** Records a bank's pacs.002. */
  public OrderAnswer record(OrderStatus status) {
    List<Placed> orders = search.ofAnswer(status.original(), List.of());
    Optional<OrderEvent> event = OrderEvent.ofStatus(status.status(), status.reasons());
    if (orders.isEmpty() && status.status().equals("RJCT")) {
      return unplaced(status.original(), status.status());
    }
    if (orders.size() != 1 || event.isEmpty()) {
      return unrecorded(orders, status.status());
    }
    String why = (status.status() + ' ' + String.join(" ", status.reasons())).strip();
    Placed order = orders.get(0);
    boolean isAmbiguous =
        event.get().kind() == Kind.REJECTION
            && search.book().forgotten().mayRepeatLostOrder(order.order());
    return record(order, isAmbiguous ? OrderEvent.of(Kind.AMBIGUOUS_REJECTION) : event.get(), why);
  }

  /** Records a bank's pacs.004. */
  public OrderAnswer record(OrderReturn returned) {
    List<Placed> orders = search.ofAnswer(returned.original(), OrderSearch.amounts(returned));
    if (orders.isEmpty()) {
      return unplaced(returned.original(), "return");
    }
    if (orders.size() != 1) {
      return unrecorded(orders, "return");
    }
    Placed order = orders.get(0);
    boolean isSameCurrency = returned.currency().equals(order.order().payee().currency());
    OrderEvent event = new OrderEvent(Kind.RETURN, isSameCurrency ? returned.amount() : 0);
    return record(order, event, returned.reason());
  }

  /**
   * Records a bank's camt.029. The order's step comes first, and each of the two takes effect once,
   * so loading the file again completes an interrupted load.
   */
  public OrderAnswer record(RecallAnswer answer) {
    List<Placed> orders = search.ofRecall(answer);
    if (orders.size() != 1) {
      return orders.isEmpty()
          ? unplaced(answer.original(), answer.status())
          : unrecorded(orders, answer.status());
    }
    Placed order = orders.get(0);
    Optional<RecallStage> stage = RecallStage.ofStatus(answer.status());
    if (stage.isEmpty()) {
      return alarm(order, "the status \"" + answer.status() + "\" of a camt.029 changes nothing");
    }
    OrderAnswer result =
        stage.get() == RecallStage.ACCEPTED
            ? cancel(order, answer)
            : new OrderAnswer(Optional.of(order), "");
    return recordRecall(order, answer, stage.get())
        .filter(any -> result.alarm().isEmpty())
        .map(remark -> alarm(result.order().orElseThrow(), remark))
        .orElse(result);
  }

  /** Only our settlement bank can cancel an order. If a later bank has it, it is paid. */
  private OrderAnswer cancel(Placed order, RecallAnswer answer) {
    Nostro nostro = order.order().nostro();
    if (answer.sender().isEmpty() && order.progress().awaitsDebit()) {
      return alarm(order, "its cancellation lacks the sender's BIC; nothing is refunded");
    }
    boolean isOurBank =
        isSameBank(answer.sender(), nostro.bic())
            && answer.originators().stream()
                .allMatch(bic -> isSameBank(bic, nostro.bic()) || isSameBank(bic, nostro.ownBic()));
    if (!isOurBank || order.progress().isDebited()) {
      return new OrderAnswer(Optional.of(order), "");
    }
    boolean isAmbiguous = search.book().forgotten().mayRepeatLostOrder(order.order());
    Kind kind = isAmbiguous ? Kind.AMBIGUOUS_REJECTION : Kind.CANCELLATION;
    return record(order, OrderEvent.of(kind), answer.status());
  }

  private static boolean isSameBank(String bic, String other) {
    return bic.regionMatches(true, 0, other, 0, Nostro.BANK_LENGTH);
  }

  /** Returns what an operator should know about the answer. */
  private Optional<String> recordRecall(Placed order, RecallAnswer answer, RecallStage stage) {
    Recalls recalls = Recalls.approved(money);
    RecallHistory history = recalls.history(order);
    IntFunction<RecallChanged> step =
        number -> new RecallChanged(order.payOut(), number, stage, answer.reason(), answer.id());
    Optional<Integer> number =
        RecallCase.number(order.name(), answer.caseId())
            .or(() -> history.answeredBy(step.apply(0)));
    if (number.isEmpty()) {
      return Optional.of(
          "the bank answers a recall (%s) that this program has not sent"
              .formatted(answer.status()));
    }
    recalls.record(step.apply(number.get()));
    boolean isContradiction =
        stage == RecallStage.REFUSED
            && history.has(number.get(), RecallStage.ACCEPTED)
            && recalls.of(order).state() == Recall.State.OPEN;
    return isContradiction
        ? Optional.of("the bank has both accepted and refused its recall, which stays open")
        : Optional.empty();
  }

  private static OrderAnswer alarm(Placed order, String remark) {
    return new OrderAnswer(Optional.of(order), "order " + order.payOut() + ": " + remark);
  }

  private OrderAnswer unplaced(OriginalOrder original, String what) {
    List<String> similar = search.withReferenceOf(original).stream().map(Placed::payOut).toList();
    return new OrderAnswer(
        Optional.empty(),
        similar.isEmpty()
            ? ""
            : "the bank's answer (%s) changes nothing: it has the reference, but not the amount of %s"
                .formatted(what, String.join(", ", similar)));
  }

  private static OrderAnswer unrecorded(List<Placed> orders, String what) {
    if (orders.size() <= 1) {
      return new OrderAnswer(orders.stream().findFirst(), "");
    }
    return new OrderAnswer(
        Optional.empty(),
        "the bank's answer (%s) changes nothing, since it fits several orders: %s"
            .formatted(what, String.join(", ", orders.stream().map(Placed::payOut).toList())));
  }

  private OrderAnswer record(Placed found, OrderEvent event, String why) {
    Placed order = found;
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      Effect effect = OrderRules.decide(order.order().amount(), order.progress(), event);
      List<Posting> step = new OrderRows(money).step(order, effect.next(), why);
      String alarm =
          effect.remark().isEmpty() ? "" : "order " + order.payOut() + ": " + effect.remark();
      if (step.isEmpty()) {
        return new OrderAnswer(Optional.of(order), alarm);
      }
      List<RowResult> results = money.ledger().submit(Ops.chain(step)).join();
      order = search.book().find(order.payOut()).orElseThrow();
      if (results.get(0).isSettled()) {
        return new OrderAnswer(Optional.of(order), alarm);
      }
      if (!results.get(0).isTakenOtherwise()) {
        throw Approvals.refusal(results, "the next step of the order " + order.payOut());
      }
      // Another program has recorded a step since this one read the order.
    }
    throw BankError.ORDER_CHANGING.error(
        "the order %s changed while an answer was recorded; load the file again"
            .formatted(order.payOut()));
  }
}

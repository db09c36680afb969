package io.tallystick.nostro.orderbook;

import io.tallystick.base.TallystickException;
import io.tallystick.client.RowResult;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.event.BankEvents;
import io.tallystick.nostro.event.order.RecallChanged;
import io.tallystick.nostro.money.Approvals;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.Recall;
import io.tallystick.nostro.order.RecallStage;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.program.event.EventReader;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The recalls of a program's orders as of one moment: later changes need another {@link #read}. Not
 * thread-safe.
 */
public final class Recalls {
  private final MemberMoney money;
  private final Map<String, RecallHistory> histories;

  /** The pay-outs whose recall waits for approval. */
  private final Set<String> requested;

  private Recalls(MemberMoney money, OrderBook book, Set<String> requested) {
    this.money = money;
    this.requested = requested;
    this.histories = book.catchUp().query(OrderIndex::recalls);
  }

  public static Recalls read(MemberMoney money) {
    return read(money, OrderBook.of(money));
  }

  static Recalls read(MemberMoney money, OrderBook book) {
    Recalls approved = new Recalls(money, book, Set.of());
    if (approved.histories.values().stream()
        .noneMatch(history -> history.has(history.nextNumber(), RecallStage.REQUESTED))) {
      return approved;
    }
    Set<String> requested =
        money.ledger().awaitingApproval().stream()
            .filter(row -> row.movement().equals(money.none()))
            .flatMap(row -> EventReader.tolerant(BankEvents::read).read(row).stream())
            .flatMap(
                event ->
                    event instanceof RecallChanged step && step.stage() == RecallStage.APPROVED
                        ? Stream.of(step.payOut())
                        : Stream.empty())
            .collect(Collectors.toSet());
    // The book is read again, or a recall that was approved meanwhile would be missed.
    return new Recalls(money, book, requested);
  }

  /** Leaves out the requests that wait for approval. */
  public static Recalls approved(MemberMoney money) {
    return new Recalls(money, OrderBook.of(money), Set.of());
  }

  /** Makes no request to the ledger. */
  public Recall of(Placed order) {
    if (order.progress().refunded() > 0 && !order.progress().isRefundInDoubt()) {
      return Recall.NONE;
    }
    RecallHistory history = history(order);
    if (history.open().isEmpty() && requested.contains(order.payOut())) {
      return Recall.AWAITING_APPROVAL;
    }
    return history.latest().map(step -> Recall.of(step.stage(), step.reason())).orElse(Recall.NONE);
  }

  RecallHistory history(Placed order) {
    return histories.getOrDefault(order.payOut(), RecallHistory.NONE);
  }

  /**
   * Requests a recall, unless one is open. A server writes it once it is approved.
   *
   * @throws TallystickException {@code order_does_not_fit} if the order has failed already
   */
  public PaymentOutcome request(Placed order, String who) {
    if (order.state().isMoneyBack()) {
      throw BankError.ORDER_DOES_NOT_FIT.error(
          "the order %s is %s, so there is nothing to recall"
              .formatted(order.payOut(), order.state().text()));
    }
    if (history(order).open().isPresent()) {
      return PaymentOutcome.DONE_BEFORE;
    }
    int number = history(order).nextNumber();
    RecallChanged step =
        new RecallChanged(order.payOut(), number, RecallStage.APPROVED, "requested by " + who, "");
    Evidence evidence =
        Evidence.NONE.and(
            "Recall %d asks %s to cancel or return the payment of %s to %s, UETR %s."
                .formatted(
                    number,
                    order.order().nostro().bic(),
                    money.text(order.order().amount(), order.order().payee().currency()),
                    order.order().payee().member(),
                    order.name().uetr()));
    record(step.next(RecallStage.REQUESTED, ""));
    return Approvals.request(money, List.of(row(step)), evidence)
        ? PaymentOutcome.DONE
        : PaymentOutcome.WAITING;
  }

  /** The row that closes an order's open recall; empty without one. */
  List<Posting> closing(Placed order, String why) {
    return history(order).open().stream()
        .map(open -> row(open.next(RecallStage.CLOSED, why)))
        .toList();
  }

  /** The latest step of each approved recall whose file is not known to be written. */
  public List<RecallChanged> unwritten() {
    return histories.values().stream()
        .flatMap(history -> history.latest().stream())
        .filter(step -> step.stage() == RecallStage.APPROVED || step.stage() == RecallStage.BEGUN)
        .toList();
  }

  /** Returns false if the recall had reached this stage before. */
  public boolean record(RecallChanged step) {
    List<RowResult> results = money.ledger().submit(List.of(row(step))).join();
    if (!results.get(0).isSettled() && !results.get(0).isTakenOtherwise()) {
      throw Approvals.refusal(results, "a step of the recall of " + step.payOut());
    }
    return results.get(0).isCreated();
  }

  /** The transfer by which a recall has reached a stage. */
  public Settled transfer(RecallChanged step) {
    return money.ledger().find(row(step).id()).orElseThrow();
  }

  private Posting row(RecallChanged step) {
    return step.posting(money.ids(), money.none());
  }
}

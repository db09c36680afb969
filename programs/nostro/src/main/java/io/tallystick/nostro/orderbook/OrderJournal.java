package io.tallystick.nostro.orderbook;

import io.tallystick.nostro.order.OrderName;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Projection;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An index of a program's orders. Their records credit {@code control}, whose history is short
 * compared with a nostro account's. Old, finished orders are read again only for a search that may
 * find one. Thread-safe: a change replaces a pay-out's records.
 */
public final class OrderJournal {
  private final Ledger ledger;
  private final OrderIndex.Definition definition;
  private final Projection<OrderIndex> orders;

  /** All orders, from such a search until {@link #release}. */
  private Optional<Projection<OrderIndex>> recalled = Optional.empty();

  /**
   * An order that an operator has asked for. A pay-out has several if its amount or the tables
   * changed before its money moved.
   *
   * @param requestedNs when it was last requested or approved
   * @param approvedNs empty until it is approved
   */
  record Request(PaymentOrder order, long requestedNs, OptionalLong approvedNs) {}

  /** The records of one pay-out. */
  static final class Records {
    final String payOut;

    /** By the order's digest. */
    final Map<Id, Request> requests = new LinkedHashMap<>();

    final List<Settled> steps = new ArrayList<>();

    /** All its transfers, for snapshots. */
    final List<Settled> rows = new ArrayList<>();

    /** Linked with the money. Orders of releases up to b8628f67 have none. */
    Optional<Settled> turn = Optional.empty();

    boolean isWithdrawn;

    Records(String payOut) {
      this.payOut = payOut;
    }

    Records copy() {
      Records copy = new Records(payOut);
      copy.requests.putAll(requests);
      copy.steps.addAll(steps);
      copy.rows.addAll(rows);
      copy.turn = turn;
      copy.isWithdrawn = isWithdrawn;
      return copy;
    }

    boolean isApproved() {
      return requests.values().stream().anyMatch(request -> request.approvedNs().isPresent());
    }

    boolean uses(Nostro nostro) {
      return requests.values().stream()
          .anyMatch(request -> request.order().nostro().name().equals(nostro.name()));
    }
  }

  OrderJournal(Ledger ledger, OrderIndex.Definition definition) {
    this.ledger = ledger;
    this.definition = definition;
    this.orders = new Projection<>(ledger, definition);
  }

  synchronized void catchUp() {
    orders.catchUp();
    orders.saveIfDue();
    recalled.ifPresent(Projection::catchUp);
  }

  /** Frees the memory of the old orders. */
  synchronized void release() {
    recalled = Optional.empty();
  }

  private OrderIndex whole() {
    if (recalled.isEmpty()) {
      recalled =
          Optional.of(
              new Projection<>(
                  ledger, new OrderIndex.Definition(definition.debited(), /* isWhole= */ true)));
    }
    return recalled.get().state();
  }

  /** The pay-outs in memory, which include all that are not finished. */
  synchronized List<Records> all() {
    return orders.state().all();
  }

  /** One of {@link #all}. */
  synchronized Optional<Records> find(String payOut) {
    return orders.state().find(payOut);
  }

  synchronized boolean isEmpty() {
    return orders.state().hasNoOrders();
  }

  /** The pay-out with this {@link OrderName#number}, however old. */
  synchronized Optional<String> numbered(long number) {
    return (orders.state().mayLack(number) ? whole() : orders.state()).numbered(number);
  }

  /** Pay-outs with this reference, as typed or as sent, however old. */
  synchronized List<String> withReference(String reference) {
    return (orders.state().mayLack(reference) ? whole() : orders.state()).withReference(reference);
  }

  /** The number of the last order from an account; 0 before the first. */
  synchronized int lastTurn(Nostro nostro) {
    return orders.state().lastTurn(nostro.name());
  }
}

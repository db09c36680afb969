package io.tallystick.nostro.orderbook;

import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** What the records of one pay-out state. {@link OrderIndex} changes only a {@link #copy}. */
public final class PayOutRecords {
  final String payOut;

  /** By the order's digest. */
  final Map<Id, Request> requests = new LinkedHashMap<>();

  /** All its transfers, for snapshots. */
  final List<Settled> rows = new ArrayList<>();

  /**
   * Empty until its turn, which is linked with the money. Orders of releases up to b8628f67 have no
   * turn.
   */
  Optional<Placed> placed = Optional.empty();

  boolean isWithdrawn;
  boolean wasInRun;

  /**
   * An order that an operator has asked for. A pay-out has several if its amount or the tables
   * changed before its money moved.
   *
   * @param requestedNs when it was last requested or approved
   * @param approvedNs empty until it is approved
   * @param run the tag of the payment run whose approval it awaits; 0 for none
   */
  record Request(
      PaymentOrder order, Id digest, long requestedNs, OptionalLong approvedNs, long run) {}

  PayOutRecords(String payOut) {
    this.payOut = payOut;
  }

  PayOutRecords copy() {
    PayOutRecords copy = new PayOutRecords(payOut);
    copy.requests.putAll(requests);
    copy.rows.addAll(rows);
    copy.placed = placed;
    copy.isWithdrawn = isWithdrawn;
    copy.wasInRun = wasInRun;
    return copy;
  }

  /** Whether a release without turns may have placed it. */
  boolean mayBeFormer() {
    return placed.isEmpty()
        && !isWithdrawn
        && !wasInRun
        && requests.values().stream().anyMatch(request -> request.approvedNs().isPresent());
  }

  /** Whether it was requested and paid without a nostro account. */
  boolean isAdvised() {
    return requests.values().stream().anyMatch(request -> request.order().isAdvice())
        && rows.stream().anyMatch(row -> row.code() == Codes.PAY_OUT_FILE);
  }

  boolean uses(Nostro nostro) {
    return requests.values().stream()
        .anyMatch(request -> request.order().nostro().name().equals(nostro.name()));
  }

  long changedNs() {
    return rows.get(rows.size() - 1).timestampNs();
  }

  /** Whether it is withdrawn, or the bank has nothing left to book or answer. */
  boolean isFinished() {
    return isWithdrawn || placed.filter(order -> order.progress().isOver()).isPresent();
  }

  boolean isWithdrawnAfter(long timestampNs) {
    return rows.stream()
        .anyMatch(
            row -> row.code() == Codes.BANK_ORDER_WITHDRAWN && row.timestampNs() > timestampNs);
  }
}

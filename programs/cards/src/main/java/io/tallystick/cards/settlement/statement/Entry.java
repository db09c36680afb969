package io.tallystick.cards.settlement.statement;

import io.tallystick.cards.scheme.event.clearing.RecordCleared;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Settled;
import java.time.LocalDate;

/**
 * Total of all transfers of one kind, counterparty, direction and dates. The days are those of the
 * currency's settlement system.
 *
 * @param kind name of the kind, such as {@code SALE}
 * @param counterparty short name of the other member; empty if there is none
 * @param reversal whether they reverse earlier transfers
 * @param booked day of the booking
 * @param value value date
 * @param count number of transfers
 * @param amount minor units: positive for credits
 */
public record Entry(
    String kind,
    String counterparty,
    boolean reversal,
    LocalDate booked,
    LocalDate value,
    long count,
    long amount) {
  /** One transfer that debited or credited the position of a statement. */
  static Entry of(Settled settled, StatementHead head, boolean isCredit) {
    Movement movement = settled.movement();
    // A member's own settlement account is not a counterparty.
    String other = isCredit ? movement.debit() : movement.credit();
    // The value date of payments is the day on which they move; that of sales and fees, the day on
    // which their window settles.
    boolean isPayment = settled.code() == Code.SETTLEMENT || settled.code() == Code.COVERED_DEBT;
    LocalDate booked = head.day(isPayment ? settled.time() : head.period().to());
    return new Entry(
        Code.name(settled.code()),
        other.startsWith("pos:") ? Accounts.memberOf(other) : "",
        RecordCleared.isReversal(settled),
        booked,
        isPayment ? booked : head.period().settlementDay().orElse(booked),
        1,
        isCredit ? movement.amount() : -movement.amount());
  }

  Entry plus(Entry other) {
    return new Entry(
        kind, counterparty, reversal, booked, value, count + other.count, amount + other.amount);
  }
}

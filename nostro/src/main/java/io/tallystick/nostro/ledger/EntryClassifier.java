package io.tallystick.nostro.ledger;

import io.tallystick.nostro.ledger.EntryNote.Purpose;
import io.tallystick.nostro.message.BankEntry;
import io.tallystick.nostro.message.Side;
import io.tallystick.nostro.table.Nostro;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides what a bank's entry is: a member's pay-in or its reversal, the execution or return of a
 * payment order, or an open item.
 */
final class EntryClassifier {
  private final BankTables tables;
  private final Nostro nostro;
  private final BookedEntries booked;
  private final OrderBook orders;
  private final TypedPayIns typed;

  /** An entry's purpose, and the member or pay-out it belongs to. */
  record Decision(Purpose purpose, String subject) {
    private static final Decision OPEN = new Decision(Purpose.OPEN, "");
    private static final Decision BATCH = new Decision(Purpose.BATCH, "");
  }

  EntryClassifier(
      BankTables tables, Nostro nostro, BookedEntries booked, OrderBook orders, TypedPayIns typed) {
    this.tables = tables;
    this.nostro = nostro;
    this.booked = booked;
    this.orders = orders;
    this.typed = typed;
  }

  Decision decide(BankEntry entry) {
    if (!entry.details().isEmpty()) {
      return Decision.BATCH;
    }
    return order(entry)
        .orElseGet(() -> entry.side() == Side.CREDIT ? credit(entry) : reversal(entry));
  }

  /**
   * An entry that references an order is its execution or return, never a pay-in. If the bank's
   * return message was processed before, the member's money does not move again.
   */
  private Optional<Decision> order(BankEntry entry) {
    Purpose placed = entry.side() == Side.DEBIT ? Purpose.ORDER_EXECUTED : Purpose.ORDER_RETURNED;
    return orders
        .entry(nostro, entry, entry.isReversal() || entry.isReturn(), "")
        .map(order -> order.isPlaced() ? new Decision(placed, order.payOut()) : Decision.OPEN);
  }

  private Decision credit(BankEntry entry) {
    Optional<String> member =
        entry.isReversal() ? Optional.empty() : tables.payers(nostro.currency()).payer(entry);
    if (member.isEmpty()) {
      return Decision.OPEN;
    }
    boolean isTyped = typed.has(member.get(), entry.amount());
    return new Decision(isTyped ? Purpose.PERHAPS_TYPED : Purpose.PAY_IN, member.get());
  }

  private Decision reversal(BankEntry entry) {
    return (entry.isReversal() ? creditTakenBack(entry) : Optional.<String>empty())
        .map(member -> new Decision(Purpose.PAY_IN_TAKEN_BACK, member))
        .orElse(Decision.OPEN);
  }

  /**
   * The member whose pay-in is reversed: the reversal names the credit's reference, or the member
   * has paid in this amount.
   */
  private Optional<String> creditTakenBack(BankEntry reversal) {
    List<EntryNote> payIns =
        booked.withAmount(Side.CREDIT, reversal.amount()).stream()
            .map(credit -> EntryNote.read(credit.note()))
            .filter(credit -> credit.purpose() == Purpose.PAY_IN)
            .toList();
    List<String> named = new ArrayList<>(reversal.uniqueReferences());
    named.addAll(reversal.references());
    Optional<String> byReference =
        payIns.stream()
            .filter(
                credit -> named.contains(credit.bankReference()) || named.contains(credit.uetr()))
            .map(EntryNote::subject)
            .findFirst();
    return byReference.or(
        () ->
            tables
                .payers(nostro.currency())
                .payer(reversal)
                .filter(
                    member -> payIns.stream().anyMatch(credit -> credit.subject().equals(member))));
  }
}

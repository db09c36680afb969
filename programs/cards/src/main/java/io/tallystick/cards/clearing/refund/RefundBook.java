package io.tallystick.cards.clearing.refund;

import io.tallystick.cards.clearing.dispute.Sale;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.presentment.Original;
import io.tallystick.cards.scheme.presentment.RecordTransfers;
import io.tallystick.program.ledger.Posting;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Judges refunds and reversals in order, each after those that it has accepted. */
public final class RefundBook {
  private final RefundRules rules;
  private final Map<String, Sale> named;
  private final Map<NamedSale, RefundTotal> totals;
  private final Map<String, RefundRoom> rooms;
  private final Map<Integer, Long> toKeptCards;
  private final Map<NamedSale, Long> changes = new LinkedHashMap<>();

  /**
   * The original credit that a refund presents.
   *
   * @param covers whether the refund is within the approved amount, so that no limit stops it
   * @param released minor units of reservation that the refund ends
   */
  public record Credit(boolean covers, long released) {
    public static final Credit NONE = new Credit(false, 0);
  }

  /**
   * @param named by ARN, the cleared records that the refunds and reversals name
   * @param totals of every sale that they concern
   * @param rooms of the sender, by currency with a {@code stop_at}
   * @param toKeptCards by line, the records that credit a kept card, each with the minor units of
   *     unbacked credit that it reverses
   */
  public RefundBook(
      RefundRules rules,
      Map<String, Sale> named,
      Map<NamedSale, RefundTotal> totals,
      Map<String, RefundRoom> rooms,
      Map<Integer, Long> toKeptCards) {
    this.rules = rules;
    this.named = named;
    this.totals = totals;
    this.rooms = new HashMap<>(rooms);
    this.toKeptCards = toKeptCards;
  }

  /** The sale whose total a record changes or depends on. */
  public static Optional<NamedSale> saleOf(RecordTransfers refund, Map<String, Sale> named) {
    Presentment record = refund.presentment();
    if (!record.reversal()) {
      return NamedSale.by(refund);
    }
    Original reversed = named.get(record.reversedArn()).original();
    return record.kind().isDebit()
        ? Optional.of(NamedSale.of(record.reversedArn(), reversed))
        : NamedSale.by(reversed.principal());
  }

  /** Counts a record, unless it is rejected. */
  public Optional<Rejection> add(RecordTransfers refund, Credit credit) {
    Presentment record = refund.presentment();
    boolean isOfSale = record.kind().isDebit();
    long amount = record.reversal() && !isOfSale ? -record.amount() : record.amount();
    long debit = amount - refund.feeOfSender() - credit.released();
    long setOff = toKeptCards.getOrDefault(record.line(), debit);
    Optional<NamedSale> sale = saleOf(refund, named);
    Optional<Rejection> rejection =
        record.reversal() && !isOfSale
            ? rules.refuseLate(record, named.get(record.reversedArn()).original())
            : sale.flatMap(one -> refuseBySale(record, one))
                .or(
                    () ->
                        credit.covers() ? Optional.empty() : refuseByLimit(record, debit, setOff));
    if (rejection.isEmpty()) {
      if (!isOfSale) {
        sale.ifPresent(one -> changes.merge(one, amount, Long::sum));
      }
      rooms.computeIfPresent(record.currency(), (currency, room) -> room.after(debit, setOff));
    }
    return rejection;
  }

  private Optional<Rejection> refuseBySale(Presentment record, NamedSale sale) {
    long refunded = totals.get(sale).after(changes.getOrDefault(sale, 0L));
    return record.reversal()
        ? rules.refuseRefunded(record, refunded)
        : rules.refuseBySale(record, Optional.ofNullable(named.get(sale.arn())), refunded);
  }

  /** A record that is set off in full uses no backed credit, so it may use any. */
  private Optional<Rejection> refuseByLimit(Presentment record, long debit, long setOff) {
    return Optional.ofNullable(rooms.get(record.currency()))
        .map(room -> room.after(debit, setOff))
        .flatMap(
            room ->
                rules.refuseByLimit(
                    record, room.unfunded(), debit > setOff ? Math.max(0, room.unbacked()) : 0));
  }

  /** Stores the totals that have changed. */
  public List<Posting> totals(Ids ids) {
    return changes.entrySet().stream()
        .map(change -> totals.get(change.getKey()).change(change.getValue(), ids))
        .toList();
  }
}

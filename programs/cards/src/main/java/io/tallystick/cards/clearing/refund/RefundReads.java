package io.tallystick.cards.clearing.refund;

import io.tallystick.cards.clearing.dispute.Sale;
import io.tallystick.cards.clearing.dispute.Sales;
import io.tallystick.cards.scheme.card.RecordRows;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.ledger.Lookups;
import io.tallystick.cards.scheme.presentment.Original;
import io.tallystick.cards.scheme.presentment.Originals;
import io.tallystick.cards.scheme.presentment.RecordTransfers;
import io.tallystick.cards.scheme.presentment.TakenFile;
import io.tallystick.cards.scheme.table.Cap;
import io.tallystick.cards.scheme.window.Exposure;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads what {@link RefundRules} require for hundreds of records at a time. Not thread-safe. */
public final class RefundReads {
  private final Ledger ledger;
  private final TakenFile file;
  private final RefundRules rules;
  private final RefundTotals totals;
  private final UnbackedSales unbacked;
  private final LaterSales laterSales;
  private boolean areSalesCleared;

  /** Clears the file's sales ahead of their turn, since a refund may precede its sale. */
  public interface LaterSales {
    void book() throws IOException;
  }

  public RefundReads(
      Ledger ledger,
      TakenFile file,
      RefundRules rules,
      RefundTotals totals,
      UnbackedSales unbacked,
      LaterSales laterSales) {
    this.ledger = ledger;
    this.file = file;
    this.rules = rules;
    this.totals = totals;
    this.unbacked = unbacked;
    this.laterSales = laterSales;
  }

  /**
   * The current state of all that the records concern.
   *
   * @param onKeptCards those of them that credit or charge a kept card
   */
  public RefundBook book(List<RecordTransfers> refunds, List<RecordTransfers> onKeptCards)
      throws IOException {
    List<Presentment> records = refunds.stream().map(RecordTransfers::presentment).toList();
    Map<String, Sale> named = named(records);
    List<NamedSale> sales =
        refunds.stream().flatMap(refund -> RefundBook.saleOf(refund, named).stream()).toList();
    Map<String, RefundRoom> rooms = new HashMap<>();
    Map<Integer, Long> toKeptCards = new HashMap<>();
    // In this order, a sale that clears in between makes no room.
    for (Map.Entry<String, Long> unfunded : unfunded(records).entrySet()) {
      String currency = unfunded.getKey();
      List<RecordTransfers> credits =
          onKeptCards.stream().filter(one -> credits(one.presentment(), currency)).toList();
      long unbackedCredits = 0;
      if (!credits.isEmpty() && !fitAnyway(refunds, currency, unfunded.getValue())) {
        UnbackedSales.Unsettled unsettled = unbacked.read(file.member(), currency);
        unbackedCredits = unsettled.unbacked();
        credits.forEach(one -> toKeptCards.put(one.line(), 0L));
        toKeptCards.putAll(reversedParts(credits, unsettled));
      }
      rooms.put(currency, new RefundRoom(unfunded.getValue(), unbackedCredits));
    }
    return new RefundBook(rules, named, totals.read(sales), rooms, toKeptCards);
  }

  private static boolean credits(Presentment record, String currency) {
    return record.currency().equals(currency) && record.kind().isDebit() == record.reversal();
  }

  /**
   * Whether the {@code stop_at} has room for all records even if no unsettled credit is backed. The
   * exact figure takes a read of every unsettled record of the acquirer, and this one of two
   * balances.
   */
  private boolean fitAnyway(List<RecordTransfers> refunds, String currency, long unfunded) {
    long debits =
        refunds.stream()
            .filter(one -> one.presentment().currency().equals(currency))
            .mapToLong(one -> one.principal().amount() + one.interchange().amount())
            .sum();
    long room = rules.cap(currency).orElseThrow().stopAt() - unfunded - debits;
    return unbacked.atMost(file.member(), currency) <= room;
  }

  /** By line, the unbacked part of the unsettled sale that a record reverses. */
  private Map<Integer, Long> reversedParts(
      List<RecordTransfers> credits, UnbackedSales.Unsettled unsettled) {
    Ids ids = new Ids();
    List<RecordTransfers> reversals =
        credits.stream().filter(one -> one.presentment().reversal()).toList();
    Map<Integer, Long> parts = new HashMap<>();
    Lookups.settled(ledger, reversals, one -> RecordRows.originalId(one.presentment(), ids))
        .forEach(
            (one, charge) -> {
              long amount = one.presentment().amount();
              if (unsettled.includes().test(charge.timestampNs())) {
                parts.put(
                    one.line(),
                    RefundRoom.unbackedPart(
                        amount - one.feeOfSender(), amount, Optional.of(charge)));
              }
            });
    return parts;
  }

  private Map<String, Sale> named(List<Presentment> records) throws IOException {
    Set<String> arns =
        records.stream()
            .map(record -> record.reversal() ? record.reversedArn() : record.originalArn())
            .filter(arn -> !arn.isEmpty())
            .collect(Collectors.toSet());
    Map<String, Original> found = new Originals(ledger).find(arns);
    if (!areSalesCleared
        && arns.stream().anyMatch(arn -> !found.containsKey(arn) && rules.isOwn(arn))) {
      areSalesCleared = true;
      laterSales.book();
      return named(records);
    }
    return new Sales(ledger).read(found);
  }

  private Map<String, Long> unfunded(List<Presentment> records) {
    return records.stream()
        .map(Presentment::currency)
        .distinct()
        .flatMap(currency -> rules.cap(currency).stream())
        .collect(
            Collectors.toMap(
                Cap::currency, cap -> Exposure.read(ledger, cap, Ledger.NOW).unfunded()));
  }
}

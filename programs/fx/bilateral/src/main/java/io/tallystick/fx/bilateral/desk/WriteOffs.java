package io.tallystick.fx.bilateral.desk;

import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.book.Receipt;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.event.PaymentEvent;
import io.tallystick.fx.bilateral.event.ReceiptEvent;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Requests one approval for writing off several amounts. A repeat after it changes nothing. */
public final class WriteOffs {
  private final Decisions decisions;

  WriteOffs(Decisions decisions) {
    this.decisions = decisions;
  }

  /**
   * Ends the open rest of payables or receivables.
   *
   * @param legs each as its fixing and currency
   */
  public PaymentOutcome ofLegs(List<Map.Entry<FixingName, String>> legs) {
    List<Map.Entry<Fixing, Leg>> open = new ArrayList<>();
    for (Map.Entry<FixingName, String> one : new LinkedHashSet<>(legs)) {
      Fixing fixing = decisions.live(one.getKey());
      Leg leg = Decisions.leg(fixing, one.getValue());
      if (leg.isOpen()) {
        decisions.requireRouted(fixing);
        open.add(Map.entry(fixing, leg));
      } else {
        Decisions.repeated(
            leg.writtenOff() > 0,
            "the %s of %s is settled".formatted(leg.currency(), fixing.name()));
      }
    }
    return open.isEmpty()
        ? PaymentOutcome.DONE_BEFORE
        : decisions.request(
            "write-off",
            Summary.of(
                "Write off %d amounts",
                open.size(), open.stream().map(one -> one.getValue().open())),
            Evidence.NONE,
            key -> {
              // Two legs of one fixing have the same first claim.
              Set<Posting> rows = new LinkedHashSet<>();
              open.forEach(one -> rows.addAll(rows(one.getKey(), one.getValue(), key)));
              return List.copyOf(rows);
            });
  }

  private static List<Posting> rows(Fixing fixing, Leg leg, String key) {
    Posting event =
        new PaymentEvent.WrittenOff(fixing.name(), leg.open())
            .posting(key + '/' + leg.changedNs() + '/' + fixing.has(Fixing.Mark.BEGUN));
    List<Posting> rows = new ArrayList<>(List.of(event));
    rows.addAll(BilateralRows.claimFirst(fixing));
    rows.add(BilateralRows.claim(fixing, leg));
    rows.add(
        BilateralRows.writeOff(
            fixing.name().counterparty(),
            leg.open().with(-leg.open().minor()),
            KeyedIds.hex(event.id())));
    return rows;
  }

  /** Ends the rest of receipts: the bank keeps a credit, or bears a debit. */
  public PaymentOutcome ofReceipts(List<String> items) {
    List<Receipt> open = new ArrayList<>();
    for (Receipt receipt : items.stream().map(decisions::receipt).distinct().toList()) {
      if (receipt.isOpen()) {
        open.add(receipt);
      } else {
        Decisions.repeated(receipt.ended() > 0, "the entry " + receipt.name() + " is used up");
      }
    }
    return open.isEmpty()
        ? PaymentOutcome.DONE_BEFORE
        : decisions.request(
            "write-off",
            Summary.of("Write off %d entries", open.size(), open.stream().map(Receipt::rest)),
            new Evidence(
                open.stream()
                    .flatMap(one -> Decisions.evidence(one).sentences().stream())
                    .toList()),
            key -> open.stream().flatMap(one -> rows(one, key).stream()).toList());
  }

  private static List<Posting> rows(Receipt receipt, String key) {
    Posting event =
        new ReceiptEvent.WrittenOff(receipt.counterparty(), receipt.name(), receipt.rest())
            .posting(key + '/' + receipt.changedNs());
    return List.of(
        event,
        BilateralRows.claim(receipt),
        BilateralRows.writeOff(receipt.counterparty(), receipt.rest(), KeyedIds.hex(event.id())));
  }
}

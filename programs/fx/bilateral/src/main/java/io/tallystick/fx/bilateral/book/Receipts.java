package io.tallystick.fx.bilateral.book;

import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.event.ReceiptEvent;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** One counterparty's receipts, and their effect on its fixings. */
final class Receipts {
  /** So that a repeat of the command that ended a receipt still finds it. */
  private static final Duration KEPT = Duration.ofDays(7);

  private final String counterparty;
  private final Map<FixingName, Fixing> fixings;
  private final Map<String, Receipt> receipts = new LinkedHashMap<>();

  /** The names of the open ones, which every order checks. */
  private final Set<String> open = new TreeSet<>();

  Receipts(String counterparty, Map<FixingName, Fixing> fixings) {
    this.counterparty = counterparty;
    this.fixings = fixings;
  }

  Collection<Receipt> all() {
    return Collections.unmodifiableCollection(receipts.values());
  }

  /** By name. */
  Stream<Receipt> open() {
    return open.stream().map(receipts::get);
  }

  Optional<Receipt> find(String name) {
    return Optional.ofNullable(receipts.get(name));
  }

  void put(Receipt receipt) {
    if (receipt.amount().minor() != 0) {
      receipts.put(receipt.name(), receipt);
      if (receipt.isOpen()) {
        open.add(receipt.name());
      } else {
        open.remove(receipt.name());
      }
    }
  }

  /** Drops the receipts that have ended long before a time, and that settle no fixing in memory. */
  void forget(long atNs) {
    receipts
        .values()
        .removeIf(
            one ->
                !one.isOpen()
                    && one.applied().isEmpty()
                    && one.changedNs() < atNs - KEPT.toNanos());
  }

  void apply(ReceiptEvent event, long atNs) {
    if (event instanceof ReceiptEvent.Booked booked) {
      book(booked.receipt(), booked.amount(), booked.remittance(), atNs);
    } else if (event instanceof ReceiptEvent.Undone undone) {
      long known = undo(undone.receipt(), atNs);
      derive(
          undone.amount().with(known - undone.amount().minor()),
          "reversal of the entry " + undone.receipt(),
          atNs);
    } else if (event instanceof ReceiptEvent.Applied applied) {
      settle(applied, atNs);
    } else if (event instanceof ReceiptEvent.Claimed claim) {
      fixings.computeIfPresent(
          claim.fixing(),
          (name, fixing) ->
              fixing
                  .leg(claim.amount().currency())
                  .map(leg -> fixing.with(leg.claiming(claim.amount().size())))
                  .orElse(fixing));
    } else if (event instanceof ReceiptEvent.Repaid repaid) {
      find(repaid.receipt()).ifPresent(receipt -> repay(receipt, repaid.terms(), atNs));
    } else if (event instanceof ReceiptEvent.WrittenOff off) {
      writeOff(off, atNs);
    }
  }

  void book(String name, Amount amount, String remittance, long atNs) {
    put(
        Receipt.of(
            receipts.containsKey(name) ? name(atNs) : name,
            counterparty,
            amount,
            remittance,
            atNs));
  }

  /** Adds money in the account that no entry of the bank names. Does nothing for 0. */
  void derive(Amount amount, String cause, long atNs) {
    book(name(atNs), amount, cause, atNs);
  }

  /** Shorter than the name of any entry of a bank, and short enough for an order's reference. */
  private static String name(long atNs) {
    return Long.toString(atNs % 100_000_000_000_000_000L, Character.MAX_RADIX);
  }

  /**
   * Removes a receipt, and reopens what it has settled.
   *
   * @return the minor units that it still stood for, negative for a debit; 0 if it is unknown
   */
  long undo(String name, long atNs) {
    Receipt receipt = receipts.remove(name);
    if (receipt == null) {
      return 0;
    }
    open.remove(name);
    for (Receipt.Part part : receipt.applied()) {
      Fixing fixing = fixings.get(part.fixing());
      Leg leg = fixing.leg(receipt.amount().currency()).orElseThrow();
      fixings.put(part.fixing(), fixing.with(leg.applying(-part.size(), atNs)));
    }
    return receipt.amount().sized(receipt.amount().size() - receipt.ended()).minor();
  }

  /**
   * Either side may have changed or gone since the event was decided, so it settles what is left.
   * Even if that is nothing, each side counts as changed, since the chain has used up its claim.
   */
  private void settle(ReceiptEvent.Applied event, long atNs) {
    Optional<Receipt> receipt = find(event.receipt());
    Optional<Leg> leg =
        Optional.ofNullable(fixings.get(event.fixing()))
            .flatMap(fixing -> fixing.leg(event.amount().currency()));
    long unsettled = leg.map(one -> one.open().size()).orElse(0L);
    long rest =
        receipt
            .filter(one -> leg.filter(one::fits).isPresent())
            .map(one -> one.rest().size())
            .orElse(0L);
    long size = Math.min(event.amount().size(), Math.min(unsettled, rest));
    leg.ifPresent(
        one ->
            fixings.put(
                event.fixing(), fixings.get(event.fixing()).with(one.applying(size, atNs))));
    receipt.ifPresent(one -> put(one.applying(event.fixing(), size, atNs)));
  }

  private void repay(Receipt receipt, FixingEvent.Made terms, long atNs) {
    Amount repaid = terms.amounts().get(0);
    boolean stands = receipt.rest().size() >= repaid.size() && !fixings.containsKey(terms.fixing());
    if (stands) {
      fixings.put(terms.fixing(), Fixing.of(terms, atNs));
    }
    put(receipt.ending(stands ? repaid.size() : 0, atNs));
  }

  private void writeOff(ReceiptEvent.WrittenOff event, long atNs) {
    Optional<Receipt> receipt =
        find(event.receipt()).filter(one -> one.rest().size() >= event.amount().size());
    receipt.ifPresentOrElse(
        one -> put(one.ending(event.amount().size(), atNs)),
        () ->
            derive(
                event.amount().with(-event.amount().minor()),
                "write-off of the reversed entry " + event.receipt(),
                atNs));
  }

  /** Changes the receipts that have settled a fixing. */
  void change(FixingName fixing, UnaryOperator<Receipt> change) {
    receipts.values().stream()
        .filter(one -> one.appliedTo(fixing) > 0)
        .map(change)
        .toList()
        .forEach(this::put);
  }
}

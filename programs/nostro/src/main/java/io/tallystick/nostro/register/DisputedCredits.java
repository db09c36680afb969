package io.tallystick.nostro.register;

import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.Correction;
import io.tallystick.nostro.match.NostroBooks;
import io.tallystick.nostro.match.Payer;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.match.Report;
import io.tallystick.nostro.order.PaymentOrder;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The money that the bank's corrections would take away, and that funds nothing until people have
 * decided. A pay-in of 90,000.00 that is corrected to 9,000.00 is disputed by 81,000.00.
 *
 * <p>Each open item counts by itself, with the worst of its possible outcomes, since people may
 * accept one correction and dismiss another. All amounts are minor units. Pure, and valid until the
 * books change.
 */
public final class DisputedCredits {
  /** By the key of an open item, its possible outcomes. */
  private final Map<String, List<Outcome>> byItem = new LinkedHashMap<>();

  private final LocalDate today;

  /**
   * @param today in the account's time zone. Credits of later value dates fund nothing anyway
   */
  DisputedCredits(NostroBooks books, LocalDate today) {
    this.today = today;
    for (Correction correction : Correction.all(books)) {
      byItem
          .computeIfAbsent(correction.item(), any -> new ArrayList<>())
          .add(new Outcome(correction));
    }
  }

  /** Each member's possible loss. Members that would lose nothing are left out. */
  public SortedMap<String, Long> byMember() {
    SortedMap<String, Long> all = new TreeMap<>();
    byItem
        .keySet()
        .forEach(item -> of(item).forEach((one, lost) -> all.merge(one, lost, Long::sum)));
    return all;
  }

  /** The same for the open item with this key. */
  public SortedMap<String, Long> of(String item) {
    SortedMap<String, Long> worst = new TreeMap<>();
    for (Outcome outcome : byItem.getOrDefault(item, List.of())) {
      outcome.members.forEach((member, lost) -> worst.merge(member, lost, Math::max));
    }
    worst.values().removeIf(lost -> lost <= 0);
    return worst;
  }

  /**
   * The possible loss of the account's cash, 0 or more.
   *
   * @param underWay the negative amounts of the orders that await their debit, which the cash lacks
   *     already
   */
  public long cash(List<Long> underWay) {
    return byItem.values().stream()
        .mapToLong(all -> all.stream().mapToLong(one -> one.cash(underWay)).reduce(0, Math::max))
        .sum();
  }

  /**
   * The credits that a correction lacks, with their disputed parts. A member's loss is spread over
   * its credits, and a credit of no member is disputed as a whole.
   */
  public Map<BankPayment, Long> credits() {
    Map<BankPayment, Long> all = new HashMap<>();
    for (List<Outcome> outcomes : byItem.values()) {
      outcomes.forEach(
          one -> one.credits().forEach((key, part) -> all.merge(key, part, Math::max)));
    }
    all.values().removeIf(part -> part == 0);
    return all;
  }

  /** The member whose balance has a payment's money now. */
  private static Optional<String> holder(BankPayment payment) {
    Placement at = payment.placement();
    if (at.place() == Place.TYPED) {
      return Optional.of(ManualPayIn.member(at)).filter(member -> !member.isEmpty());
    }
    if (at.place() == Place.ORDER && payment.amount() > 0 && !at.isForward()) {
      // A returned order has refunded the member with which its key begins.
      return Optional.of(at.subject().substring(0, at.subject().indexOf('/')))
          .filter(member -> !member.equals(PaymentOrder.PAYER));
    }
    return at.place().isOfMember() && !at.isForward()
        ? Optional.of(at.subject())
        : Optional.empty();
  }

  /** The losses of one correction. Gains are negative. */
  private final class Outcome {
    private final List<BankPayment> reversed;
    private final Map<String, Long> members = new HashMap<>();
    private final List<Long> newDebits = new ArrayList<>();
    private long cash;

    /** Of orders that would be under way again, so that new debits take no further cash. */
    private long orderDebits;

    Outcome(Correction correction) {
      this.reversed = correction.toReverse();
      reversed.forEach(this::reverse);
      correction.toBook().forEach(this::book);
    }

    private void reverse(BankPayment payment) {
      long amount = payment.amount();
      holder(payment).ifPresent(member -> members.merge(member, amount, Long::sum));
      if (amount < 0 && payment.place() == Place.ORDER) {
        orderDebits -= amount;
      } else if (amount < 0 ? payment.place().isBooked() : payment.placement().isAttributed()) {
        // Credits in suspense are no cash, but debits in suspense have lowered it.
        cash += amount;
      }
    }

    private void book(Report line) {
      long amount = line.amount();
      Optional<String> named =
          Optional.of(line.payer().member())
              .filter(member -> !member.isEmpty() && !line.payer().equals(Payer.SEVERAL));
      if (amount < 0) {
        newDebits.add(amount);
        named
            .filter(member -> line.isReversal())
            .ifPresent(member -> members.merge(member, -amount, Long::sum));
      } else if (line.forwardTo(today).isEmpty()) {
        Optional<BankPayment> original = named.isPresent() ? Optional.empty() : original(line);
        named
            .or(() -> original.flatMap(DisputedCredits::holder))
            .ifPresent(member -> members.merge(member, -amount, Long::sum));
        cash -= named.isPresent() || original.isPresent() ? amount : 0;
      }
    }

    /** A corrected line that names no member belongs where its original was booked. */
    private Optional<BankPayment> original(Report line) {
      long account = line.payer().account();
      return reversed.stream()
          .filter(one -> one.amount() > 0 && one.placement().isAttributed())
          .filter(one -> account == 0 || account == one.first().payer().account())
          .filter(one -> one.sharesReference(line))
          .findFirst();
    }

    long cash(List<Long> underWay) {
      List<Long> unordered = new ArrayList<>(newDebits);
      underWay.forEach(unordered::remove);
      return cash + Math.max(0, -unordered.stream().mapToLong(one -> one).sum() - orderDebits);
    }

    Map<BankPayment, Long> credits() {
      Map<String, Long> left = new HashMap<>(members);
      Map<BankPayment, Long> parts = new HashMap<>();
      for (BankPayment credit : reversed.stream().filter(one -> one.amount() > 0).toList()) {
        Optional<String> member = holder(credit);
        long part =
            Math.max(0, Math.min(credit.amount(), member.map(left::get).orElse(credit.amount())));
        member.ifPresent(one -> left.merge(one, -part, Long::sum));
        parts.put(credit, part);
      }
      return parts;
    }
  }
}

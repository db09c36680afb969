package io.tallystick.nostro.item;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.Finding;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.money.MemberMoney.Typed;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.reconcile.Standing;
import io.tallystick.nostro.register.ManualPayIn;
import io.tallystick.program.event.Evidence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Works out what {@code bank item match} means for an item and whatever else it names. */
final class ItemMatch {
  private final OpenItems items;
  private final Standing standing;
  private final Finding item;
  private final Supplier<Placement> network;

  /**
   * @param network gives the place of charges
   */
  ItemMatch(OpenItems items, Standing standing, Finding item, Supplier<Placement> network) {
    this.items = items;
    this.standing = standing;
    this.item = item;
    this.network = network;
  }

  /** Checks the match and returns what adds its rows. */
  Consumer<ItemRows> with(List<String> names) {
    List<Finding> all = new ArrayList<>(List.of(item));
    for (String name : names) {
      Optional<Finding> other = entry(name);
      if (other.isEmpty() && names.size() == 1) {
        return withReference(name);
      }
      all.add(other.orElseThrow(() -> OpenItems.notFound(name)));
    }
    if (all.stream().map(Finding::key).distinct().count() < all.size()) {
      throw misfit("an item is named twice");
    }
    return withEntries(all);
  }

  /** The title of a match with several other items. Their amounts are added without signs. */
  Optional<String> title(List<String> names) {
    if (names.size() < 2) {
      return Optional.empty();
    }
    long total =
        Stream.concat(Stream.of(item), names.stream().flatMap(name -> entry(name).stream()))
            .mapToLong(one -> Math.abs(amount(one)))
            .sum();
    String text = items.bank().account().money().text(total, items.nostro().currency());
    return Optional.of(
        Evidence.summary("Match %d items, total %s.".formatted(names.size() + 1, text)));
  }

  /** An open item with an amount, or a payment that is not open, such as a notice of today. */
  private Optional<Finding> entry(String name) {
    return OpenItems.finding(standing, name)
        .filter(one -> one.payment().isPresent() || one.item().kind() == ItemKind.GAP)
        .or(
            () ->
                items
                    .payment(standing, name)
                    .map(one -> new Finding(item.item(), one.key(), Optional.of(one))));
  }

  private Consumer<ItemRows> withEntries(List<Finding> all) {
    if (all.stream().allMatch(ItemMatch::isUnattributed) && sum(all) == 0) {
      Placement offset =
          Placement.of(
              Place.OFFSET, item.key() + '/' + item.payment().map(BankPayment::moves).orElse(0));
      return rows -> all.forEach(one -> rows.move(rows.payment(one), offset));
    }
    List<Finding> lines = all.stream().filter(ItemMatch::isStated).toList();
    List<Finding> notices =
        all.stream().filter(one -> !isStated(one) && place(one).isBooked()).toList();
    if (lines.size() == 1 && notices.size() == all.size() - 1 && sum(lines) == sum(notices)) {
      if (!isUnattributed(lines.get(0))) {
        throw misfit(
            "the statement's line is booked as well: dismiss the notice to take its money back");
      }
      return rows -> {
        BankPayment line = rows.payment(lines.get(0));
        rows.move(line, Placement.BATCH);
        notices.forEach(notice -> rows.unconfirmed(notice.payment().orElseThrow(), line.key()));
      };
    }
    Optional<BankPayment> held =
        all.stream()
            .filter(one -> !isStated(one) && place(one) == Place.HELD)
            .findFirst()
            .flatMap(Finding::payment);
    if (held.isPresent() && all.size() == 2 && amount(all.get(0)) == amount(all.get(1))) {
      return rows -> {
        rows.unconfirmed(held.get(), "");
        rows.move(held.get(), Placement.VOID);
      };
    }
    throw misfit(
        "name open credits and debits that cancel out, or a statement's open line and the notices that add up to it");
  }

  private Consumer<ItemRows> withReference(String reference) {
    if (!isUnattributed(item)) {
      throw misfit(
          "only money in suspense or a statement's open line is matched with a pay-in or an order");
    }
    long amount = item.item().amount();
    List<Typed> typed =
        standing.typed().stream()
            .filter(one -> OpenItems.isCalled(one, reference) && one.amount() == amount)
            .toList();
    if (!typed.isEmpty()) {
      // Members may have used the same reference for the same amount.
      Typed chosen =
          typed.stream()
              .filter(one -> one.member().equals(item.item().member()))
              .findFirst()
              .orElse(typed.get(0));
      String member = chosen.kind().equals(Typed.PAY_IN) ? chosen.member() : "";
      return rows -> {
        rows.move(rows.payment(item), ManualPayIn.placement(chosen.id().toString(), member));
        rows.use(chosen, items.bank());
        rows.showMember(member, item.item());
      };
    }
    Optional<ManualPayIn> waiting =
        items.bank().manualPayIns(amount).stream()
            .filter(one -> one.reference().equals(reference) || one.name().equals(reference))
            .max(Comparator.comparing(one -> one.member().equals(item.item().member())));
    if (waiting.isPresent()) {
      return withWaiting(waiting.get());
    }
    OrderBook orders = items.bank().orders();
    OrderBook.Placed order =
        orders
            .called(items.nostro(), reference)
            .orElseThrow(
                () ->
                    BankError.PAY_IN_NOT_FOUND.error(
                        reference
                            + " names no item, no order, and no unmatched pay-in or draw of this amount"));
    return withOrder(orders.match(order, amount, item.key()));
  }

  /** The entry credits the member in its place, so the pay-in's own fate no longer matters. */
  private Consumer<ItemRows> withWaiting(ManualPayIn payIn) {
    return rows -> {
      rows.move(rows.payment(item), Placement.of(Place.PAID_IN, payIn.member()));
      rows.sameAs(one -> one.name().equals(payIn.name()));
      rows.showMember(payIn.member(), item.item());
    };
  }

  private Consumer<ItemRows> withOrder(OrderBook.OrderEntry entry) {
    if (entry.rest() > 0 && item.item().amount() < 0 && entry.rest() > -item.item().amount()) {
      throw misfit(
          "the debit is less than half of the order; assign the bank's charges to NETWORK");
    }
    Placement charges = entry.rest() == 0 ? Placement.SUSPENSE : network.get();
    return rows -> {
      item.payment().ifPresent(rows::requireAvailable);
      int move = rows.move(rows.payment(item), Placement.of(Place.ORDER, entry.payOut()));
      rows.add(entry.rows());
      if (entry.rest() != 0) {
        rows.internal(
            BankPayment.restKey(item.key(), move), entry.rest(), charges, item.item().day());
      }
    };
  }

  /** A gap counts as a held line. */
  private static Place place(Finding finding) {
    return finding.payment().map(BankPayment::place).orElse(Place.HELD);
  }

  private static boolean isStated(Finding finding) {
    return finding.payment().map(BankPayment::isStated).orElse(true);
  }

  private static boolean isUnattributed(Finding finding) {
    Place place = place(finding);
    return place == Place.SUSPENSE
        || (isStated(finding) && (place == Place.HELD || place == Place.VOID));
  }

  private static long amount(Finding finding) {
    return finding.payment().map(BankPayment::amount).orElse(finding.item().amount());
  }

  private static long sum(List<Finding> findings) {
    return findings.stream().mapToLong(ItemMatch::amount).sum();
  }

  private static TallystickException misfit(String remedy) {
    return BankError.ITEMS_DO_NOT_MATCH.error("these do not match: " + remedy);
  }
}

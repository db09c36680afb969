package io.tallystick.nostro.item;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.reconcile.BankLedger;
import io.tallystick.program.error.ProgramError;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a member's order, draw or notice that may have booked an open item's money already. */
final class BookedAlready {
  private final BankLedger bank;

  BookedAlready(BankLedger bank) {
    this.bank = bank;
  }

  /**
   * Refuses an assignment that may count the money twice.
   *
   * @param amount minor units, negative for a debit
   * @throws TallystickException {@code possible_duplicate}
   */
  void refuse(OpenItem item, String member, long amount) {
    Optional<String> equal =
        Stream.concat(orders(member, amount), draws(member, amount)).findFirst();
    if (equal.isPresent()) {
      throw duplicate(item, equal.get() + ", which is booked already: match the two");
    }
    long noticed = item.kind() == ItemKind.GAP && amount > 0 ? noticed(item, member) : 0;
    if (noticed > 0) {
      String text = bank.account().money().text(noticed, bank.nostro().currency());
      throw duplicate(
          item,
          "the %s that notices have credited to %s: match them with it, or dismiss them first"
              .formatted(text, member));
    }
  }

  private Stream<String> orders(String member, long amount) {
    return bank.inFlight(bank.register().atNs()).stream()
        .filter(one -> one.progress().awaitsDebit() && one.amount() == amount)
        .map(one -> one.order().order())
        .filter(order -> order.payee().member().equals(member))
        .map(order -> "the order " + order.reference());
  }

  private Stream<String> draws(String member, long amount) {
    return bank.draws().stream()
        .filter(draw -> draw.amount() == amount && draw.member().equals(member))
        .map(draw -> "the draw " + member + '/' + draw.reference());
  }

  /** Minor units that unconfirmed notices have credited to a member up to the day of a gap. */
  long noticed(OpenItem gap, String member) {
    return bank.register().books().awaitingStatement().stream()
        .filter(one -> one.place().isOfMember() && one.placement().subject().equals(member))
        .filter(one -> !one.day().isAfter(gap.day()))
        .mapToLong(BankPayment::amount)
        .filter(amount -> amount > 0)
        .sum();
  }

  private static TallystickException duplicate(OpenItem item, String what) {
    return ProgramError.POSSIBLE_DUPLICATE.error(
        "%s may be %s. If it is another payment, add --further".formatted(item.name(), what));
  }
}

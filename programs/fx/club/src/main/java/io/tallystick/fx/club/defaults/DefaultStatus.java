package io.tallystick.fx.club.defaults;

import io.tallystick.fx.club.defaults.book.DefaultBook;
import io.tallystick.fx.club.event.defaults.CoverOrdered;
import io.tallystick.fx.club.event.defaults.DefaultEvents;
import io.tallystick.fx.club.event.defaults.DefaultRows;
import io.tallystick.fx.club.event.defaults.Quote;
import io.tallystick.fx.club.position.BookPositions;
import io.tallystick.fx.club.position.Positions;
import io.tallystick.fx.trades.rates.Rates.Rate;
import io.tallystick.program.event.standing.DefaultOrder;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads the state of defaults for operators. Books nothing. */
public final class DefaultStatus {
  private final DefaultContext desk;
  private final DefaultBook book;
  private final PayOutRules payOuts;
  private final OrderRules orders;

  /**
   * A bank that is suspended, short after a close, or short with an overdue pay-in.
   *
   * @param days the value dates on which it was short; empty until a close or its suspension
   * @param keptOpen those of them that wait for it
   * @param waiting orders that await approval
   * @param approved orders that no desk has carried out yet
   * @param canShare whether any member is left to take a share of its loss
   */
  public record Defaulter(
      String bank,
      boolean isSuspended,
      List<LocalDate> days,
      List<LocalDate> keptOpen,
      List<Debt> debts,
      List<DefaultOrder> waiting,
      List<DefaultOrder> approved,
      Unsold unsold,
      boolean canShare) {}

  /**
   * What a defaulter owes in one currency, in minor units.
   *
   * @param unshared its short position
   * @param unrecovered borne by other members
   * @param cover the largest cover from the free balance of the best funded bank, at the table's
   *     rate
   * @param unfunded the part of that cover which the provider could not be paid out
   * @param lacksProvider whether there is a balance to sell, but no bank has free funds to buy it
   */
  public record Debt(
      String currency,
      long unshared,
      long unrecovered,
      Optional<Offer> cover,
      long unfunded,
      boolean lacksProvider) {
    public long total() {
      return unshared + unrecovered;
    }
  }

  DefaultStatus(DefaultContext desk, PayOutRules payOuts, OrderRules orders) {
    this.orders = orders;
    this.payOuts = payOuts;
    this.desk = desk;
    this.book = desk.book();
  }

  /** In alphabetical order. */
  public List<Defaulter> defaulters() {
    Positions posted = new BookPositions(desk.balances(), desk.history()).posted();
    SortedSet<String> banks = new TreeSet<>(desk.defaulters());
    banks.addAll(
        new Arrears(desk)
            .among(desk.members().stream().filter(one -> !banks.contains(one)).toList(), posted));
    if (banks.isEmpty()) {
      return List.of();
    }
    List<Payable> balances = payOuts.payable();
    List<DefaultOrder> waiting =
        desk.ledger().awaitingApproval().stream()
            .flatMap(row -> DefaultEvents.order(row).stream())
            .toList();
    return banks.stream()
        .filter(bank -> book.isSuspended(bank) || desk.isShort(posted, bank))
        .map(
            bank ->
                new Defaulter(
                    bank,
                    book.isSuspended(bank),
                    List.copyOf(book.shortDays(bank)),
                    book.shortDays(bank).stream().filter(book.held()::contains).toList(),
                    desk.currencies().stream()
                        .filter(currency -> desk.owed(posted, bank, currency) > 0)
                        .map(currency -> debt(bank, currency, posted, balances))
                        .toList(),
                    on(bank, waiting),
                    on(bank, book.approved()),
                    Unsold.of(desk, bank),
                    !desk.members().stream().allMatch(book::isSuspended)))
        .toList();
  }

  private static List<DefaultOrder> on(String bank, List<DefaultOrder> all) {
    return all.stream().filter(order -> order.bank().equals(bank)).toList();
  }

  private Debt debt(String bank, String currency, Positions posted, List<Payable> balances) {
    long owed = desk.owed(posted, bank, currency);
    long unshared = Math.max(0, -posted.of(bank).balance(currency));
    List<Payable> collateral =
        balances.stream()
            .filter(one -> one.bank().equals(bank) && !one.currency().equals(currency))
            .toList();
    Optional<Payable> provider =
        balances.stream()
            .filter(one -> one.currency().equals(currency) && one.amount() > 0)
            .filter(one -> !book.defaulters().contains(one.bank()))
            .max(Comparator.comparingLong(Payable::amount));
    Optional<Offer> cover =
        provider.flatMap(
            funds ->
                collateral.stream()
                    .flatMap(sold -> offer(sold, funds, owed))
                    .filter(offer -> orders.allows(() -> offer.order(desk, bank)))
                    .max(Comparator.comparingLong(Offer::amount)));
    return new Debt(
        currency,
        unshared,
        owed - unshared,
        cover,
        cover
            .map(offer -> Math.max(0, offer.amount() - provider.orElseThrow().amount()))
            .orElse(0L),
        provider.isEmpty() && !collateral.isEmpty());
  }

  private Stream<Offer> offer(Payable collateral, Payable funds, long owed) {
    String missing = funds.currency();
    String sold = collateral.currency();
    long most = Math.min(owed, funds.balance() - funds.keptBack());
    Rate base = desk.rate(sold);
    Rate quoted = desk.rate(missing);
    Quote quote = Quote.of(base, quoted);
    BigDecimal amount =
        quote
            .worth(sold, desk.units(collateral.balance(), sold), desk.scale(missing))
            .min(desk.units(most, missing));
    if (quote.worth(missing, amount, desk.scale(sold)).signum() == 0) {
      return Stream.empty();
    }
    return Stream.of(
        new Offer(
            funds.bank(),
            missing,
            desk.minor(amount, missing),
            quote,
            freeReference(collateral.bank(), missing),
            !quote.isWithinHaircuts(base, quoted)));
  }

  /** Stays the same until it is used, so a command that is copied twice books once. */
  private String freeReference(String bank, String currency) {

    for (int number = 1; ; number++) {
      String reference = "cover-" + currency + '-' + number;
      if (desk.ledger().find(DefaultRows.endId(CoverOrdered.key(bank, reference))).isEmpty()) {
        return reference;
      }
    }
  }
}

package io.tallystick.nostro.booking;

import io.tallystick.base.Lazy;
import io.tallystick.base.TallystickException;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.event.entry.FormerStatementBooked;
import io.tallystick.nostro.match.StatementHead;
import io.tallystick.nostro.message.StatementBalances;
import io.tallystick.nostro.message.StatementBalances.Balance;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.KeptTransfers;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * Statements that were booked under a name which {@code nostros} no longer has, by releases that
 * allowed renaming. They do not state their bank account, so days and balances identify them. Not
 * thread-safe.
 */
public final class FormerNames {
  private final MemberMoney money;
  private final BankTables tables;
  private final Lazy<List<Booked>> booked = new Lazy<>(this::readBooked);

  private record Booked(String nostro, String currency, StatementHead head) {}

  public FormerNames(MemberMoney money, BankTables tables) {
    this.money = money;
    this.tables = tables;
  }

  /**
   * Refuses a statement that would book one of them again.
   *
   * @param amounts of its lines in order, negative for debits
   * @param isLoaded whether the account has a day's statement under its present name
   * @throws TallystickException {@code nostro_renamed}
   */
  public void refuseBooked(
      Nostro nostro,
      StatementBalances balances,
      Supplier<LongStream> amounts,
      Predicate<LocalDate> isLoaded) {
    for (Booked former : booked.get()) {
      LocalDate day = former.head().closed();
      if (former.currency().equals(nostro.currency())
          && !day.isBefore(nostro.from())
          && repeats(balances, amounts, former.head())
          && !isLoaded.test(day)) {
        throw BankError.NOSTRO_RENAMED.error(
            ("the statement of %1$s is booked under the name %2$s, which nostros no longer has."
                    + " Rename %3$s to %2$s, or add the row of %2$s if it is another account. If"
                    + " %3$s has entries by now, leave this file out, and assign the gap and the"
                    + " difference in bank item list to NETWORK: they cancel out")
                .formatted(day, former.nostro(), nostro.name()));
      }
    }
  }

  private static boolean repeats(
      StatementBalances balances, Supplier<LongStream> amounts, StatementHead former) {
    Balance opening = balances.opening().orElseThrow();
    LocalDate closed = balances.closing().orElseThrow().date();
    if (closed.isBefore(former.opened()) || opening.date().isAfter(former.closed())) {
      return false;
    }
    // The next statement may be dated from the former's last day, and lead back to its balances.
    if (opening.amount() == former.closing()
        && opening.date().equals(former.closed())
        && closed.isAfter(former.closed())) {
      return false;
    }
    boolean mayEndLikeIt = !closed.isBefore(former.closed());
    boolean mayLieWithin = closed.isAfter(former.opened()) || closed.equals(former.closed());
    if (former.opened().plusDays(1).isBefore(former.closed())
        && opening.date().isAfter(former.opened())
        && closed.isBefore(former.closed())) {
      // The former has no balance for the days in its middle.
      return amounts.get().findAny().isPresent();
    }
    long balance = opening.amount();
    for (long amount : amounts.get().toArray()) {
      if ((mayLieWithin && balance == former.opening())
          || (mayEndLikeIt && balance + amount == former.closing())) {
        return true;
      }
      balance += amount;
    }
    return false;
  }

  private List<Booked> readBooked() {
    String prefix = NostroAccount.bankPrefix(money);
    Feed feed = Feed.ofCodes(Codes.BANK_STATEMENT);
    KeptTransfers statements =
        money.books().kept(money.ledger(), "former-statements-1/" + prefix, feed);
    List<Booked> all = new ArrayList<>();
    for (Settled row : statements.between(0, Long.MAX_VALUE)) {
      String bank = row.movement().credit();
      if (bank.startsWith(prefix)
          && tables.nostros().stream().noneMatch(one -> bank.equals(prefix + one.name()))) {
        all.add(
            new Booked(
                bank.substring(prefix.length()),
                row.movement().ledger(),
                FormerStatementBooked.of(row).head(0)));
      }
    }
    return all;
  }
}

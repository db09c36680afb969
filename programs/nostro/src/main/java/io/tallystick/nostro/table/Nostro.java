package io.tallystick.nostro.table;

import io.tallystick.program.currency.MinorUnits;
import io.tallystick.program.currency.SwiftCurrency;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * An own account at a settlement bank.
 *
 * @param name short name, such as {@code EUR-1}
 * @param currency three letters
 * @param bic of the bank that keeps it
 * @param account as written in statements, without blanks
 * @param ownBic ours, as the payer of orders
 * @param service of the network that carries the orders, such as {@code swift.cbprplus.03}; empty
 *     if not stated
 * @param zone time zone of the bank's settlement days
 * @param from the first day whose entries count
 * @param openingBalance minor units at the beginning of that day
 * @param creditLine minor units by which orders may overdraw it during the day
 * @param sweepAccount the own account to and from which the bank sweeps its cash; empty for none
 */
public record Nostro(
    String name,
    String currency,
    Use use,
    String bic,
    String account,
    String ownBic,
    String service,
    ZoneId zone,
    LocalDate from,
    long openingBalance,
    long creditLine,
    StatementHabits habits,
    ReceiptTerms receipts,
    String sweepAccount) {
  /** The part of a BIC before the branch. */
  public static final int BANK_LENGTH = 8;

  /** The release of CBPR+ that is in force, for an account that does not state its service. */
  public static final String USUAL_SERVICE = "swift.cbprplus.03";

  /** How many of the last columns a table may leave out. */
  public static final int LATE_COLUMNS = 3;

  /** Purpose of the money; each bank account has one. */
  public enum Use {
    SETTLEMENT,
    COLLATERAL,
    FX
  }

  /** An account without a credit line. */
  public Nostro(
      String name,
      String currency,
      Use use,
      String bic,
      String account,
      String ownBic,
      String service,
      ZoneId zone,
      LocalDate from,
      long openingBalance) {
    this(
        name,
        currency,
        use,
        bic,
        account,
        ownBic,
        service,
        zone,
        from,
        openingBalance,
        0,
        StatementHabits.UNDECLARED,
        ReceiptTerms.NONE,
        /* sweepAccount= */ "");
  }

  public Nostro withCreditLine(long minorUnits) {
    return new Nostro(
        name,
        currency,
        use,
        bic,
        account,
        ownBic,
        service,
        zone,
        from,
        openingBalance,
        minorUnits,
        habits,
        receipts,
        sweepAccount);
  }

  public Nostro withHabits(StatementHabits declared) {
    return new Nostro(
        name,
        currency,
        use,
        bic,
        account,
        ownBic,
        service,
        zone,
        from,
        openingBalance,
        creditLine,
        declared,
        receipts,
        sweepAccount);
  }

  public Nostro withReceipts(ReceiptTerms terms) {
    return new Nostro(
        name,
        currency,
        use,
        bic,
        account,
        ownBic,
        service,
        zone,
        from,
        openingBalance,
        creditLine,
        habits,
        terms,
        sweepAccount);
  }

  /**
   * The cells of its row, in the order of {@link BankRow#NOSTRO_COLUMNS}.
   *
   * @param scale decimal places of its currency
   */
  public List<String> texts(int scale) {
    return List.of(
        name,
        currency,
        use.name().toLowerCase(Locale.ROOT),
        bic,
        account,
        ownBic,
        service,
        zone.getId(),
        from.toString(),
        MinorUnits.format(openingBalance, scale),
        HabitColumns.statementsText(habits),
        HabitColumns.dueText(habits),
        sweepAccount);
  }

  /** False for a stored row of a bank's own desk whose column {@code shared} is empty. */
  public boolean statesShared() {
    return receipts.statesShared();
  }

  /** How many of its last cells a stored table leaves out. Both habits go together. */
  public int unusedColumns() {
    if (!sweepAccount.isEmpty()) {
      return 0;
    }
    return habits.equals(StatementHabits.UNDECLARED) ? LATE_COLUMNS : 1;
  }

  /**
   * Whether a statement's account is this one: banks may prefix a bank code or BIC, and append the
   * currency.
   */
  public boolean isAccount(String stated) {
    return isStatedAs(account, stated);
  }

  /** The same for the account that its cash is swept to. */
  public boolean isSweepAccount(String stated) {
    return !sweepAccount.isEmpty() && isStatedAs(sweepAccount, stated);
  }

  private boolean isStatedAs(String number, String stated) {
    String whole = stated.replace(" ", "");
    return isNumber(number, whole)
        || isNumber(
            number,
            whole.replaceFirst(
                "(?i)[/.-]?(" + currency + '|' + SwiftCurrency.code(currency) + ")$", ""));
  }

  /** Identifies the bank account: an IBAN by itself, another number together with its bank. */
  public String identity() {
    String number = account.toUpperCase(Locale.ROOT) + ' ' + currency;
    return BankRow.LIKE_IBAN.matcher(account).matches()
        ? number
        : bic.substring(0, BANK_LENGTH) + ' ' + number;
  }

  /**
   * Whether a new row is for the same money. Its account may be written otherwise, such as the IBAN
   * instead of the domestic number within it.
   */
  public boolean isContinuedBy(Nostro next) {
    String one = account.toUpperCase(Locale.ROOT);
    String other = next.account.toUpperCase(Locale.ROOT);
    return currency.equals(next.currency)
        && use == next.use
        && (one.endsWith(other) || other.endsWith(one));
  }

  /** Returns a copy with another short name. */
  public Nostro named(String other) {
    return new Nostro(
        other,
        currency,
        use,
        bic,
        account,
        ownBic,
        service,
        zone,
        from,
        openingBalance,
        creditLine,
        habits,
        receipts,
        sweepAccount);
  }

  /** The bank's day at a time in nanoseconds since 1970. */
  public LocalDate dayAt(long timestampNs) {
    return LocalDate.ofInstant(Instant.ofEpochSecond(0, timestampNs), zone);
  }

  /** When a day begins at the bank, in nanoseconds since 1970. */
  public long startNs(LocalDate day) {
    return TimeUnit.SECONDS.toNanos(day.atStartOfDay(zone).toEpochSecond());
  }

  private static boolean isNumber(String number, String other) {
    return other.equalsIgnoreCase(number)
        || other.substring(other.lastIndexOf('/') + 1).equalsIgnoreCase(number);
  }

  /** Stands for the account of a currency that has no row in the table. */
  public static Nostro unlisted(String currency) {
    return unlisted(currency, Use.SETTLEMENT);
  }

  public static Nostro unlisted(String currency, Use use) {
    return new Nostro("-", currency, use, "", "", "", "", ZoneOffset.UTC, LocalDate.EPOCH, 0);
  }
}

package io.tallystick.cards.clearing.fee;

import io.tallystick.cards.scheme.file.Payer;
import io.tallystick.cards.scheme.table.FeeAttribute;
import io.tallystick.cards.scheme.table.FeeRules;
import io.tallystick.cards.scheme.table.SchemeFeeRow;
import io.tallystick.cards.scheme.table.Transaction;
import java.math.BigInteger;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Adds up a file's scheme fees. They are rounded once at the end of the file, since small fees
 * rounded individually would become 0.
 */
public final class SchemeFees {
  private static final Comparator<Debt> ORDER =
      Comparator.comparing(Debt::rule).thenComparing(Debt::payer).thenComparing(Debt::currency);

  private final FoundRows<List<SchemeFeeRow>> rows;
  private final Map<Debt, Sum> sums = new TreeMap<>(ORDER);

  private record Debt(String rule, String payer, String currency) {}

  /** Millionths of minor units; overflow of the low part is carried into the high one. */
  private static final class Sum {
    private BigInteger high = BigInteger.ZERO;
    private long low;

    /** Minor units. The largest file stays below 2^63. */
    private long base;

    private void add(long amount, long ppm) {
      base += amount;
      long millionths = amount * ppm;
      if (low > Long.MAX_VALUE - millionths) {
        high = high.add(BigInteger.valueOf(low));
        low = 0;
      }
      low += millionths;
    }

    private BigInteger total() {
      return high.add(BigInteger.valueOf(low));
    }
  }

  /**
   * Fee that a member owes the network.
   *
   * @param rule name of the fee
   * @param payer the member
   * @param currency three letters
   * @param amount minor units, above 0
   * @param base minor units of the records to which a row of the rule applied
   */
  public record SchemeFee(String rule, String payer, String currency, long amount, long base) {}

  /**
   * Starts a file to which the rows in force on a day apply.
   *
   * @param rules one for each fee and payer
   */
  public SchemeFees(Collection<FeeRules<SchemeFeeRow>> rules, LocalDate day) {
    this.rows =
        new FoundRows<>(
            transaction ->
                rules.stream().flatMap(fee -> fee.find(transaction, day).stream()).toList());
  }

  /** Adds an accepted transaction, reversals left out. */
  public void add(Transaction transaction, long amount, String issuer, String acquirer) {
    String currency = transaction.get(FeeAttribute.CURRENCY);
    for (SchemeFeeRow row : rows.of(transaction)) {
      String payer = row.payer() == Payer.ISSUER ? issuer : acquirer;
      sums.computeIfAbsent(new Debt(row.rule(), payer, currency), debt -> new Sum())
          .add(amount, row.ppm());
    }
  }

  /** The file's fees, each rounded once; fees of 0 are omitted. */
  public List<SchemeFee> total() {
    List<SchemeFee> fees = new ArrayList<>();
    sums.forEach(
        (debt, sum) -> {
          long amount = Rounding.ofMillionths(sum.total());
          if (amount > 0) {
            fees.add(new SchemeFee(debt.rule(), debt.payer(), debt.currency(), amount, sum.base));
          }
        });
    return fees;
  }
}

package io.tallystick.queue.payments;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.queue.error.QueueError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Banks with their balances, and payments in order of entry. Banks and payments are numbered from
 * 0. Immutable.
 */
public final class PaymentQueue {

  /** Largest total of all amounts and balances. */
  public static final long TOTAL_MAX = 1L << 62;

  private final String[] banks;
  private final long[] balances;
  private final String[] ids;
  private final int[] payers;
  private final int[] payees;
  private final long[] amounts;
  private final long value;

  /** Payments by payer, each bank's in order of entry; a bank's begin at {@link #starts}. */
  private final int[] outgoing;

  private final int[] starts;

  /** Each payment's position among those of its payer. */
  private final int[] places;

  private PaymentQueue(
      String[] banks, long[] balances, String[] ids, int[] payers, int[] payees, long[] amounts) {
    this.banks = banks;
    this.balances = balances;
    this.ids = ids;
    this.payers = payers;
    this.payees = payees;
    this.amounts = amounts;
    value = Arrays.stream(amounts).sum();
    starts = new int[banks.length + 1];
    for (int payer : payers) {
      starts[payer + 1]++;
    }
    Arrays.parallelPrefix(starts, Integer::sum);
    outgoing = new int[payers.length];
    places = new int[payers.length];
    int[] next = new int[banks.length];
    for (int payment = 0; payment < payers.length; payment++) {
      int payer = payers[payment];
      places[payment] = next[payer]++;
      outgoing[starts[payer] + places[payment]] = payment;
    }
  }

  /** Collects banks and payments, and refuses invalid ones. */
  public static final class Builder {
    private final Map<String, Integer> banks = new LinkedHashMap<>();
    private final List<Long> balances = new ArrayList<>();
    private final Set<String> known = new HashSet<>();
    private final List<String> ids = new ArrayList<>();
    private final List<Integer> payers = new ArrayList<>();
    private final List<Integer> payees = new ArrayList<>();
    private final List<Long> amounts = new ArrayList<>();
    private long total;

    /** Sets a bank's balance in minor units, 0 or more. The default is 0. */
    public Builder balance(String bank, long balance) {
      count(balance, "balances", bank, TallystickException.NO_ROW);
      balances.set(bank(bank), balance);
      return this;
    }

    /** Appends a payment with an amount in minor units, 0 or more. */
    public Builder pay(String id, String payer, String payee, long amount) {
      int row = ids.size();
      count(amount, "amount", Long.toString(amount), row);
      if (!known.add(id)) {
        throw QueueError.PAYMENT_ID_REPEATED.field("id", id, row, "each payment has its own");
      }
      if (payer.equals(payee)) {
        throw QueueError.PAYEE_IS_PAYER.field("payee", payee, row, "another bank than payer");
      }
      ids.add(id);
      payers.add(bank(payer));
      payees.add(bank(payee));
      amounts.add(amount);
      return this;
    }

    public PaymentQueue build() {
      return new PaymentQueue(
          banks.keySet().toArray(String[]::new),
          balances.stream().mapToLong(Long::longValue).toArray(),
          ids.toArray(String[]::new),
          payers.stream().mapToInt(Integer::intValue).toArray(),
          payees.stream().mapToInt(Integer::intValue).toArray(),
          amounts.stream().mapToLong(Long::longValue).toArray());
    }

    private int bank(String name) {
      Integer number = banks.putIfAbsent(name, banks.size());
      if (number == null) {
        balances.add(0L);
        return banks.size() - 1;
      }
      return number;
    }

    private void count(long amount, String field, String value, int row) {
      if (amount < 0) {
        throw QueueError.AMOUNT_NEGATIVE.field(field, value, row, "zero or more");
      }
      if (amount > TOTAL_MAX - total) {
        throw QueueError.SOLVER_RANGE
            .as(ErrorKind.UNPROCESSABLE)
            .field(field, value, row, "all amounts and balances add up to 2^62 at most");
      }
      total += amount;
    }
  }

  /**
   * A queue of some of the payments, renumbered in the given order, with other balances. Banks keep
   * their numbers.
   *
   * @param newBalances minor units of each bank, 0 or more; their total must not exceed the current
   *     one
   */
  public PaymentQueue part(int[] payments, long[] newBalances) {
    return new PaymentQueue(
        banks,
        newBalances.clone(),
        Arrays.stream(payments).mapToObj(payment -> ids[payment]).toArray(String[]::new),
        Arrays.stream(payments).map(payment -> payers[payment]).toArray(),
        Arrays.stream(payments).map(payment -> payees[payment]).toArray(),
        Arrays.stream(payments).mapToLong(payment -> amounts[payment]).toArray());
  }

  /** Number of payments. */
  public int size() {
    return amounts.length;
  }

  /** Number of banks. */
  public int banks() {
    return banks.length;
  }

  /** A bank's name. */
  public String bank(int bank) {
    return banks[bank];
  }

  /** A bank's balance before any payment, in minor units. */
  public long balance(int bank) {
    return balances[bank];
  }

  /** A copy of all banks' balances. */
  public long[] balances() {
    return balances.clone();
  }

  /** Payments by amount, largest first, then earliest. */
  public IntStream descending(IntStream payments) {
    return payments
        .boxed()
        .sorted(
            Comparator.comparingLong((Integer one) -> -amounts[one]).thenComparingInt(one -> one))
        .mapToInt(Integer::intValue);
  }

  /** A payment's id. */
  public String id(int payment) {
    return ids[payment];
  }

  /** The bank that pays. */
  public int payer(int payment) {
    return payers[payment];
  }

  /** The bank that is paid. */
  public int payee(int payment) {
    return payees[payment];
  }

  /** A payment's amount in minor units. */
  public long amount(int payment) {
    return amounts[payment];
  }

  /** The sum of all payments, in minor units. */
  public long value() {
    return value;
  }

  /** Number of payments that a bank has to make. */
  public int outgoing(int bank) {
    return starts[bank + 1] - starts[bank];
  }

  /** The n-th payment that a bank has to make, in order of entry, from 0. */
  public int outgoing(int bank, int n) {
    return outgoing[starts[bank] + n];
  }

  /** The n of {@link #outgoing(int, int)} by which the payment is found. */
  public int place(int payment) {
    return places[payment];
  }
}

package io.tallystick.program.ledger;

import io.tallystick.client.Balances;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The accounts that record how much of a member's funds the settlement bank disputes. A reserve
 * counts like a hold, but it may exceed the funds, and no transfer of the funds refers to it.
 *
 * @param program {@code cards} or {@code fx}
 */
public record Reserves(String program) {
  public static final Reserves CARDS = new Reserves("cards");
  public static final Reserves FX = new Reserves("fx");

  /**
   * Positive by what is reserved of a member's account. It exists only once there was a reserve.
   */
  public String account(String funds) {
    return program + "-reserved:" + funds;
  }

  /** Members' accounts followed by their reserves, to be read in one request. */
  public List<String> with(Collection<String> funds) {
    return Stream.concat(funds.stream(), funds.stream().map(this::account)).toList();
  }

  /** The other side of all reserves in a currency. */
  public String total(String currency) {
    return program + "-reserved:" + currency;
  }

  /**
   * Minor units that are reserved of an account, 0 or more.
   *
   * @param balances include its {@link #account}
   */
  public long amount(Map<String, Balances> balances, String funds) {
    return Math.max(0, balances.getOrDefault(account(funds), Balances.ZERO).net());
  }

  /** The balances of an account, with its reserve as a further pending debit. */
  public Balances asHold(Map<String, Balances> balances, String funds) {
    Balances own = balances.getOrDefault(funds, Balances.ZERO);
    return new Balances(
        Math.addExact(own.debitsPending(), amount(balances, funds)),
        own.debitsPosted(),
        own.creditsPending(),
        own.creditsPosted());
  }

  /**
   * Minor units of a reserve that the account no longer has, 0 or more.
   *
   * @param creditLine the part of the account's balance that is not the member's money
   */
  public long spent(Map<String, Balances> balances, String funds, long creditLine) {
    long own = balances.getOrDefault(funds, Balances.ZERO).available() - creditLine;
    return Math.max(0, amount(balances, funds) - Math.max(0, own));
  }
}

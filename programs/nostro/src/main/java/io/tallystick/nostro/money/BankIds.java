package io.tallystick.nostro.money;

import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.protocol.Id;

/** Ids of transfers concerning settlement banks. Not thread-safe. */
public final class BankIds {
  private final KeyedIds ids;

  public BankIds(String program) {
    this.ids = new KeyedIds(program + ":bank:");
  }

  public Id of(String key) {
    return ids.of(key);
  }

  public Id digest(String text) {
    return ids.digest(text);
  }

  public Id entry(String entry) {
    return of("entry/" + entry);
  }

  /** The number-th payment of a batch, from 0. */
  public Id part(String batch, int number) {
    return of("part/" + batch + '/' + number);
  }

  /** The number-th move of a payment, from 1. */
  public Id moved(String entry, int number) {
    return of("assign/" + entry + (number == 1 ? "" : "|" + number));
  }

  /** The number-th part of a stored page, from 0. */
  public Id pagePart(String page, int number) {
    return of("page/" + page + '/' + number);
  }

  public Id order(String payOut, Id digest) {
    return of("order/" + payOut + '/' + KeyedIds.hex(digest));
  }

  /** Maps the number in an order's names to its pay-out. */
  Id orderName(long number) {
    return of("order-name/" + number);
  }

  /** The number-th state of a pay-out's order. */
  public Id state(String payOut, int number) {
    return of("state/" + payOut + '/' + number);
  }

  /** The return of an order's money, which happens at most once. */
  public Id back(String payOut) {
    return of("back/" + payOut);
  }
}

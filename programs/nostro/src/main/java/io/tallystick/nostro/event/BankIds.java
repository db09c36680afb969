package io.tallystick.nostro.event;

import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.protocol.Id;
import java.util.HexFormat;

/** Ids of transfers concerning settlement banks. */
public record BankIds(String program) {
  /** Digits of a name in commands. */
  private static final int NAME_LENGTH = 12;

  public Id of(String key) {
    return new KeyedIds(program + ":bank:").of(key);
  }

  public Id digest(String text) {
    return new KeyedIds("").digest(text);
  }

  public Id entry(String entry) {
    return of("entry/" + entry);
  }

  /** The name of a payment or open item in commands. */
  public String itemName(String key) {
    return KeyedIds.hex(entry(key)).substring(0, NAME_LENGTH);
  }

  /** Whether a text has the form of an {@link #itemName}. */
  public static boolean isItemName(String text) {
    return text.length() == NAME_LENGTH && text.chars().allMatch(HexFormat::isHexDigit);
  }

  /** The number-th payment of a batch, from 0. */
  public Id part(String batch, int number) {
    return of("part/" + batch + '/' + number);
  }

  /** The number-th move of a payment, from 1. */
  public Id moved(String entry, int number) {
    return of("assign/" + entry + (number == 1 ? "" : "|" + number));
  }

  /** The number-th state of a pay-out's order. */
  public Id state(String payOut, int number) {
    return of("state/" + payOut + '/' + number);
  }

  /** The return of an order's money, which happens at most once. */
  public Id back(String payOut) {
    return of("back/" + payOut);
  }

  /** The approval of a payment run, whose {@code user_data_64} is the tag. */
  public Id run(long tag) {
    return of("run/" + tag);
  }
}

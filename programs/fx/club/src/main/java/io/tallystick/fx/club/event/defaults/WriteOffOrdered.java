package io.tallystick.fx.club.event.defaults;

import io.tallystick.fx.trades.currency.AmountText;
import io.tallystick.program.event.standing.NumberedOrder;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Such as {@code write-off D HKD 54.00 leaving SGD 5.00 to D as order 3}.
 *
 * @param amount the unrecovered loss at the time of the request; a larger one is not written off
 * @param left by currency, the unsold long balances that the bank may keep
 */
public record WriteOffOrdered(
    String bank,
    String currency,
    BigDecimal amount,
    SortedMap<String, BigDecimal> left,
    Serial serial)
    implements NumberedOrder {
  static final String WORD = "write-off";
  private static final String LEAVING = "leaving";

  static WriteOffOrdered parse(String note) {
    String[] words = note.split(" ");
    SortedMap<String, BigDecimal> left = new TreeMap<>();
    for (int at = 4; words[at].equals(LEAVING); at += 3) {
      left.put(words[at + 1], new BigDecimal(words[at + 2]));
    }
    return new WriteOffOrdered(
        words[1], words[2], new BigDecimal(words[3]), left, Serial.parse(note));
  }

  @Override
  public String terms() {
    List<String> words = new ArrayList<>(List.of(WORD, bank, currency, amount.toPlainString()));
    left.forEach((sold, units) -> words.addAll(List.of(LEAVING, sold, units.toPlainString())));
    return String.join(" ", words) + (left.isEmpty() ? "" : " to " + bank);
  }

  @Override
  public String matter() {
    return WORD + ' ' + bank + ' ' + currency + ' ' + serial.number();
  }

  @Override
  public String effect() {
    String kept =
        left.isEmpty() ? "" : " %s keeps its unsold %s.".formatted(bank, AmountText.of(left));
    return "Write off %s that %s owes. The members' claims end for good.%s"
        .formatted(AmountText.of(amount, currency), bank, kept);
  }
}

package io.tallystick.fx.club.event.defaults;

import io.tallystick.fx.trades.currency.AmountText;
import io.tallystick.program.event.standing.NumberedOrder;
import java.math.BigDecimal;

/**
 * Such as {@code share-loss D HKD 54.00 as order 2}.
 *
 * @param amount the debt at the time of the request; no more than this is shared
 */
public record LossSharingOrdered(String bank, String currency, BigDecimal amount, Serial serial)
    implements NumberedOrder {
  static final String WORD = "share-loss";

  static LossSharingOrdered parse(String note) {
    String[] words = note.split(" ");
    return new LossSharingOrdered(words[1], words[2], new BigDecimal(words[3]), Serial.parse(note));
  }

  @Override
  public String terms() {
    return String.join(" ", WORD, bank, currency, amount.toPlainString());
  }

  @Override
  public String matter() {
    return WORD + ' ' + bank + ' ' + currency + ' ' + serial.number();
  }

  @Override
  public String effect() {
    return "Share a loss of up to %s from %s. Its counterparties bear it, in proportion to their trades with it. Whatever it pays in later returns to them."
        .formatted(AmountText.of(amount, currency), bank);
  }
}

package io.tallystick.queue.settle.payment;

import io.tallystick.base.TallystickException;
import io.tallystick.queue.error.QueueError;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Identifies a payment by its payer and the payer's reference.
 *
 * @param payer up to 11 characters, as a BIC has
 * @param reference up to 35 characters
 */
public record PaymentName(String payer, String reference) {

  private static final Pattern BANK = Pattern.compile("[A-Z0-9][A-Z0-9._-]{0,10}");
  private static final Pattern REFERENCE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:-]{0,34}");

  public PaymentName {
    requireBank(payer, "payer");
    if (!REFERENCE.matcher(reference).matches()) {
      throw malformed("reference", reference, "up to 35 of A-Z a-z 0-9 . _ : -");
    }
  }

  /** Parses {@code PAYER/REFERENCE}. The payer is converted to upper case. */
  public static PaymentName parse(String text) {
    int slash = text.indexOf('/');
    if (slash < 0) {
      throw malformed("payment", text, "the payer, a slash and its reference, such as BANKA/17");
    }
    return new PaymentName(
        text.substring(0, slash).toUpperCase(Locale.ROOT), text.substring(slash + 1));
  }

  /** Fails with {@code payment_name_malformed} unless the text is a valid bank name. */
  public static void requireBank(String text, String field) {
    if (!BANK.matcher(text).matches()) {
      throw malformed(field, text, "up to 11 of A-Z 0-9 . _ -");
    }
  }

  private static TallystickException malformed(String field, String value, String rule) {
    return QueueError.PAYMENT_NAME_MALFORMED.field(
        field, value, field + " \"" + value + "\" is not " + rule);
  }

  @Override
  public String toString() {
    return payer + '/' + reference;
  }
}

package io.tallystick.nostro.order;

import io.tallystick.nostro.message.PostalAddress;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * How an order describes the payer of a credit that it returns. The texts are stored as they are
 * sent, so the approver sees them, and no later transliteration changes the order.
 *
 * @param isCustomer whether it is no bank, and is paid by pacs.008
 */
public record Creditor(boolean isCustomer, String name, PostalAddress address) {
  /** A bank, which its BIC identifies. */
  public static final Creditor BANK = new Creditor(false, "", PostalAddress.NONE);

  /** CBPR+ requires a town and a country in every address from its release of 2026 on. */
  private static final Pattern TAKES_LINES_ALONE = Pattern.compile(".*\\.0[1-3]");

  private static final Set<String> COUNTRIES = Set.of(Locale.getISOCountries());
  private static final int NAME_MAX = 140;
  private static final int STREET_MAX = 140;
  private static final int POST_CODE_MAX = 16;
  private static final int TOWN_MAX = 35;

  /** Returns a copy within the characters, lengths and forms of address that a service allows. */
  public Creditor sentBy(String service) {
    String town = SwiftText.latin(address.town(), TOWN_MAX);
    String country = address.country().toUpperCase(Locale.ROOT);
    PostalAddress sent = PostalAddress.NONE;
    if (!town.isEmpty() && COUNTRIES.contains(country)) {
      sent =
          new PostalAddress(
              SwiftText.latin(address.street(), STREET_MAX),
              SwiftText.latin(address.postCode(), POST_CODE_MAX),
              town,
              country);
    } else if (TAKES_LINES_ALONE.matcher(service).matches()) {
      sent = new PostalAddress(SwiftText.latin(address.text(), STREET_MAX), "", "", "");
    }
    return new Creditor(isCustomer, SwiftText.latin(name, NAME_MAX), sent);
  }
}

package io.tallystick.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Values of amounts as written in tables; {@code NBSP} stands for a no-break space. */
final class AmountsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '=',
      value = {
        "1700.05 = 1700.05",
        "1.700,05 = 1700.05",
        "1,700.05 = 1700.05",
        "1 700,05 = 1700.05",
        "1NBSP700,05 = 1700.05",
        "1'700.05 = 1700.05",
        "1’700.05 = 1700.05",
        "12,34,567.50 = 1234567.50",
        "1.250.000 = 1250000",
        "1,250,000 = 1250000",
        "12,5 = 12.5",
        "0,125 = 0.125",
        "1250,125 = 1250.125",
        ".50 = 0.50",
        "€ 12.50 = 12.50",
        "12.50 EUR = 12.50",
        "12,50 eur = 12.50",
        "EUR12.50 = 12.50",
        "-12,50 = -12.50",
        "12.50- = -12.50",
        "(12.50) = -12.50",
        "−12.50 = -12.50",
        "+12.50 = 12.50",
        "１２.50 = 12.50",
        "$12.50 = amount_currency_differs",
        "12.50 USD = amount_currency_differs",
        "1.00E+03 = amount_rounded",
        "1,00E+03 = amount_rounded",
        "##### = amount_rounded",
        "12.50² = amount_malformed",
        "1.25,000.00 = amount_malformed",
        "1.2.3 = amount_malformed",
        "12. = amount_malformed",
        "--12 = amount_malformed",
        "about 12 = amount_malformed",
        "EUR 12 EUR = amount_malformed",
        "1,1234 567 = amount_malformed",
        "n/a = amount_malformed",
      })
  void anAmountMeansOneThing(String written, String read) throws IOException {
    String amount = written.replace("NBSP", "\u00A0");
    assertThat(Payments.amount(amount, "EUR", ';', ReadOptions.AUTOMATIC)).isEqualTo(read);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '=',
      value = {
        "1.250 = EUR = ; = amount_ambiguous",
        "1.250 = EUR = TAB = amount_ambiguous",
        "1.250 = EUR = | = amount_ambiguous",
        "1.250 = EUR = , = amount_ambiguous",
        "1.250 = BHD = , = 1.250",
        "1.250 = JPY = ; = amount_ambiguous",
        "1.250 = BHD = ; = 1.250",
        "1.250 = BTC = ; = 1.250",
        "1,250 = EUR = , = amount_ambiguous",
        "1,250 = EUR = ; = amount_ambiguous",
      })
  void anAmountThatMeansTwoThingsIsRefusedUnlessTheFileSaysMore(
      String written, String currency, String separator, String read) throws IOException {
    char between = separator.equals("TAB") ? '\t' : separator.charAt(0);
    assertThat(Payments.amount(written, currency, between, ReadOptions.AUTOMATIC)).isEqualTo(read);
  }

  @ParameterizedTest
  @CsvSource({
    "POINT, 1.250, 1.250",
    "COMMA, 1.250, 1250",
    "POINT, '1,250', 1250",
    "COMMA, '1,250', 1.250",
    "COMMA, '1.250,50', 1250.50",
    "COMMA, 1250, 1250",
    "COMMA, 12.50, amount_malformed",
    "POINT, '12,50', amount_malformed",
  })
  void theDecimalSignCanBeGiven(DecimalSign sign, String written, String read) throws IOException {
    assertThat(Payments.amount(written, "EUR", ';', ReadOptions.AUTOMATIC.withDecimal(sign)))
        .isEqualTo(read);
  }

  /**
   * A typed amount has no column to compare with: only the currency's decimal places determine its
   * meaning.
   */
  @ParameterizedTest
  @CsvSource({
    "1000,                    GBP, 2, 100000",
    "1000.5,                  GBP, 2, 100050",
    "1000.5000,               GBP, 2, 100050",
    "1234.500,                GBP, 2, 123450",
    "0.500,                   GBP, 2, 50",
    "'1,000.50',              GBP, 2, 100050",
    "'1.000,50',              GBP, 2, 100050",
    "'12,5',                  GBP, 2, 1250",
    "1'000.50 GBP,            GBP, 2, 100050",
    "£12.50,                  GBP, 2, 1250",
    "1.000,                   BHD, 3, 1000",
    "1.000,                   GBP, 2, amount_ambiguous",
    "1.000,                   JPY, 0, amount_ambiguous",
    "'1,000',                 GBP, 2, amount_ambiguous",
    "'1,000',                 BHD, 3, amount_ambiguous",
    "1.255,                   GBP, 2, amount_ambiguous",
    "12.5055,                 GBP, 2, amount_inexact",
    "0.5,                     JPY, 0, amount_inexact",
    "12.50 USD,               GBP, 2, amount_currency_differs",
    "-12.50,                  GBP, 2, amount_malformed",
    "1e3,                     GBP, 2, amount_malformed",
    "ten,                     GBP, 2, amount_malformed",
    "92233720368547758.07,    GBP, 2, 9223372036854775807",
    "92233720368547758.08,    GBP, 2, amount_too_large"
  })
  void aTypedAmountMeansOneThing(String typed, String currency, int scale, String read) {
    String minorUnits;
    try {
      minorUnits = Long.toString(TypedAmount.minorUnits(typed, currency, scale));
    } catch (TallystickException e) {
      minorUnits = e.code();
    }
    assertThat(minorUnits).isEqualTo(read);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '=',
      value = {
        "1.000 = 1000 or 1.00: the mark may separate thousands or decimals",
        "1,250 = 1250 or 1.25: the mark may separate thousands or decimals",
        "12.505 = at most 2 decimal places, or 12505 if the mark separates thousands"
      })
  void theRefusalOfATypedAmountSaysWhatToWrite(String typed, String rule) {
    assertThatThrownBy(() -> TypedAmount.minorUnits(typed, "GBP", 2)).hasMessage(rule);
  }

  @Test
  void oneClearAmountDecidesForItsColumn() throws IOException {
    String header = "id;from;to;amount;ccy;code\n";
    String row = "p;a;b;AMOUNT;EUR;1\n";
    String ambiguous = row.replace("AMOUNT", "1.250");
    String comma = row.replace("AMOUNT", "9,50");
    String point = row.replace("AMOUNT", "9.50");
    assertThat(Payments.rows(header + ambiguous + comma))
        .containsExactly("p a b 1250 EUR 1", "p a b 9.50 EUR 1");
    assertThat(Payments.rows(header + ambiguous + point))
        .containsExactly("p a b 1.250 EUR 1", "p a b 9.50 EUR 1");
    assertThat(Payments.rows(header + ambiguous + point + comma))
        .containsExactly("2 amount_ambiguous", "p a b 9.50 EUR 1", "p a b 9.50 EUR 1");
  }
}

package io.tallystick.tables;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.text.DecimalFormat;
import java.text.DecimalFormatSymbols;
import java.util.List;
import java.util.Locale;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.Size;

/**
 * Every customary format of an amount column is read correctly, or each ambiguous amount is
 * refused. No amount is ever misread.
 */
final class AmountFormsTest {
  /** Decimal and thousands separators of various countries; a space stands for none. */
  private static final List<String> SIGNS = List.of(". ", ", ", ".,", ",.", ",\u00A0", ".'");

  private static final List<Charset> CHARSETS =
      List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, Charset.forName("windows-1252"));

  @Property(tries = 2_000, seed = "36", shrinking = ShrinkingMode.OFF)
  void noAmountIsReadAsAnother(
      @ForAll @Size(min = 1, max = 4) List<@LongRange(min = 0, max = 99_999_999) Long> minorUnits,
      @ForAll boolean isWhole,
      @ForAll @IntRange(max = 5) int signs,
      @ForAll @IntRange(max = 2) int separator,
      @ForAll @IntRange(max = 2) int charset)
      throws IOException {
    DecimalFormat form = form(SIGNS.get(signs), isWhole ? 0 : 2);
    char between = ",;\t".charAt(separator);
    StringBuilder file =
        new StringBuilder(
            "id;debit_account;credit_account;currency;code;amount\n".replace(';', between));
    for (long minor : minorUnits) {
      String amount = '"' + form.format(amount(minor, isWhole)) + '"';
      file.append(String.join(String.valueOf(between), "p", "a", "b", "EUR", "1", amount))
          .append('\n');
    }
    byte[] bytes = file.toString().getBytes(CHARSETS.get(charset));
    try (TableReader table =
        Payments.open(bytes, ReadOptions.AUTOMATIC.withEncoding(CHARSETS.get(charset)))) {
      List<String> read = Payments.rows(table);
      assertThat(read).hasSameSizeAs(minorUnits);
      for (int row = 0; row < read.size(); row++) {
        if (!read.get(row).endsWith(" amount_ambiguous")) {
          assertThat(new BigDecimal(read.get(row).split(" ")[3]))
              .as(file.toString())
              .isEqualByComparingTo(amount(minorUnits.get(row), isWhole));
        }
      }
    }
  }

  private static BigDecimal amount(long minor, boolean isWhole) {
    return BigDecimal.valueOf(minor, 2).setScale(isWhole ? 0 : 2, RoundingMode.DOWN);
  }

  private static DecimalFormat form(String signs, int places) {
    DecimalFormatSymbols symbols = DecimalFormatSymbols.getInstance(Locale.ROOT);
    symbols.setDecimalSeparator(signs.charAt(0));
    symbols.setGroupingSeparator(signs.charAt(1));
    DecimalFormat form = new DecimalFormat("#,##0", symbols);
    form.setGroupingUsed(signs.charAt(1) != ' ');
    form.setMinimumFractionDigits(places);
    form.setMaximumFractionDigits(places);
    return form;
  }
}

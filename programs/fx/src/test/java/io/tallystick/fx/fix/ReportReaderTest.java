package io.tallystick.fx.fix;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.desk.Samples;
import io.tallystick.fx.load.FixSession;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules for reading trade capture reports, on a session of A. */
class ReportReaderTest {
  private static final DeskRules RULES =
      Samples.withBics(List.of(new FixSession("B", "BANK-B", 1, "", FixSession.SideOf.BASE)));
  private static final String REPORT = FixBank.report("r", 1, 1000, "B");

  private static String read(String fields, FixSession.SideOf sideOf) {
    try {
      return Samples.text(
          new ReportReader(new FixSession("A", "BANK-A", 2, "", sideOf), RULES)
              .read(FixBank.message(fields)));
    } catch (TallystickException refused) {
      return refused.code();
    }
  }

  @ParameterizedTest(name = "{0} {1} {2} {3}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      BASE     | 1 | 32=1000 31=1.1     | 15=EUR                    | buy EUR/USD 100000 110000
      CURRENCY | 2 | 32=1000 31=1.1     | 15=EUR                    | sell EUR/USD 100000 110000
      BASE     | 1 | 32=1000 31=1.1     | 15=USD                    | buy EUR/USD 90909 100000
      CURRENCY | 1 | 32=1000 31=1.1     | 15=USD                    | sell EUR/USD 90909 100000
      CURRENCY | 2 | 32=1000 31=1.1     | 15=USD                    | buy EUR/USD 90909 100000
      BASE     | 1 | 32=1 31=1.125      | 15=EUR                    | buy EUR/USD 100 113
      BASE     | 1 | 32=0.25 31=2       | 15=USD                    | buy EUR/USD 13 25
      BASE     | 1 | 32=1 31=1.125      | 15=EUR 119=1.12 120=USD   | buy EUR/USD 100 112
      BASE     | 1 | 32=1 31=1.125      | 15=EUR 119=1.00 120=EUR   | buy EUR/USD 100 113
      BASE     | 1 | 32=99999999999.99 31=1. | 15=EUR               | buy EUR/USD 9999999999999 9999999999999
      """)
  void amountsAndSide(
      FixSession.SideOf sideOf, int side, String price, String currency, String expected) {
    String report =
        FixBank.report("r", side, 1000, "B")
            .replace("32=1000 31=1.1", price)
            .replace("15=EUR", currency);
    assertThat(read(report, sideOf)).isEqualTo("NEW A/r " + expected + " B");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      571=r    | 571=FX/26/001 1903=U            | NEW A/FX/26/001 buy EUR/USD 100000 110000 B U
      487=0    | 487=2 572=q                     | AMEND A/r buy EUR/USD 100000 110000 B q
      487=0    | 487=1 572=q                     | CANCEL A/r q
      487=0    | 487=1                           | field_missing
      487=0    | 572=q                           | value_invalid
      487=0    | 856=6                           | value_invalid
      487=0    | 487=4                           | value_invalid
      487=0    | 555=1 600=EUR/USD               | legs_unsupported
      EUR/USD  | EURUSD                          | NEW A/r buy EUR/USD 100000 110000 B
      EUR/USD  | EUR/CHF                         | currency_unknown
      15=EUR   | 15=JPY                          | value_invalid
      15=EUR   | ''                              | field_missing
      32=1000  | 32=1000.001                     | amount_malformed
      31=1.1   | 31=0                            | value_invalid
      54=1     | 54=5                            | value_invalid
      64=20261112 | 64=20261132                  | value_invalid
      448=B    | 448=BBBBUS33XXX                 | NEW A/r buy EUR/USD 100000 110000 B
      448=B    | 448=BANK-B                      | NEW A/r buy EUR/USD 100000 110000 B
      448=B    | 448=X                           | member_unknown
      448=B    | 448=A                           | party_differs
      453=1    | 453=2 448=C 452=1               | party_differs
      452=17   | 452=3                           | field_missing
      552=1    | 552=2 54=2 37=p 453=1 448=A 452=17 | NEW A/r buy EUR/USD 100000 110000 B
      552=1    | 552=2 54=2 37=p 453=1 448=C 452=17 | party_differs
      """)
  void whatAReportMeans(String from, String to, String expected) {
    assertThat(read(REPORT.replace(from, to), FixSession.SideOf.BASE)).isEqualTo(expected);
  }

  @Test
  void changedValuesAreReadOrRefused() {
    Random random = new Random(44);
    List<String> values =
        List.of(
            "0",
            "-1",
            ".",
            "1e9",
            "9".repeat(40),
            "0." + "0".repeat(19) + "1",
            "USD",
            "A",
            "/",
            "\u00e4",
            "x".repeat(99));
    for (int round = 0; round < 1_000; round++) {
      String tag =
          List.of("571", "487", "55", "32", "31", "75", "64", "54", "448", "452", "15")
              .get(random.nextInt(11));
      String report =
          REPORT.replaceFirst(
              " " + tag + "=\\S+", " " + tag + "=" + values.get(random.nextInt(values.size())));
      assertThat(read(report, FixSession.SideOf.CURRENCY)).as(report).matches("NEW A/.*|[a-z_]+");
    }
  }
}

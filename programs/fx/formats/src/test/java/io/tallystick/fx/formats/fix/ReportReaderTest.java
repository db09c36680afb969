package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.club.desk.Samples;
import io.tallystick.fx.trades.book.Delivery;
import io.tallystick.fx.trades.book.FieldTable;
import io.tallystick.fx.trades.book.Legs;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.VenueIds;
import io.tallystick.fx.trades.book.VenueReport;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.FixSession;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import quickfix.ConfigError;
import quickfix.DataDictionary;

/** Rules for reading trade capture reports, on a session of A. */
class ReportReaderTest {
  private static final DeskRules RULES =
      Samples.withBics(List.of(new FixSession("B", "BANK-B", 1, "", FixSession.SideOf.BASE)));
  private static final String REPORT = FixBank.report("r", 1, 1000, "B");

  private static String read(String fields, FixSession.SideOf sideOf) {
    try {
      return Samples.text(message(fields, new FixSession.Dialect(sideOf, 17, false)));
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
      BASE     | 1 | 119=1.12 120=USD 32=1 31=1.125 | 15=EUR        | buy EUR/USD 100 112
      BASE     | 1 | 15=USD 32=1000 31=1.1 | 58=x                   | buy EUR/USD 90909 100000
      BASE     | 1 | 32=1000 31=1.1 1056=1100.01 | 15=EUR           | buy EUR/USD 100000 110000
      BASE     | 1 | 32=1000 31=1.1 1056=1100.04 | 15=EUR           | buy EUR/USD 100000 110004
      BASE     | 1 | 32=1000 31=110 1056=1100   | 15=EUR            | buy EUR/USD 100000 110000
      BASE     | 1 | 32=1000 31=1.1 1056=909.09 | 15=USD            | buy EUR/USD 90909 100000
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
      487=0    | 1907=2 1903=V 1906=5 1903=U 1906=0 | NEW A/r buy EUR/USD 100000 110000 B U
      487=0    | 354=8 355=x 64=bad              | NEW A/r buy EUR/USD 100000 110000 B
      453=1    | 453=3 448=LEI 447=N 452=1 448=XOFF 452=73 | NEW A/r buy EUR/USD 100000 110000 B
      453=1    | 453=2 448=LCH 452=21            | settled_elsewhere
      453=1    | 453=2                           | value_invalid
      552=1    | 552=1 15=USD                    | value_invalid
      15=EUR   | 15=EUR 120=JPY                  | product_unsupported
      15=EUR   | 15=EUR 1155=JPY                 | product_unsupported
      15=EUR   | 15=EUR 1009=400                 | quantity_unsupported
      15=EUR   | 1154=EUR                        | NEW A/r buy EUR/USD 100000 110000 B
      EUR/USD  | EURUSD                          | NEW A/r buy EUR/USD 100000 110000 B
      15=EUR   | 15=EUR 78=2 79=F 80=400 79=G 80=600 | NEW A/r buy EUR/USD 100000 110000 B
      15=EUR   | 15=EUR 78=1 79=F 80=400         | quantity_unsupported
      15=EUR   | 15=EUR 78=1 79=F 736=JPY        | product_unsupported
      EUR/USD  | EUR/CHF                         | currency_unknown
      15=EUR   | 15=JPY                          | value_invalid
      15=EUR   | ''                              | field_missing
      32=1000  | 32=1000.001                     | amount_malformed
      31=1.1   | 31=0                            | value_invalid
      54=1     | 54=5                            | value_invalid
      64=20261112 | 64=20261132                  | value_invalid
      448=B    | 448=BBBBUS33XXX                 | NEW A/r buy EUR/USD 100000 110000 B
      448=B    | 448=BANK-B                      | NEW A/r buy EUR/USD 100000 110000 B
      448=B    | 448=BBBB00LEI00000000042        | NEW A/r buy EUR/USD 100000 110000 B
      452=17   | 452=3 1116=2 1117=A 1119=1 1117=B 1119=17 | NEW A/r buy EUR/USD 100000 110000 B
      452=17   | 452=3 1116=2 1117=C 1119=1 1117=B 1119=17 | party_differs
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

  /** The fields are added to a report whose 487 is the first column. */
  @ParameterizedTest(name = "{0} {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      0 | 167=FOR 460=4 461=MRCXXX        | accepted
      0 | 167=SPT 762=Spot                | accepted
      0 | 167=FXSPOT 461=IFXXXP 442=1     | accepted
      0 | 167=FXFWD 461=JFTXFP 442=2      | accepted
      0 | 167=FWD                         | accepted
      0 | 119=468 120=KRW                 | product_unsupported 120
      0 | 555=0 192=0                     | accepted
      0 | 167=FXNDF                       | product_unsupported 167
      0 | 167=OPT                         | product_unsupported 167
      0 | 167=FUT                         | product_unsupported 167
      0 | 167=FXSWAP 828=65               | accepted
      0 | 167=FXSWAP 1071=0.002           | legs_unsupported 1071
      0 | 192=1000 193=20261214           | field_missing 6160:
      0 | 1980=0                          | product_unsupported 1980
      0 | 1980=2 1853=0 1925=0 1009=1000  | accepted
      0 | 828=61                          | product_unsupported 828
      0 | 828=4..10                       | product_unsupported 828
      0 | 1925=6                          | settled_elsewhere 1925
      0 | 1116=1 1117=C 1119=97           | settled_elsewhere 1119
      0 | 1937=21                         | product_unsupported 1937
      2 | 1937=8                          | accepted
      0 | 1853=1                          | product_unsupported 1853
      0 | 7071=OTHER                      | accepted
      0 | 167=FOR 762=NDF                 | product_unsupported 762
      0 | 167=FOR 541=20261110            | product_unsupported 541
      0 | 461=JFTXFN                      | product_unsupported 461
      0 | 461=JFTXFC                      | product_unsupported 461
      0 | 460=2                           | product_unsupported 460
      0 | 200=202703                      | product_unsupported 200
      0 | 202=1.1                         | product_unsupported 202
      0 | 9100=2 9101=a 9101=b 167=NDF    | product_unsupported 167
      0 | 192=1000                        | legs_unsupported 192
      0 | 193=20261214                    | legs_unsupported 193
      0 | 442=3                           | legs_unsupported 442
      2 | 167=FXNDF                       | product_unsupported 167
      1 | 167=FXNDF                       | accepted
      0 | 150=F 39=2 856=0 700=N          | accepted
      0 | 856=101 939=0 39=1              | accepted
      0 | 150=8                           | status_unsupported 150
      0 | 150=6                           | status_unsupported 150
      0 | 150=C                           | status_unsupported 150
      0 | 150=Z                           | status_unsupported 150
      0 | 39=4                            | status_unsupported 39
      0 | 700=Y                           | status_unsupported 700
      0 | 856=4                           | status_unsupported 856
      0 | 856=1                           | status_unsupported 856
      0 | 939=1                           | status_unsupported 939
      2 | 150=G 856=4                     | accepted
      2 | 150=E                           | status_unsupported 150
      2 | 150=H                           | status_unsupported 150
      1 | 150=H 39=4 856=6 700=Y          | accepted
      1 | 150=6                           | status_unsupported 150
      1 | 856=3                           | status_unsupported 856
      0 | 63=SP 828=1000 9001=a 9001=b    | accepted
      0 | 32=2000                         | value_invalid 32
      0 | 231=1.0 854=0 423=20 826=4 1193=P 464=N 1147=1 | accepted
      0 | 231=1000000                     | quantity_unsupported 231
      0 | 854=1                           | quantity_unsupported 854
      0 | 423=21                          | price_unsupported 423
      0 | 826=1                           | product_unsupported 826
      0 | 1193=C                          | product_unsupported 1193
      0 | 828=57                          | product_unsupported 828
      0 | 464=Y                           | message_not_live 464
      0 | 577=6                           | settled_elsewhere 577
      0 | 1832=0 1924=0 572=0             | accepted
      0 | 1832=2                          | settled_elsewhere 1832
      0 | 1924=1                          | settled_elsewhere 1924
      0 | 1116=1 1117=CLSBUS33 1119=10    | settled_elsewhere 1117
      0 | 1116=1 1117=C 1119=14           | settled_elsewhere 1119
      0 | 572=q                           | status_unsupported 572
      0 | 1126=d                          | status_unsupported 1126
      2 | 1126=d                          | accepted
      0 | 378=2                           | status_unsupported 378
      2 | 378=2                           | accepted
      2 | 231=1000000                     | quantity_unsupported 231
      1 | 231=1000000 423=21 826=1 1193=C 1056=7 | accepted
      0 | 1056=1100.01                    | accepted
      0 | 1056=0                          | accepted
      0 | 1056=1100.06                    | rate_amount_mismatch 1056
      0 | 15=USD                          | value_invalid 15
      0 | 194=1.1 195=0                   | accepted
      0 | 194=1.09 195=0.01               | accepted
      0 | 194=1.1 195=-0.01               | price_unsupported 195
      0 | 97=maybe                        | value_invalid 97
      """)
  void productsAndStatuses(int type, String fields, String expected) {
    String report = REPORT.replace("487=0", "487=" + type + (type == 0 ? " " : " 572=q ") + fields);
    String outcome = "accepted";
    try {
      message(report);
    } catch (TallystickException refused) {
      outcome = refused.code() + ' ' + refused.getMessage().split(" ")[1];
    }
    assertThat(outcome).isEqualTo(expected);
  }

  private static TradeMessage message(String fields) {
    return message(fields, new FixSession.Dialect(FixSession.SideOf.BASE, 17, false));
  }

  /** As the desk sees a report that is no repeat. */
  private static TradeMessage message(String fields, FixSession.Dialect dialect) {
    FixSession session =
        new FixSession("A", "Bank-A", 2, "", dialect, Optional.empty(), Optional.empty());
    TradeMessage message =
        new ReportReader(session, RULES).read(FixFields.of(FixBank.message(fields)));
    message.requireNoObjection();
    return message;
  }

  @ParameterizedTest
  @ValueSource(ints = {35, 56})
  void aSessionNamesTheRoleOfTheCounterparty(int role) {
    FixSession.Dialect dialect = new FixSession.Dialect(FixSession.SideOf.BASE, role, false);
    String inSide = REPORT.replace("453=1", "453=2 448=C 452=" + role);
    assertThat(message(inSide, dialect).trade().counterparty()).isEqualTo("C");
    assertThat(message(inSide).trade().counterparty()).isEqualTo("B");
    String inRoot = REPORT.replace("55=", "1116=1 1117=C 1119=" + role + " 55=");
    assertThat(message(inRoot, dialect).trade().counterparty()).isEqualTo("C");
  }

  @ParameterizedTest
  @CsvSource({"FIX44.xml, AE", "FIX44.xml, 8", "FIX50SP2.xml, AE", "FIX50SP2.xml, 8"})
  void everyFieldOfTheDictionaryHasARow(String name, String type) throws ConfigError {
    DataDictionary dictionary = new DataDictionary(name);
    List<FieldTable.Row> rows = ReportReader.FIELDS.rows();
    List<Integer> tags =
        IntStream.of(dictionary.getOrderedFields())
            .filter(
                tag ->
                    dictionary.isHeaderField(tag)
                        || dictionary.isTrailerField(tag)
                        || dictionary.isMsgField(type, tag)
                        || isInGroup(dictionary, type, tag))
            .boxed()
            .toList();
    assertThat(tags).hasSizeGreaterThan(350);
    assertThat(rows.stream().map(row -> Integer.valueOf(row.tag()))).containsAll(tags);
    // FIX 5.0 has renamed some fields, and the table keeps the names of FIX 4.4.
    if (name.equals("FIX44.xml")) {
      assertThat(rows.stream().map(row -> row.tag() + ' ' + row.name()))
          .containsAll(tags.stream().map(tag -> tag + " " + dictionary.getFieldName(tag)).toList());
    }
    assertThat(
            rows.stream().filter(row -> row.section().equals("harmless")).map(FieldTable.Row::tag))
        .allMatch(tag -> rows.stream().filter(row -> row.tag().equals(tag)).count() == 1);
  }

  private static boolean isInGroup(DataDictionary parent, String type, int tag) {
    return IntStream.of(parent.getOrderedFields())
        .filter(count -> parent.isGroup(type, count))
        .mapToObj(count -> parent.getGroup(type, count).getDataDictionary())
        .anyMatch(group -> group.isField(tag) || isInGroup(group, type, tag));
  }

  @ParameterizedTest
  @CsvSource({
    "570=Y 17=e,  '',                  e,     '', '',    NO",
    "97=Y 17=e,   '',                  e,     '', '',    REPLAYED",
    "43=Y 17=0,   '',                  '',    '', '',    RETRANSMITTED",
    "17=e,        78=1 79=F 467=7,     e F 7, '', '',    NO",
    "17=e 1003=d, 1=X 78=1 79=F 467=7, e F 7, d,  F 7 X, NO",
    "1003=N/A,    1=X,                 '',    '', '',    NO"
  })
  void idsAndFlags(
      String body,
      String side,
      String execId,
      String dealId,
      String allocation,
      VenueReport.Resent resent) {
    assertThat(message(REPORT.replace("570=N", body) + ' ' + side).delivery())
        .contains(
            new Delivery(
                new VenueReport(
                    "BANK-A", "BANK-A", 1, new VenueIds(execId, dealId, allocation), resent),
                Set.of("BANK-A"),
                Optional.empty(),
                false));
  }

  @Test
  void aCancellationCarriesItsLegsIfItStatesThem() {
    String cancellation = REPORT.replace("487=0", "487=1 572=q");
    assertThat(message(cancellation.replace("54=1", "54=2")).cancelled())
        .contains(new Legs("USD", 110_000, "EUR", 100_000));
    assertThat(message(cancellation.replace("15=EUR", "")).cancelled()).isEmpty();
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

package io.tallystick.fx.bilateral.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.Lazy;
import io.tallystick.fx.bilateral.book.BookScript;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.fx.trades.load.TableFiles;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.program.calendar.Calendars;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A payment is written as its status, its dollars, its value date in days from today, and
 * optionally the shortfall that its approver saw. For each we receive as many euros, which are
 * worth a dollar.
 */
class PaymentProjectionTest {
  @TempDir Path folder;
  private final BookScript script = new BookScript();

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                               | cash | ahead | payments                        | outcomes
          the third lacks cash                 | 10   | 0     | COMING 4 0, COMING 4 0, COMING 4 0 | ok, ok, lacks 2
          a smaller ready order passes         | 10   | 0     | READY 8 0, READY 4 0, READY 1 0 | leaves, lacks 3, leaves
          ready orders come first              | 10   | 0     | COMING 8 0, READY 4 0           | lacks 2, leaves
          but not before an earlier date       | 10   | 0     | UNCERTAIN 8 0, READY 4 1        | ok, lacks 2
          a parked payment reserves nothing    | 10   | 0     | PARKED 8 0, READY 4 1           | lacks 2, leaves
          a later order's cash is not free     | 1    | 11    | READY 5 0                       | lacks 4
          unless the approver saw that         | 1    | 11    | READY 5 0 4                     | leaves
          and only as far as that              | 1    | 11    | READY 5 0 3                     | lacks 4
          and as far as that cash goes         | 1    | 3     | READY 5 0 4                     | lacks 4
          only for today                       | 1    | 11    | READY 5 1 4                     | lacks 4
          a run shares its shortfall           | 1    | 11    | READY 5 0 4, READY 1 0 4        | leaves, lacks 5
          """)
  void cashIsCumulative(String name, long cash, long ahead, String payments, String outcomes)
      throws IOException {
    assertThat(outcomes(project(cash, ahead, 1000, payments, "-"))).isEqualTo(outcomes);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                             | payments                           | steps               | outcomes
          the third exceeds the limit        | COMING 4 0, COMING 4 0, COMING 4 0 | -                   | ok, ok, limit
          its release counts the others      | COMING 4 0, COMING 4 0, COMING 4 0 | release T3-1 USD 12 | ok, ok, ok
          one that did not is void           | COMING 4 0, COMING 4 0, COMING 4 0 | release T3-1 USD 4  | ok, ok, limit
          a receipt frees the limit          | COMING 4 0, COMING 4 0, COMING 4 0 | entry T1-1 EUR 4    | ok, ok, ok
          a smaller ready order passes       | READY 8 0, READY 4 0, READY 1 0    | -                   | leaves, limit, leaves
          a stopped one counts for the later | COMING 12 0, COMING 1 1            | -                   | limit, limit
          a parked one does not              | PARKED 12 0, COMING 1 1            | -                   | limit, ok
          """)
  void exposureIsCumulative(String name, String payments, String steps, String outcomes)
      throws IOException {
    assertThat(outcomes(project(1000, 0, 10, payments, steps))).isEqualTo(outcomes);
  }

  @ParameterizedTest
  @CsvSource({"T3-1, 12", "T1-1, 12", "T3-1 T4-1, 21"})
  void aReleaseAcceptsTheOrdersThatCanLeaveBeforeIt(String names, long exposure)
      throws IOException {
    PaymentProjection projection =
        project(1000, 0, 10, "COMING 4 0, COMING 4 0, COMING 4 0, COMING 9 0", "-");

    SettlementRisk risk =
        projection.riskWith(Stream.of(names.split(" ")).map(this::fixing).toList());

    assertThat(risk.exposure()).isEqualTo(Amount.dollars(exposure * 100));
  }

  private Fixing fixing(String reference) {
    return script.book.fixing(BookScript.name(reference)).orElseThrow();
  }

  private PaymentProjection project(
      long cash, long ahead, long limit, String payments, String steps) throws IOException {
    List<String[]> all = Stream.of(payments.split(", ")).map(one -> one.split(" ")).toList();
    for (int at = 0; at < all.size(); at++) {
      script.run("fix T%d-1 EUR %s USD -%2$s".formatted(at + 1, all.get(at)[1]));
    }
    script.run(steps);
    Timetable timetable = timetable(limit);
    Funds funds =
        new Funds(
            "USD-1",
            Amount.dollars(cash * 100),
            0,
            BookScript.DAY,
            new TreeMap<>(Map.of(BookScript.DAY.plusDays(2), ahead * 100)),
            new TreeMap<>());
    return new PaymentProjection(
        IntStream.range(0, all.size())
            .mapToObj(at -> payment(fixing("T" + (at + 1) + "-1"), all.get(at)))
            .toList(),
        Map.of("USD", funds),
        any ->
            new Exposures(
                script.book,
                new Lazy<>(Map::of),
                Map.of(),
                List.of(),
                timetable,
                BookScript.MORNING));
  }

  private static Payment payment(Fixing fixing, String[] words) {
    LocalDate date = BookScript.DAY.plusDays(Long.parseLong(words[2]));
    return new Payment(
        Optional.of(fixing),
        "B",
        fixing.name().series(),
        fixing.leg("USD").orElseThrow().open(),
        new Payment.Times(date, date, BookScript.MORNING, Instant.MAX, /* isNear= */ true),
        Payment.Status.valueOf(words[0]),
        words.length > 3 ? Long.parseLong(words[3]) * 100 : 0);
  }

  private Timetable timetable(long limit) throws IOException {
    Files.writeString(folder.resolve("own-bank.csv"), "member\nA");
    Files.writeString(
        folder.resolve("members.csv"),
        "member,name,aggregate_limit_usd,bic\nA,A,,AAAADEFF\nB,B,%d,BBBBDEFF".formatted(limit));
    Files.writeString(
        folder.resolve("currencies.csv"),
        "currency,cut_off,zone,instalments\nEUR,16:00,UTC,\nUSD,16:00,UTC,");
    Files.writeString(
        folder.resolve("rates.csv"),
        "currency,usd_rate,haircut_ppm,valid_from\nEUR,1,0,2026-01-01");
    return new Timetable(
        DeskTables.read(
            TableFiles.of(folder, TableFiles.PLAIN), new Scales(Map.of("EUR", 2, "USD", 2))),
        new BankTables(List.of(), List.of(), Set.of("A", "B")),
        new Calendars(List.of()));
  }

  private String outcomes(PaymentProjection projection) {
    return script.book.fixings().stream()
        .map(one -> projection.of(one, one.leg("USD").orElseThrow()))
        .map(
            one ->
                one.cash()
                    .map(any -> "lacks " + one.needed() / 100)
                    .or(() -> one.risk().map(any -> "limit"))
                    .orElse(one.leavesNow() ? "leaves" : "ok"))
        .collect(Collectors.joining(", "));
  }
}

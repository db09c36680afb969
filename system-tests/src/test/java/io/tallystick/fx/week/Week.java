package io.tallystick.fx.week;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.api.http.Listener;
import io.tallystick.node.launch.TemporaryNode;
import io.tallystick.system.FreePorts;
import io.tallystick.system.TestClock;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.assertj.core.api.SoftAssertions;

/** Five days of dealing, and the days on which the last deals settle. All times are UTC. */
final class Week {
  private static final int ROUTINE_STEPS_MAX = 20;
  private static final List<Currency> DAYTIME = List.of(Currency.EUR, Currency.GBP, Currency.USD);

  private final BackOffice office;
  private final Market market;
  private final Staff staff;
  private final Random random;
  private final NostroBanks banks;
  private final Set<Currency> funded = EnumSet.noneOf(Currency.class);

  /** The payables that have missed Tokyo's cut-off although no later message caused that. */
  private final Set<String> stoppedAtNight = new TreeSet<>();

  private final Set<String> unwarned = new TreeSet<>();

  private Week(BackOffice office, long seed, Path folder) {
    this.office = office;
    random = new Random(seed);
    market = new Market(office, random);
    staff = new Staff(office, market);
    banks = new NostroBanks(office, folder);
  }

  /** Leaves the staff's diary and the server's log in {@code target/desk-week}. */
  static void playAndCheck(Path folder, long seed, int tradesPerDay) throws IOException {
    Instant start = Tables.START.atStartOfDay().toInstant(ZoneOffset.UTC);
    Clock clock = TestClock.from(start.minus(Duration.ofHours(1)));
    int port = FreePorts.next();
    try (TemporaryNode node =
            TemporaryNode.start(
                folder.resolve("ledger"),
                (threads, host, any, serving) -> Listener.bind(threads, host, port, serving),
                () -> ChronoUnit.NANOS.between(Instant.EPOCH, clock.instant()));
        BackOffice office =
            new BackOffice(
                folder,
                URI.create("http://127.0.0.1:" + port),
                start,
                later -> advance(node, later))) {
      node.requireSignatures();
      office.setUp(node.operatorKey(), Tables.all());
      Week week = new Week(office, seed, folder);
      LocalDate day = Tables.START;
      for (int number = 0; number < 9; number++, day = Currency.EUR.dayAfter(day)) {
        try {
          week.play(day, number < 5 ? tradesPerDay : 0);
        } finally {
          Path logs = Files.createDirectories(Path.of("target/desk-week"));
          Files.write(logs.resolve(tradesPerDay + "-staff.txt"), week.staff.diary);
          Files.writeString(logs.resolve(tradesPerDay + "-server.txt"), office.serverLog());
        }
      }
      week.staff.writeOffCharges();
      week.check();
    }
  }

  /** The node's clock also runs by itself, so it may be there already. */
  private static void advance(TemporaryNode node, Instant later) {
    Duration gap = Duration.between(node.now(), later);
    if (!gap.isNegative()) {
      node.advance(gap);
    }
  }

  private void play(LocalDate day, int trades) throws IOException {
    serveAt(day, "00:05");
    noteStoppedYen(day);
    close(Currency.JPY, day);
    serveAt(day, "08:05");
    market.cancelOurSide();
    for (Currency currency : DAYTIME) {
      market.advise(currency, day);
    }
    workAt(day, "10:05", trades / 2);
    market.rebook(day, banks.paid.values());
    if (banks.returnOne(Incident.RETURN.bank, day, Market.CHARGE_CENTS)) {
      market.incidents.add(Incident.RETURN);
    }
    if (Currency.JPY.isOpen(day)) {
      market.advise(Currency.JPY, Currency.JPY.dayAfter(day));
    }
    workAt(day, "14:35", trades / 2);
    workAt(day, "17:55", 0);
    market.cancelTheirSide(day);
    bookOtherBusiness(day);
    for (Currency currency : DAYTIME) {
      close(currency, day);
    }
    serveAt(day, "22:30");
    staff.diary.add(day + " routine steps: " + staff.routineSteps.getOrDefault(day, 0));
  }

  private void workAt(LocalDate day, String time, int newTrades) throws IOException {
    if (newTrades > 0) {
      market.deal(day, newTrades);
    }
    serveAt(day, time);
    staff.work(day);
    for (Map.Entry<Currency, Long> need : staff.fundingNeeded().entrySet()) {
      funded.add(need.getKey());
      banks.account(need.getKey()).fund(day, need.getValue(), office);
      office.serve();
    }
    if (banks.collect(day)) {
      office.serve();
    }
  }

  private void serveAt(LocalDate day, String time) throws IOException {
    office.advanceTo(day.atTime(LocalTime.parse(time)).toInstant(ZoneOffset.UTC));
    office.serve();
    banks.collect(day);
  }

  /**
   * Today's yen have had their time. A bank falls overdue, or changes a deal, only by a later
   * message.
   */
  private void noteStoppedYen(LocalDate day) throws IOException {
    for (JsonNode leg : office.list("fixing list --value-date " + day, "")) {
      String payable = leg.path("fixing").asText() + ' ' + leg.path("currency").asText();
      if (payable.endsWith("JPY")
          && leg.path("open").asLong() < 0
          && !leg.path("state").asText().matches("counterparty_overdue|fixing_held")) {
        stoppedAtNight.add(payable);
        if (!staff.sawTaskFor(payable)) {
          unwarned.add(payable);
        }
      }
    }
  }

  /** Customers' payments cross the dollar account in both directions. */
  private void bookOtherBusiness(LocalDate day) {
    for (int n = 0; n < 30; n++) {
      long amount = (1L + random.nextInt(300_000_000)) * (n % 2 == 0 ? 1 : -1);
      banks
          .account(Currency.USD)
          .book(new Payment("Z", Currency.USD, day, amount, "INV" + random.nextInt(1_000_000)));
    }
  }

  private void close(Currency currency, LocalDate day) throws IOException {
    market.pay(currency, day).forEach(banks.account(currency)::book);
    banks.account(currency).report(day, office);
  }

  private void check() throws IOException {
    List<Payment> unowed = new ArrayList<>(banks.paid.values());
    // Equal deals of two days may each be paid a day late, so the earliest deadline is matched
    // first.
    List<Payment> missed =
        new ArrayList<>(market.obligations().stream().filter(one -> one.amount() < 0).toList());
    missed.sort(Comparator.comparing(market::lastDayToPay));
    missed.removeIf(
        one ->
            one.date()
                .datesUntil(market.lastDayToPay(one).plusDays(1))
                .map(one::on)
                .anyMatch(unowed::remove));
    SoftAssertions all = new SoftAssertions();
    all.assertThat(Collections.max(staff.routineSteps.values()))
        .as("routine steps %s", staff.routineSteps)
        .isLessThanOrEqualTo(ROUTINE_STEPS_MAX);
    all.assertThat(staff.excess).as("further steps for one exception").isEmpty();
    all.assertThat(funded).as("short of cash").containsExactly(Currency.EUR, Currency.GBP);
    all.assertThat(stoppedAtNight).as("stopped at night").isNotEmpty();
    all.assertThat(unwarned).as("stopped at night without a task before 18:00").isEmpty();
    all.assertThat(market.incidents)
        .as("the week's exceptions")
        .contains(Incident.RECALLED_DEAL, Incident.SET_OFF_DEAL, Incident.RETURN);
    all.assertThat(staff.diary).as("a net differs").anyMatch(one -> one.contains("net_differs"));
    all.assertThat(missed).as("not paid on the value date, with the payee's reference").isEmpty();
    all.assertThat(unowed).as("paid, but not owed").isEmpty();
    all.assertThat(office.list("fixing run", "/tasks")).as("tasks at the end").isEmpty();
    all.assertThat(office.list("bank item list", "")).as("open items at the end").isEmpty();
    all.assertAll();
  }
}

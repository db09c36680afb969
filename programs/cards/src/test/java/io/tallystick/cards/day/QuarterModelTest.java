package io.tallystick.cards.day;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.SeedSource;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.clearing.dispute.Arbitrations;
import io.tallystick.cards.clearing.dispute.DisputeReads;
import io.tallystick.cards.clearing.dispute.Disputes;
import io.tallystick.cards.day.PlainDisputes.PlainCase;
import io.tallystick.cards.day.PlainDisputes.PlainSale;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.settlement.audit.Audit;
import io.tallystick.program.memory.InMemoryLedger.AnswerLostException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * A quarter up to the change to summer time, against a plain model: every stage, late and wrong
 * records, outages, a clock that is set back, and programs that die after any request.
 */
class QuarterModelTest {
  private static final List<String> MEMBERS = List.of("A", "B", "C");
  private static final List<String> ALL = List.of("A", "B", "C", "NETWORK");
  private static final Instant END = Instant.parse("2027-04-02T00:00:00Z");

  @TempDir Path folder;
  private final PlainDisputes model = new PlainDisputes();
  private final Map<String, Long> earned = new HashMap<>();
  private final Set<String> seen = new TreeSet<>();
  private Scheme scheme;
  private Random random;
  private int windows;
  private Instant served;

  @ParameterizedTest
  @SeedSource(first = 0, few = 1, many = 3)
  void everyResultStatementAndPositionAgrees(int seed) throws IOException {
    random = new Random(seed);
    scheme =
        new Scheme(
            folder, "tue fri,18:00,Europe/Berlin\nsun,02:30,Europe/Berlin", "EUR,1,14:00,yes");
    served = scheme.clock.instant();
    while (scheme.clock.instant().isBefore(END)) {
      sell();
      dispute(pick(MEMBERS));
      decide();
      scheme.ledger.pass(Duration.ofMinutes(random.nextInt(30) == 0 ? 7_000 : random.nextInt(900)));
      serve();
    }
    assertThat(new DisputeReads(scheme.ledger).open(LocalDate.ofEpochDay(today()), any -> true))
        .map(state -> state.step().record().reference())
        .containsExactlyInAnyOrderElementsOf(
            model.cases.stream().filter(one -> one.isOpen(today())).map(one -> one.name).toList());
    for (int week = 0; week < 3; week++) {
      scheme.ledger.pass(Duration.ofDays(7));
      serve();
    }
    for (String member : ALL) {
      assertThat(scheme.ledger.net("pos:" + member + ":EUR")).isZero();
      assertThat(
              scheme.ledger.net("ext:" + member + ":EUR")
                  + scheme.ledger.net("set:" + member + ":EUR"))
          .isEqualTo(earned.get(member));
    }
    assertThat(scheme.ledger.net("ext:NETWORK:EUR")).as("paid out without a request").isZero();
    assertThat(new Audit(scheme.ledger).unbacked()).isEmpty();
    assertThat(seen)
        .containsAll(PlainDisputes.STAGES)
        .contains(
            "acceptance",
            "decision",
            "too_late",
            "stage_out_of_order",
            "amount_exceeds_original",
            "original_not_found",
            "kill");
  }

  private long today() {
    return LocalDate.ofInstant(scheme.clock.instant(), ZoneOffset.UTC).toEpochDay();
  }

  private <T> T pick(List<T> some) {
    return some.get(random.nextInt(some.size()));
  }

  private interface Work {
    void run() throws IOException;
  }

  /** Runs it, perhaps after a run that died. */
  private void despiteKill(Work work) throws IOException {
    if (random.nextInt(3) == 0) {
      scheme.ledger.loseAnswerAfter(random.nextInt(4));
      try {
        work.run();
      } catch (AnswerLostException killed) {
        seen.add("kill");
        scheme.restart();
      }
      scheme.ledger.loseAnswerAfter(Integer.MAX_VALUE);
    }
    work.run();
  }

  private void sell() throws IOException {
    int at = random.nextInt(3);
    String acquirer = MEMBERS.get(at);
    String issuer = MEMBERS.get((at + 1 + random.nextInt(2)) % 3);
    long amount = 1L + random.nextInt(50_000);
    RecordDraft sale = scheme.sale(acquirer, issuer, amount);
    byte[] file = Samples.file(acquirer, scheme.next(acquirer), List.of(sale));
    despiteKill(() -> Clearer.clear(scheme.ledger, file));
    model.sell(sale.get(Field.ARN), acquirer, issuer, amount, today());
  }

  private void dispute(String sender) throws IOException {
    List<String> lines = new ArrayList<>();
    List<String> expected = new ArrayList<>();
    for (int count = 0; count < 12; count++) {
      PlainCase one =
          model.cases.isEmpty() || random.nextInt(8) == 0 ? newCase() : pick(model.cases);
      String next = PlainDisputes.STAGES.get(Math.min(3, one.stage + 1));
      String stage =
          random.nextInt(10) == 0
              ? "acceptance"
              : random.nextInt(10) == 0 ? pick(PlainDisputes.STAGES) : next;
      long amount =
          one.stage < 0 || random.nextInt(4) == 0
              ? 1 + random.nextLong(one.sale.amount)
              : one.contested;
      lines.add(
          String.join(
              "|",
              "D",
              one.sale.arn,
              one.name,
              stage,
              Long.toString(amount),
              "EUR",
              "paid",
              "",
              ""));
      String result = model.send(one, sender, stage, amount, today());
      seen.add(result);
      expected.add(result.equals(stage) ? "accepted" : result);
    }
    byte[] file = Disputes.file(sender, scheme.next(sender), "", lines);
    despiteKill(
        () ->
            assertThat(
                    Clearer.clear(scheme.ledger, file)
                        .lines()
                        .filter(line -> line.matches("[AR]\\|.*")))
                .map(line -> line.startsWith("A") ? "accepted" : line.split("\\|", -1)[4])
                .isEqualTo(expected));
  }

  private PlainCase newCase() {
    PlainSale sale = pick(model.sales);
    PlainCase one = new PlainCase();
    one.sale = sale;
    one.name = "c" + model.cases.size();
    model.cases.add(one);
    return one;
  }

  private void decide() throws IOException {
    PlainCase one = pick(model.cases);
    if (one.stage == 3 && !one.isEnded) {
      boolean issuerWins = random.nextBoolean();
      String winner = issuerWins ? one.sale.issuer : one.sale.acquirer;
      despiteKill(
          () -> new Arbitrations(scheme.ledger).decide(one.sale.arn, one.name, winner, "anna"));
      scheme.ledger.approveAll();
      model.decide(one, issuerWins);
      seen.add("decision");
    }
  }

  /** The closes in UTC: Berlin's clocks skip from 02:00 to 03:00 on 28 March. */
  private static boolean hasClose(Instant after, Instant until) {
    return LocalDate.parse("2026-12-21")
        .datesUntil(LocalDate.parse("2027-06-01"))
        .flatMap(
            day ->
                switch (day.getDayOfWeek()) {
                  case TUESDAY, FRIDAY ->
                      Stream.of(
                          day
                              + (day.isAfter(LocalDate.parse("2027-03-28"))
                                  ? "T16:00:00Z"
                                  : "T17:00:00Z"));
                  case SUNDAY ->
                      Stream.of(
                          day
                              + (day.isAfter(LocalDate.parse("2027-03-28"))
                                  ? "T00:30:00Z"
                                  : "T01:30:00Z"));
                  default -> Stream.<String>empty();
                })
        .map(Instant::parse)
        .anyMatch(moment -> moment.isAfter(after) && !moment.isAfter(until));
  }

  private void serve() throws IOException {
    Instant now = scheme.clock.instant();
    despiteKill(scheme::serve);
    if (random.nextInt(10) == 0) {
      scheme.serve(now.minus(Duration.ofDays(3)));
    }
    boolean closes = hasClose(served, now);
    served = now;
    windows += closes ? 1 : 0;
    assertThat(scheme.closed()).as("windows at " + now).isEqualTo(windows);
    if (closes) {
      model.window.values().removeIf(sum -> sum == 0);
      assertThat(statements()).as("window " + windows).isEqualTo(model.window);
      for (String member : ALL) {
        fund(member);
      }
      model.window = new TreeMap<>();
    }
  }

  private Map<String, Long> statements() throws IOException {
    Map<String, Long> sums = new TreeMap<>();
    for (String member : ALL) {
      Files.readAllLines(scheme.file(member, windows, ".csv")).stream()
          .skip(1)
          .map(line -> line.split(",", -1))
          .filter(cells -> !cells[1].equals("SETTLEMENT"))
          .forEach(
              cells -> sums.merge(member + ' ' + cells[1], Scheme.minorUnits(cells[3]), Long::sum));
    }
    sums.values().removeIf(sum -> sum == 0);
    return sums;
  }

  /** A debtor pays what its notice says. */
  private void fund(String member) throws IOException {
    long net =
        model.window.entrySet().stream()
            .filter(sum -> sum.getKey().startsWith(member + ' '))
            .mapToLong(Map.Entry::getValue)
            .sum();
    earned.merge(member, net, Long::sum);
    List<String> notice = scheme.notice(member, windows);
    assertThat(notice.isEmpty() ? 0 : Scheme.minorUnits(notice.get(3)))
        .isEqualTo(Math.max(0, -net));
    if (net < 0) {
      scheme.payIn(member, -net, notice.get(8));
    }
  }
}

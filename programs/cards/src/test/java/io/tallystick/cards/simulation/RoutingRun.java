package io.tallystick.cards.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.authorisation.AcceptorEvents;
import io.tallystick.cards.authorisation.link.SimulatedNetwork;
import io.tallystick.cards.authorisation.routed.log.OwedLimits;
import io.tallystick.cards.authorisation.routed.log.PeriodChange;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.file.Arn;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableSamples;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;

/**
 * One seed of the simulation. A and C acquire, with the same trace numbers and RRNs, and B and D
 * issue. In some runs the issuers swap their ranges, little may be owed, an issuer acknowledges
 * nothing for a long time, or the power fails.
 */
final class RoutingRun implements AcceptorEvents {
  private static final int SALES_OF_EACH = 12;
  private static final int WINDOWS = 8;
  private static final int FAULTS_MS = 40_000;
  private static final Map<String, String> ACQUIRERS = Map.of("541333", "A", "520000", "C");
  private static final List<String> CARDS =
      List.of(
          "4111111111111111",
          "4111110000000005",
          "4111110000000013",
          "4242424242424242",
          "4242420000000000",
          "4242420000000018");

  /** Its reservations expire during a run. */
  private static final String SHORT_MCC = "5999";

  private final InMemoryLedger ledger = InMemoryLedger.signed(Code::isOurs);
  private final Ledger seen;
  private final Random random;
  private final RoutedTraffic traffic;
  private final List<RoutedSale> unpresented = new ArrayList<>();
  private final Map<RoutedSale, Long> presented = new LinkedHashMap<>();
  private final Map<String, Integer> files = new HashMap<>();
  private final List<String> complaints = new ArrayList<>();

  RoutingRun(int seed, Defect defect) {
    // Neighbouring seeds of Random begin with nearly the same numbers.
    random = new Random(seed * 0x9E37_79B9_7F4A_7C15L);
    seen =
        new ForwardingLedger(ledger) {
          @Override
          public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
            return super.submit(rows.stream().map(defect::write).toList());
          }
        };
    Clearer.load(
        ledger,
        Map.of(
            TableName.MEMBERS,
            TableSamples.MEMBERS + "D,Bank D,DDDDDEFF,EUR",
            TableName.BINS,
            bins("B", "D"),
            TableName.INTERCHANGE,
            "sale,EUR,,,,,,0,0,,",
            TableName.LINKS,
            "A,,\nC,,\nB,,,issuer\nD,,,issuer",
            TableName.HOLDS,
            SHORT_MCC + ",,12,"));
    traffic =
        new RoutedTraffic(
            new SimulatedNetwork.Site(ledger, seen, Clearer.KEYS, this),
            Map.of("B", "400001", "D", "400002"),
            random,
            defect);
  }

  private static String bins(String first, String second) {
    return """
        541333,541333,A,,AT
        520000,520000,C,,DE
        400001,400001,B,,AT
        400002,400002,D,,DE
        411111,411111,%s,,AT,yes
        424242,424242,%s,,DE,yes
        """
        .formatted(first, second);
  }

  /** Returns the situations that have occurred. */
  Set<String> play() {
    int variant = random.nextInt(8);
    if (variant == 0) {
      traffic.limitOwed(new OwedLimits(4, 2));
    }
    long begunNs = ledger.newestNs();
    traffic.start(FAULTS_MS);
    planSales();
    if (random.nextInt(4) == 0) {
      traffic
          .network()
          .schedule(
              random.nextInt(FAULTS_MS),
              () -> Clearer.load(ledger, Map.of(TableName.BINS, bins("D", "B"))));
    }
    if (variant == 1) {
      traffic.silenceAnIssuer();
      traffic.runUntilQuiet();
      traffic.issuers().forEach(issuer -> issuer.disconnect(Integer.MAX_VALUE));
      traffic.idle();
      traffic.start(0);
    } else if (variant == 2) {
      traffic.runUntilPowerCut(FAULTS_MS / 2 + random.nextInt(FAULTS_MS / 2));
      ledger.pass(Duration.ofMinutes(random.nextInt(30)));
      traffic.start(0);
    }
    traffic.runUntilQuiet();
    traffic.checkBooks();
    unpresented.forEach(this::present);
    traffic.abandonOpenSales();
    traffic.runUntilQuiet();
    traffic.checkBooks();
    traffic.issuers().forEach(issuer -> checkPeriods(issuer, begunNs));
    traffic.checkNumbersAreErased();
    traffic.issuers().forEach(this::checkAccounts);
    assertThat(complaints).isEmpty();
    return traffic.seen;
  }

  private void planSales() {
    for (int number = 1; number <= SALES_OF_EACH; number++) {
      int delayMs = random.nextInt(FAULTS_MS - 10_000);
      for (String bin : new TreeSet<>(ACQUIRERS.keySet())) {
        String card = CARDS.get(random.nextInt(CARDS.size()));
        String mcc = random.nextInt(8) == 0 ? SHORT_MCC : "5812";
        traffic.sell(delayMs, new RoutedSale.Terms(number, bin, card, "EUR", mcc), this::finish);
      }
    }
  }

  private void finish(RoutedSale sale) {
    if (sale.terms().mcc().equals(SHORT_MCC)) {
      return;
    }
    if (random.nextBoolean()) {
      present(sale);
    } else {
      unpresented.add(sale);
    }
  }

  /** Some files are cleared twice, as after a crash, and some records come again in the next. */
  private void present(RoutedSale sale) {
    presented.put(sale, sale.present());
    byte[] file = file(sale);
    for (int times = random.nextInt(4) == 0 ? 2 : 1; times > 0; times--) {
      List<String> marks = new ArrayList<>();
      String result =
          Clearer.clear(seen, file, mark -> marks.add(mark.match() + " " + mark.networkId()));
      traffic.require(
          RoutingCheck.APPROVED_SALES_CLEAR,
          marks.equals(List.of("MATCHED " + sale.networkId())),
          sale.name(),
          "presented at %s, it got %s in%n%s".formatted(traffic.now(), marks, result));
    }
    if (random.nextInt(6) == 0) {
      Clearer.clear(seen, file(sale));
    }
  }

  private byte[] file(RoutedSale sale) {
    RoutedSale.Terms terms = sale.terms();
    String acquirer = ACQUIRERS.get(terms.bin());
    RecordDraft record =
        Samples.sale(terms.number(), Long.toString(sale.least()))
            .set(Field.ARN, Arn.of(terms.bin(), Samples.DAY, terms.number()))
            .set(Field.CARD, terms.card())
            .set(Field.NETWORK_ID, sale.networkId());
    return Samples.file(acquirer, files.merge(acquirer, 1, Integer::sum), List.of(record));
  }

  /** Windows that close amid the faults still add up to the issuer's own book. */
  private void checkPeriods(IssuerHost issuer, long begunNs) {
    Map<String, Long> differences = new HashMap<>();
    issuer.book.holds().forEach(hold -> differences.put(hold.networkId, -hold.total));
    long periodNs = Duration.ofMillis(FAULTS_MS).toNanos() / WINDOWS;
    for (int window = 0; window <= WINDOWS; window++) {
      long afterNs = begunNs + window * periodNs;
      PeriodChange.read(
          ledger,
          afterNs,
          window == WINDOWS ? ledger.newestNs() : afterNs + periodNs,
          change -> {
            if (change.after().issuer().equals(issuer.member)) {
              differences.merge(
                  Long.toString(change.after().key().networkId()),
                  change.authorisedChange(),
                  Long::sum);
            }
          });
    }
    differences.forEach(
        (id, amount) ->
            RoutingCheck.ISSUERS_HOLDS_ARE_KNOWN.that(
                amount == 0, "the windows of %s differ by %d for %s", issuer.member, amount, id));
  }

  /** An issuer pays for exactly those presentments whose network ids are in its own book. */
  private void checkAccounts(IssuerHost issuer) {
    long due =
        presented.keySet().stream()
            .filter(
                sale ->
                    issuer
                        .book
                        .holds(sale.name())
                        .anyMatch(hold -> hold.networkId.equals(sale.networkId())))
            .mapToLong(presented::get)
            .sum();
    long charged = -ledger.net("pos:" + issuer.member + ":EUR");
    RoutingCheck.APPROVED_SALES_CLEAR.that(
        charged == due, "%s pays %d for sales of %d", issuer.member, charged, due);
    long reserved = traffic.reserved(issuer.member, "EUR");
    RoutingCheck.WINDS_UP.that(reserved == 0, "%d stay reserved for %s", reserved, issuer.member);
  }

  @Override
  public void link(String peer, String what) {
    if (!what.matches("signed on.*|serves the issuer.*|closed by the peer")) {
      complaints.add(what);
    }
  }

  @Override
  public void alarm(String code, String text) {
    traffic.see("alarm " + code);
  }

  @Override
  public void failure(String text) {
    if (!text.contains("simulated outage")) {
      complaints.add(text);
    }
  }
}

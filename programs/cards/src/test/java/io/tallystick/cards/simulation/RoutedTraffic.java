package io.tallystick.cards.simulation;

import io.tallystick.cards.authorisation.link.SimulatedAcceptor;
import io.tallystick.cards.authorisation.link.SimulatedNetwork;
import io.tallystick.cards.authorisation.routed.log.InMemoryCardNumbers;
import io.tallystick.cards.authorisation.routed.log.OwedLimits;
import io.tallystick.cards.authorisation.routed.log.OwedMessages;
import io.tallystick.cards.authorisation.routed.log.RouteLogs;
import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Acquirers and issuers of routed cards around a {@link SimulatedNetwork}. Their books and the
 * store of card numbers outlast the network, so each {@link #start} is a cold start of all
 * acceptors.
 */
public final class RoutedTraffic {
  /** Longer than any delay of a member, and than the acceptors' time-outs and repeats. */
  private static final int QUIET_MS = 45_000;

  private static final int DRAIN_MAX_MS = 360_000;

  final Random random;
  final Codec codec = new Codec();
  final Defect defect;

  /** The situations that have occurred, so that a test can require them. */
  final Set<String> seen = new TreeSet<>();

  private final SimulatedNetwork.Site site;
  private final InMemoryCardNumbers numbers;
  private final List<IssuerHost> issuers = new ArrayList<>();
  private final List<RoutedSale> sales = new ArrayList<>();
  private final List<Line> lines = new ArrayList<>();
  private SimulatedNetwork network;
  private OwedLimits limits = OwedLimits.DEFAULT;
  private boolean endsAbruptly;
  private long activeMs;

  private record Line(Instant time, String what, Message message) {
    @Override
    public String toString() {
      return time.truncatedTo(ChronoUnit.MILLIS) + " " + what + ' ' + message;
    }
  }

  /** Takes at least two issuers, each with the BIN by which it signs on. */
  public RoutedTraffic(SimulatedNetwork.Site site, Map<String, String> bins, Random random) {
    this(site, bins, random, new Defect() {});
  }

  RoutedTraffic(
      SimulatedNetwork.Site site, Map<String, String> bins, Random random, Defect defect) {
    this.site = site;
    this.random = random;
    this.defect = defect;
    numbers = new InMemoryCardNumbers(site.clock());
    new TreeMap<>(bins).forEach((member, bin) -> issuers.add(new IssuerHost(member, bin, this)));
  }

  /** Applies from the next start. */
  void limitOwed(OwedLimits next) {
    limits = next;
  }

  /** Replaces all acceptors. Faults occur for a time; 0 for none. */
  public void start(int faultsMs) {
    SimulatedNetwork.Faults faults = new SimulatedNetwork.Faults(faultsMs, 1 << random.nextInt(4));
    network = new SimulatedNetwork(site, random, faults, defect.around(numbers), limits);
    endsAbruptly = false;
    issuers.forEach(IssuerHost::start);
    sales.forEach(RoutedSale::resume);
  }

  /**
   * One issuer acknowledges nothing until the next start, or until acquirers have waited for
   * minutes.
   */
  public void silenceAnIssuer() {
    issuers.get(random.nextInt(issuers.size())).ignoreOwed();
  }

  /**
   * Begins a sale after a delay.
   *
   * @param whenFinal called once the sale may be presented, if ever
   */
  public void sell(int delayMs, RoutedSale.Terms terms, Consumer<RoutedSale> whenFinal) {
    network.schedule(
        delayMs,
        () -> {
          RoutedSale sale = new RoutedSale(terms, this, whenFinal);
          sales.add(sale);
          sale.begin();
        });
  }

  /** Gives the acceptors time to poll, and to record what is due. */
  public void runBriefly() {
    network.runFor(2L * SimulatedNetwork.POLL_MS);
  }

  /** Runs until the faults have ended, and no more messages are sent. */
  public void runUntilQuiet() {
    while (network.hasFaults()) {
      network.runFor(1_000);
    }
    activeMs = network.nowMs();
    long endMs = activeMs + DRAIN_MAX_MS;
    while (network.nowMs() < Math.max(activeMs, network.stalledUntilMs()) + QUIET_MS) {
      if (network.nowMs() > endMs - DRAIN_MAX_MS / 2) {
        // At the limit of what a silent issuer is owed, advices get 91 until it returns.
        issuers.forEach(IssuerHost::acknowledgeAgain);
      }
      if (network.nowMs() > endMs) {
        require(
            RoutingCheck.WINDS_UP,
            false,
            lines.get(lines.size() - 1).message.sale(),
            "its messages never end");
      }
      network.runFor(1_000);
    }
  }

  /** Runs for a time, after which all acceptors and hosts lose their work in progress. */
  public void runUntilPowerCut(int delayMs) {
    endsAbruptly = true;
    network.runFor(delayMs);
    network.cutPower();
    see("power cut");
  }

  /**
   * Whether a power cut is ahead. Issuers then decline every request whose reversal they have seen,
   * since no switch can reverse an approval of which it never learns.
   */
  boolean endsAbruptly() {
    return endsAbruptly;
  }

  /** Once all is quiet, nothing is owed, and the books of acquirers, issuers and ledger agree. */
  public void checkBooks() {
    List<OwedMessages.Owed> owed =
        OwedMessages.of(site.ledger()).catchUp(site.ledger().newestNs()).all();
    RoutingCheck.WINDS_UP.that(owed.isEmpty(), "still owed: %s", owed);
    for (RoutedSale sale : sales) {
      long held =
          issuers().flatMap(one -> one.book.holds(sale.name())).mapToLong(hold -> hold.total).sum();
      String text =
          "the issuer holds %d, and the acquirer expects %d to %d"
              .formatted(held, sale.least(), sale.most());
      require(RoutingCheck.APPROVALS_STAND, held >= sale.least(), sale.name(), text);
      require(RoutingCheck.ISSUERS_HOLDS_ARE_KNOWN, held <= sale.most(), sale.name(), text);
    }
    issuers.forEach(issuer -> issuer.book.holds().forEach(hold -> checkKnown(issuer.member, hold)));
  }

  private void checkKnown(String issuer, IssuerBook.Hold hold) {
    long known =
        new RouteLogs(site.ledger())
            .withNetworkId(Long.parseLong(hold.networkId)).stream()
                .filter(one -> one.isApproved() && one.issuer().equals(issuer))
                .mapToLong(RoutedAuthorisation::authorised)
                .sum();
    require(
        RoutingCheck.ISSUERS_HOLDS_ARE_KNOWN,
        hold.total == known,
        hold.sale,
        "%s holds %d, and the ledger knows of %d".formatted(issuer, hold.total, known));
  }

  /** The acquirers reverse every sale that they will not present. */
  public void abandonOpenSales() {
    sales.forEach(RoutedSale::abandon);
  }

  /** Lets the acceptors run for longer than they keep a card number, with few polls. */
  void idle() {
    for (int polls = 0; polls < 30; polls++) {
      site.ledger().pass(Duration.ofSeconds(29));
      network.runFor(SimulatedNetwork.POLL_MS);
    }
  }

  /** Lets a quarter of an hour pass, and requires that no card number is kept. */
  public void checkNumbersAreErased() {
    idle();

    RoutingCheck.WINDS_UP.that(
        numbers.size() == 0, "%d card numbers are still stored", numbers.size());
  }

  /** The minor units that the ledger has on hold for an issuer's routed cards. */
  public long reserved(String issuer, String currency) {
    String account = "routed:" + issuer + ':' + currency;
    return site.ledger().cardholderBalances(List.of(account)).get(account).debitsPending();
  }

  /** Sends an acquirer's message to any acceptor. If that dies, there may be no response. */
  SimulatedAcceptor send(Message message, Consumer<Message> then) {
    SimulatedAcceptor acceptor =
        network.send(
            codec.frame(message),
            frame -> {
              Message response = codec.parse(frame);
              log(response, "the acquirer gets");
              then.accept(response);
            });
    log(message, "the acquirer sends " + acceptor);
    return acceptor;
  }

  void log(Message message, String what) {
    activeMs = network.nowMs();
    lines.add(new Line(now(), what, message));
  }

  /** A violation lists the sale's messages, and its steps on the ledger. */
  void require(RoutingCheck check, boolean holds, String sale, String violation) {
    if (holds) {
      return;
    }
    List<Line> own = lines.stream().filter(line -> line.message.sale().equals(sale)).toList();
    Stream<String> steps =
        own.stream()
            .map(line -> line.message.get(63))
            .filter(id -> !id.isEmpty())
            .distinct()
            .flatMap(id -> new RouteLogs(site.ledger()).withNetworkId(Long.parseLong(id)).stream())
            .flatMap(one -> one.steps().stream())
            .map(
                one ->
                    "%s step %d: %s"
                        .formatted(
                            Instant.ofEpochMilli(one.timestampNs() / 1_000_000),
                            one.step().number(),
                            one.step().text()));
    String story =
        Stream.concat(own.stream().map(Line::toString), steps)
            .sorted(
                Comparator.comparing(line -> Instant.parse(line.substring(0, line.indexOf(' ')))))
            .collect(Collectors.joining("\n"));
    throw new RoutingCheck.Violation(check, "sale " + sale + ": " + violation + '\n' + story);
  }

  void see(String situation) {
    seen.add(situation);
  }

  boolean fault(int percent) {
    return network.hasFaults() && random.nextInt(100) < percent;
  }

  Stream<IssuerHost> issuers() {
    return issuers.stream();
  }

  IssuerHost otherThan(IssuerHost issuer) {
    return issuers.get((issuers.indexOf(issuer) + 1) % issuers.size());
  }

  SimulatedNetwork network() {
    return network;
  }

  Instant now() {
    return site.clock().instant();
  }
}

package io.tallystick.cards.authorisation.link;

import io.tallystick.cards.authorisation.AcceptorEvents;
import io.tallystick.cards.authorisation.routed.log.CardNumberStore;
import io.tallystick.cards.authorisation.routed.log.OwedLimits;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.memory.InMemoryLedger;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Three acceptors and their ledger in one thread and in simulated time. The ledger stalls; its
 * calls are delayed, reordered, repeated and lost; acceptors die, and new ones take their places.
 */
public final class SimulatedNetwork {
  /** The interval of the acceptors' polls. */
  public static final int POLL_MS = 500;

  private static final int ACCEPTORS = 3;
  private static final int REFRESH_MS = 3_000;

  final Site site;

  private final Random random;
  private final Faults faults;
  private final CardNumberStore numbers;
  private final OwedLimits limits;
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(Comparator.comparingLong(Event::atMs).thenComparingLong(Event::number));
  private final List<SimulatedAcceptor> acceptors = new ArrayList<>();
  private int started;
  private long nowMs;
  private long scheduled;
  private long stalledUntilMs;

  private record Event(long atMs, long number, Runnable task) {}

  /**
   * What the acceptors run on.
   *
   * @param seen the ledger as they get it
   */
  public record Site(InMemoryLedger ledger, Ledger seen, CardKeys keys, AcceptorEvents events) {
    public InstantSource clock() {
      return () -> Instant.ofEpochSecond(0, ledger.newestNs());
    }
  }

  /**
   * How long faults go on, and how often they occur.
   *
   * @param untilMs faults begin only before this time
   * @param rarity with 1, every fifth call is lost or repeated; with 2, every tenth
   */
  public record Faults(int untilMs, int rarity) {}

  public SimulatedNetwork(
      Site site, Random random, Faults faults, CardNumberStore numbers, OwedLimits limits) {
    this.site = site;
    this.random = random;
    this.faults = faults;
    this.numbers = numbers;
    this.limits = limits;
    for (int place = 0; place < ACCEPTORS; place++) {
      acceptors.add(startAcceptor());
    }
    if (hasFaults()) {
      planFaults();
    }
    schedule(POLL_MS, this::poll);
  }

  private SimulatedAcceptor startAcceptor() {
    return new SimulatedAcceptor(this, ++started, random.nextInt(), numbers, limits);
  }

  private void planFaults() {
    for (int stall = (1 + random.nextInt(4)) / faults.rarity; stall > 0; stall--) {
      schedule(
          random.nextInt(faults.untilMs),
          () -> stalledUntilMs = nowMs + 3_000 + random.nextInt(6_000));
    }
    for (int death = random.nextInt(3); death > 0; death--) {
      schedule(
          random.nextInt(faults.untilMs),
          () -> acceptors.set(random.nextInt(ACCEPTORS), startAcceptor()).kill());
    }
  }

  private void poll() {
    if (nowMs >= stalledUntilMs) {
      if (nowMs % REFRESH_MS == 0) {
        acceptors.forEach(SimulatedAcceptor::refresh);
      }
      acceptors.forEach(SimulatedAcceptor::poll);
    }
    if (!events.isEmpty()) {
      schedule(POLL_MS, this::poll);
    }
  }

  public List<SimulatedAcceptor> acceptors() {
    return List.copyOf(acceptors);
  }

  /** Sends a message to any acceptor, and returns that. If it dies, there may be no response. */
  public SimulatedAcceptor send(byte[] frame, Consumer<byte[]> response) {
    SimulatedAcceptor acceptor = acceptors.get(random.nextInt(ACCEPTORS));
    acceptor.whileAlive(random.nextInt(20), () -> acceptor.receive(frame, response));
    return acceptor;
  }

  public void schedule(long delayMs, Runnable task) {
    events.add(new Event(nowMs + delayMs, scheduled++, task));
  }

  /** After a stall, the calls that have waited run in any order. */
  void atLedger(Runnable work) {
    schedule(
        Math.max(0, stalledUntilMs - nowMs) + delayMs(),
        () -> {
          if (nowMs < stalledUntilMs) {
            atLedger(work);
          } else {
            work.run();
          }
        });
  }

  long delayMs() {
    return random.nextInt(fault(10) == 0 ? 7_000 : 40);
  }

  /** Draws one of some cases, or of more where faults are rare; -1 once faults have ended. */
  int fault(int cases) {
    return hasFaults() ? random.nextInt(cases * faults.rarity) : -1;
  }

  public boolean hasFaults() {
    return nowMs < faults.untilMs;
  }

  /** Runs until nothing is left to do. Returns false if that takes two simulated minutes. */
  boolean run(Runnable afterEachEvent) {
    while (!events.isEmpty() && nowMs < Duration.ofMinutes(2).toMillis()) {
      runNext();
      afterEachEvent.run();
    }
    return events.isEmpty();
  }

  public void runFor(long durationMs) {
    long endMs = nowMs + durationMs;
    schedule(durationMs, () -> {});
    while (nowMs < endMs) {
      runNext();
    }
  }

  private void runNext() {
    Event next = events.remove();
    site.ledger.pass(Duration.ofMillis(next.atMs() - nowMs));
    nowMs = next.atMs();
    next.task().run();
  }

  /** Kills all acceptors, and drops all that is scheduled. */
  public void cutPower() {
    acceptors.forEach(SimulatedAcceptor::kill);
    events.clear();
  }

  /** The end of the ledger's latest stall. */
  public long stalledUntilMs() {
    return stalledUntilMs;
  }

  public long nowMs() {
    return nowMs;
  }
}

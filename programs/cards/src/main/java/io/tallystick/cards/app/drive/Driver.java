package io.tallystick.cards.app.drive;

import io.tallystick.base.TallystickException;
import io.tallystick.iso8583.Dialect;
import io.tallystick.traffic.card.AcquirerLink;
import io.tallystick.traffic.card.CardTraffic;
import io.tallystick.traffic.link.Connection;
import io.tallystick.traffic.link.Connector;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import javax.net.ssl.SSLContext;

/** Runs a schedule against an acceptor. All of its state belongs to one thread. */
@SuppressWarnings("FutureReturnValueIgnored") // A request without a response is counted as such.
public final class Driver {
  private static final long TICK_MS = 1;

  /** A driver that is behind must still read responses, or its requests would fill the heap. */
  private static final int REQUESTS_PER_TICK_MAX = 100;

  private final Schedule schedule;
  private final CardTraffic traffic;
  private final LongSupplier nanoTime;
  private final Consumer<String> progress;
  private final DriveFigures figures;
  private final List<AcquirerLink> links = new ArrayList<>();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private long startNs;
  private long next;
  private int inFlight;

  /**
   * A driver for one run.
   *
   * @param progress receives a line each second
   */
  public Driver(
      Schedule schedule, CardTraffic traffic, LongSupplier nanoTime, Consumer<String> progress) {
    this.schedule = schedule;
    this.traffic = traffic;
    this.nanoTime = nanoTime;
    this.progress = progress;
    this.figures = new DriveFigures(schedule);
  }

  /** Runs in the default dialect. */
  public DriveFigures run(InetSocketAddress acceptor, Optional<SSLContext> tls, Instant now) {
    return run(acceptor, tls, Dialect.DEFAULT, now);
  }

  /**
   * Signs on, sends the schedule, and waits for the responses.
   *
   * @throws TallystickException {@code link_failed} (UNAVAILABLE), {@code sign_on_refused}
   */
  public DriveFigures run(
      InetSocketAddress acceptor, Optional<SSLContext> tls, Dialect dialect, Instant now) {
    try (Connector connector = new Connector()) {
      for (int link = 0; link < schedule.links(); link++) {
        links.add(AcquirerLink.signOn(connector, acceptor, tls, dialect, now));
      }
      startNs = nanoTime.getAsLong();
      connector.thread().scheduleAtFixedRate(this::tick, 0, TICK_MS, TimeUnit.MILLISECONDS);
      ended.join();
      return figures;
    }
  }

  private void tick() {
    try {
      long elapsedNs = nanoTime.getAsLong() - startNs;
      sendDue(elapsedNs);
      if (elapsedNs / Schedule.NS_PER_SECOND > figures.secondsEnded()) {
        progress.accept(figures.endSecond());
      }
      long overNs = elapsedNs - schedule.dueNs(schedule.requests());
      if (links.stream().noneMatch(AcquirerLink::isOpen)
          || (overNs >= 0
              && ((inFlight == 0 && next == schedule.requests())
                  || overNs > TimeUnit.MILLISECONDS.toNanos(Connection.TIMEOUT_MS)))) {
        ended.complete(null);
      }
    } catch (RuntimeException | Error defect) {
      ended.completeExceptionally(defect);
    }
  }

  private void sendDue(long elapsedNs) {
    long end = Math.min(schedule.requests(), next + REQUESTS_PER_TICK_MAX);
    for (; next < end && schedule.dueNs(next) <= elapsedNs; next++) {
      AcquirerLink link = links.get((int) (next % links.size()));
      if (link.hasRoom()) {
        long request = next;
        inFlight++;
        link.send(traffic, traffic.next())
            .thenAccept(code -> figures.answered(request, code, latencyNs(request)))
            .whenComplete((done, failure) -> inFlight--);
      }
    }
  }

  private long latencyNs(long request) {
    return nanoTime.getAsLong() - startNs - schedule.dueNs(request);
  }
}

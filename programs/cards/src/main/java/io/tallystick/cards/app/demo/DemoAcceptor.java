package io.tallystick.cards.app.demo;

import io.tallystick.base.process.Waiting;
import io.tallystick.cards.app.drive.DriveFigures;
import io.tallystick.cards.app.drive.Driver;
import io.tallystick.cards.app.drive.Schedule;
import io.tallystick.cards.authorisation.AcceptorEvents;
import io.tallystick.cards.authorisation.CardDirectory;
import io.tallystick.cards.authorisation.link.Acceptor;
import io.tallystick.cards.authorisation.routed.log.CardNumberFolder;
import io.tallystick.cards.authorisation.routed.log.OwedMessages;
import io.tallystick.iso8583.Dialect;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.cli.ServerTasks;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.projection.Projection;
import io.tallystick.traffic.card.CardTraffic;
import io.tallystick.traffic.card.HostQueue;
import io.tallystick.traffic.card.IssuerLink;
import io.tallystick.traffic.card.SimulatedIssuer;
import io.tallystick.traffic.link.Connector;
import java.io.IOException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;

/** A real acceptor on a free port of this machine, with a simulated issuer if cards are routed. */
final class DemoAcceptor implements AutoCloseable {
  private static final long DELIVERY_MS_MAX = 30_000;

  private final Ledger ledger;
  private final InstantSource clock;
  private final SimulatedIssuer issuer = new SimulatedIssuer(DemoCards::lacksFunds, message -> {});
  private final HostQueue queue = new HostQueue(HostQueue.USUAL_CAPACITY, System::nanoTime);
  private final Connector connector = new Connector();
  private final Optional<CardNumberFolder> cardNumbers;
  private final Optional<IssuerLink> issuerLink;
  private final Acceptor acceptor;
  private final ServerTasks tasks;
  private volatile boolean isClosed;

  DemoAcceptor(
      Ledger ledger,
      DemoRun.Place place,
      boolean isRouted,
      InstantSource clock,
      AcceptorEvents events)
      throws IOException {
    this.ledger = ledger;
    this.clock = clock;
    CardDirectory directory = CardDirectory.read(ledger, clock, events);
    cardNumbers =
        isRouted
            ? Optional.of(
                new CardNumberFolder(place.folder().resolve("card-numbers"), place.keys(), clock))
            : Optional.empty();
    Acceptor.Settings plain = Acceptor.Settings.onLoopback();
    acceptor =
        new Acceptor(
            ledger,
            directory,
            place.keys(),
            cardNumbers.map(plain::routing).orElse(plain),
            clock,
            events);
    IssuerLink.Host host =
        new IssuerLink.Host(
            DemoCards.ROUTED_BIN, Optional.empty(), Dialect.DEFAULT, issuer::answer, queue);
    issuerLink =
        isRouted
            ? Optional.of(new IssuerLink(connector, acceptor.address(), host))
            : Optional.empty();
    tasks = new ServerTasks(1, events::failure);
    // Closing interrupts a refresh, which is no failure.
    Consumer<String> failed =
        text -> {
          if (!isClosed) {
            events.failure(text);
          }
        };
    tasks.every(CardDirectory.REFRESH, new Attempts(directory::refresh, failed));
  }

  /** Sends the traffic, and waits for its responses. */
  DriveFigures drive(Schedule schedule, CardTraffic traffic) {
    issuerLink.ifPresent(link -> link.signOn(clock.instant()));
    return new Driver(schedule, traffic, System::nanoTime, progress -> {})
        .run(acceptor.address(), Optional.empty(), clock.instant());
  }

  /** Waits for the issuer to acknowledge its reversals. Returns the number that are still owed. */
  int awaitDelivery() {
    Projection<OwedMessages> owed = OwedMessages.of(ledger);
    Waiting.until(() -> owed.catchUp().all().isEmpty(), DELIVERY_MS_MAX);
    return owed.state().all().size();
  }

  /** Minor units, by the issuer's own book. */
  long heldByIssuer() {
    return issuer.openHolds().values().stream().mapToLong(Long::longValue).sum();
  }

  @Override
  public void close() {
    acceptor.close();
    isClosed = true;
    tasks.close();
    queue.close();
    connector.close();
    cardNumbers.ifPresent(CardNumberFolder::close);
  }
}

package io.tallystick.cards.app.cli;

import io.tallystick.base.PrivateFolder;
import io.tallystick.cards.app.drive.SampleLoad;
import io.tallystick.cards.authorisation.AcceptorEvents;
import io.tallystick.cards.authorisation.CardDirectory;
import io.tallystick.cards.authorisation.link.Acceptor;
import io.tallystick.cards.authorisation.link.ResponseCounts;
import io.tallystick.cards.authorisation.routed.IssuerFailure;
import io.tallystick.cards.authorisation.routed.RouterSettings;
import io.tallystick.cards.authorisation.routed.log.CardNumberFolder;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.config.tls.ServerTls;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.ServerLog;
import io.tallystick.program.cli.ServerTasks;
import io.tallystick.program.cli.WarmUp;
import io.tallystick.program.health.HealthOption;
import io.tallystick.program.health.ProgramHealth;
import io.tallystick.program.ledger.Ledger;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code acceptor serve}. */
@Command(
    description = {
      "Authorise cards over ISO 8583, until Ctrl-C. Each approval is a hold on the ledger.",
      "Several acceptors may run. The table links admits acquirers and issuers."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} --port 8583"})
final class AcceptorCommand extends LedgerCommand {
  private static final int ECHO_SECONDS_MAX = 3_600;
  private static final int ISSUER_SECONDS_MAX = 30;

  /** Failed responses are logged as totals, since an outage causes thousands a second. */
  private static final Duration FAILURES_EVERY = Duration.ofSeconds(5);

  @Mixin final LinkOptions link = new LinkOptions();
  @Mixin final CardKeyOptions cardKeys = new CardKeyOptions();
  @Mixin final HealthOption healthOption = new HealthOption();

  @Option(
      names = "--echo-every",
      paramLabel = "SECONDS",
      description = "Silence after which a link gets an echo request (default: ${DEFAULT-VALUE}).")
  int echoSeconds = Acceptor.ECHO_SECONDS;

  @Option(
      names = "--holds-max",
      paramLabel = "N",
      description =
          "Open holds that the acquirers share (default: the limit that the node reports).")
  Long holdsMax;

  @Option(
      names = "--card-numbers",
      paramLabel = "DIR",
      description =
          "Folder for routed cards' encrypted numbers, which all acceptors share. Routed ranges require it.")
  Path cardNumbers;

  @Option(
      names = "--issuer-time-out",
      paramLabel = "SECONDS",
      description =
          "Time that a routed issuer has to answer, up to 30 (default: ${DEFAULT-VALUE}).")
  long issuerSeconds = RouterSettings.defaultTimeOut(Acceptor.DEADLINE).toSeconds();

  @Override
  protected int run(Ledger ledger) throws IOException, InterruptedException {
    within("--echo-every", echoSeconds, 1, ECHO_SECONDS_MAX);
    within("--issuer-time-out", issuerSeconds, 1, ISSUER_SECONDS_MAX);
    if (holdsMax != null) {
      within("--holds-max", holdsMax, 1, Integer.MAX_VALUE);
    }
    InetSocketAddress address = link.address();
    Optional<ServerTls> tls = link.serverTls();
    Acceptor.Settings settings =
        new Acceptor.Settings(
                address,
                tls.map(engines -> engines),
                Duration.ofSeconds(echoSeconds),
                Acceptor.DEADLINE)
            .withIssuerTimeOut(Duration.ofSeconds(issuerSeconds));
    CardKeys keys = cardKeys.keys(context, ledger);
    ServerLog log = new ServerLog(context, "cards", isJson());
    ProgramHealth health = new ProgramHealth("acceptor", log.counts(), context.clock());
    health.certificate("ledger", connection.certificates());
    tls.ifPresent(own -> health.certificate("link", own::expiry));
    try (Closeable probes = healthOption.open(health, ledger, log)) {
      if (cardNumbers == null) {
        return serve(ledger, keys, settings, log, health);
      }
      new PrivateFolder(cardNumbers, log::openFolder).close();
      try (CardNumberFolder numbers = new CardNumberFolder(cardNumbers, keys, context.clock())) {
        return serve(ledger, keys, settings.routing(numbers), log, health);
      }
    }
  }

  private int serve(
      Ledger ledger, CardKeys keys, Acceptor.Settings settings, ServerLog log, ProgramHealth health)
      throws InterruptedException {
    OptionalLong places = holdsMax == null ? OptionalLong.empty() : OptionalLong.of(holdsMax);
    log.log("reading the cards", log.event("starting"));
    ResponseCounts counts = new ResponseCounts();
    health.counters("responses_total", "responses by their element 39", counts::byCode);
    health.counter(
        "reversals_unmatched_total",
        "reversals that found no original",
        counts::unmatchedReversals);
    AcceptorEvents events = events(log, counts);
    CardDirectory directory = CardDirectory.read(ledger, context.clock(), events);
    WarmUp.run(context, log, new SampleLoad(ledger, context.clock(), cardNumbers != null)::round);
    // A card may have been blocked meanwhile.
    directory.refresh();
    Acceptor acceptor = new Acceptor(ledger, directory, keys, settings, context.clock(), events);
    addRoutingMetrics(health, acceptor);
    health.peerCertificates(directory::peerExpiries);
    health.require(CardError.CARD_NUMBERS_UNAVAILABLE, acceptor::isFolderAvailable);
    Runtime.getRuntime().addShutdownHook(new Thread(acceptor::close, "card-acceptor-stop"));
    try (ServerTasks tasks = new ServerTasks(3, log::failure)) {
      tasks.every(FAILURES_EVERY, () -> logFailures(counts, log));
      tasks.every(FAILURES_EVERY, () -> logCauses(acceptor, log));
      tasks.every(CardDirectory.REFRESH, Attempts.of(directory::refresh, log));
      tasks.every(
          CardDirectory.REFRESH, Attempts.of(() -> directory.shares().refresh(places), log));
      health.started();
      int port = acceptor.address().getPort();
      log.log(
          "listening on %s:%d%s; cards: %d"
              .formatted(link.host, port, link.tls == null ? "" : " with TLS", directory.size()),
          log.event("listening")
              .put("host", link.host)
              .put("port", port)
              .put("cards", directory.size()));
      return tasks.await();
    }
  }

  private static void addRoutingMetrics(ProgramHealth health, Acceptor acceptor) {
    health.gauge(
        "issuers_unlinked",
        "routed issuers without a link to this acceptor",
        () -> acceptor.routingFigures().unlinkedIssuers());
    health.gauge(
        "issuers_limited",
        "issuers that are owed so much that messages get 91",
        () -> acceptor.routingFigures().limitedIssuers());
    health.counter(
        "issuer_timeouts_total",
        "requests that an issuer did not answer in time",
        () -> acceptor.routingFigures().timeOuts());
    health.gauge(
        "owed_messages",
        "advices and reversals that issuers have not acknowledged",
        () -> acceptor.routingFigures().owedMessages());
    health.gauge(
        "owed_oldest_seconds",
        "age of the oldest owed message",
        () -> acceptor.routingFigures().oldestOwedSeconds());
  }

  private static void logCauses(Acceptor acceptor, ServerLog log) {
    for (var total : acceptor.newOverloads().entrySet()) {
      log.log(
          "messages in the last %d s that %s: %d"
              .formatted(FAILURES_EVERY.toSeconds(), total.getKey().text(), total.getValue()),
          log.event("overload")
              .put("cause", WireNames.of(total.getKey()))
              .put("count", total.getValue()));
    }
    for (IssuerFailure total : acceptor.newIssuerFailures()) {
      log.log(
          "requests for issuer %s that failed in the last %d s because %s: %d"
              .formatted(
                  total.issuer(), FAILURES_EVERY.toSeconds(), total.cause().text(), total.count()),
          log.event("issuer_failures")
              .put("issuer", total.issuer())
              .put("cause", WireNames.of(total.cause()))
              .put("count", total.count()));
    }
  }

  private void logFailures(ResponseCounts counts, ServerLog log) {
    for (var failures : counts.newFailures().entrySet()) {
      ResponseCode code = failures.getKey();
      log.log(
          "responses of %s in the last %d s: %d"
              .formatted(
                  cardNumbers == null ? code.text() : code.routedText(),
                  FAILURES_EVERY.toSeconds(),
                  failures.getValue()),
          log.event("responses").put("code", code.digits()).put("count", failures.getValue()));
    }
  }

  private static AcceptorEvents events(ServerLog log, ResponseCounts counts) {
    return new AcceptorEvents() {
      @Override
      public void responded(ResponseCode code) {
        counts.add(code);
      }

      @Override
      public void unmatchedReversal() {
        counts.addUnmatchedReversal();
      }

      @Override
      public void link(String peer, String what) {
        log.log(
            "link " + peer + ' ' + what, log.event("link").put("peer", peer).put("message", what));
      }

      @Override
      public void alarm(String code, String text) {
        log.alarm("alarm " + code + ": " + text, code, text);
      }

      @Override
      public void failure(String text) {
        log.failure(text);
      }
    };
  }
}

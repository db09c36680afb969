package io.tallystick.cards.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.config.tls.ClientTls;
import io.tallystick.iso8583.Dialect;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.MessageDraft;
import io.tallystick.iso8583.ReceivedMessage;
import io.tallystick.system.FreePorts;
import io.tallystick.system.Launcher;
import io.tallystick.system.Patience;
import io.tallystick.system.Ran;
import io.tallystick.system.Running;
import io.tallystick.traffic.card.AcquirerLink;
import io.tallystick.traffic.card.HostQueue;
import io.tallystick.traffic.card.IssuerLink;
import io.tallystick.traffic.card.SimulatedIssuer;
import io.tallystick.traffic.link.Connector;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.CertificateFactory;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;

/** The acceptors' processes, the issuers' hosts, and every member's link to every acceptor. */
final class Scheme implements AutoCloseable {
  /** Of each sale, in minor units. */
  private static final long INTERCHANGE = 7;

  /** Of each issuer's host, in messages a second. */
  private static final int CAPACITY = 100;

  final Reconciliation reconciliation;

  private final Path folder;
  private final Launcher tallystick;
  private final int firstPort = FreePorts.range(2);
  private final Connector connector = new Connector();
  private final List<Running> processes = new ArrayList<>();
  private final Map<Bank, SimulatedIssuer> hosts = new EnumMap<>(Bank.class);
  private final Map<Route, IssuerLink> issuerLinks = new HashMap<>();
  private final Map<Route, AcquirerLink> acquirerLinks = new HashMap<>();
  private final Map<Bank, HostQueue> queues = new EnumMap<>(Bank.class);
  private final Set<Bank> withSteps = ConcurrentHashMap.newKeySet();
  private final Set<String> withSecurityCode = ConcurrentHashMap.newKeySet();
  private final Set<Bank> silent = ConcurrentHashMap.newKeySet();

  private record Route(Bank bank, int acceptor) {}

  /** Creates the certificates, and loads the tables. */
  Scheme(Path folder, Launcher tallystick) throws IOException, GeneralSecurityException {
    this.folder = folder;
    this.reconciliation = new Reconciliation(folder);
    this.tallystick = tallystick;
    tallystick.line("tls create --out tls --nodes 5").ok();
    List<String> members = new ArrayList<>(List.of("member,currencies"));
    List<String> bins = new ArrayList<>(List.of("from,to,member,country,routed"));
    List<String> links = new ArrayList<>(List.of("member,certificate,role,dialect"));
    for (Bank bank : Bank.values()) {
      boolean issues = Bank.ISSUERS.contains(bank);
      members.add(bank + ",EUR");
      bins.add(String.join(",", bank.bin, bank.bin, bank.name(), "AT", issues ? "yes" : ""));
      links.add(
          String.join(
              ",", bank.name(), fingerprint(bank), issues ? "issuer" : "acquirer", bank.dialect));
    }
    Path tables = Files.createDirectories(folder.resolve("tables"));
    Files.write(tables.resolve("members.csv"), members);
    Files.write(tables.resolve("bins.csv"), bins);
    Files.write(tables.resolve("links.csv"), links);
    Files.write(
        tables.resolve("interchange.csv"),
        List.of("kind,currency,ppm,fixed", "sale,EUR,0," + INTERCHANGE));
    List<String> caps = new ArrayList<>(List.of("member,currency,stop_at"));
    List.of(Bank.values()).forEach(bank -> caps.add(bank + ",EUR,none"));
    Files.write(tables.resolve("caps.csv"), caps);
    run("cards table import tables");
    Bank.ISSUERS.forEach(issuer -> queues.put(issuer, new HostQueue(CAPACITY, System::nanoTime)));
    Bank.ISSUERS.forEach(
        issuer -> hosts.put(issuer, new SimulatedIssuer(card -> false, message -> {})));
  }

  private String fingerprint(Bank bank) throws IOException, GeneralSecurityException {
    try (InputStream pem = Files.newInputStream(folder.resolve(bank.tls).resolve("tls.crt"))) {
      byte[] der = CertificateFactory.getInstance("X.509").generateCertificate(pem).getEncoded();
      return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(der));
    }
  }

  Ran run(String line) {
    return Patience.command(() -> tallystick.inThisJvm(line)).ok();
  }

  /** Starts or restarts the acceptor 0 or 1, and signs all members on. */
  Running startAcceptor(int acceptor, URI node) {
    String line =
        "cards acceptor serve --link-tls tls/node-1 --card-numbers card-numbers --port "
            + address(acceptor).getPort();
    Running process = tallystick.at(node).start((Object[]) line.split(" ", -1));
    processes.add(process);
    process.awaitOutput("listening on");
    for (Bank bank : Bank.ISSUERS) {
      issuerLinks
          .computeIfAbsent(new Route(bank, acceptor), this::issuerLink)
          .signOn(Instant.now());
    }
    for (Bank bank : Bank.ACQUIRERS) {
      acquirerLinks.put(
          new Route(bank, acceptor),
          AcquirerLink.signOn(
              connector, address(acceptor), tls(bank), Dialect.parse(bank.dialect), Instant.now()));
    }
    return process;
  }

  private IssuerLink issuerLink(Route route) {
    Bank bank = route.bank();
    return new IssuerLink(
        connector,
        address(route.acceptor()),
        new IssuerLink.Host(
            bank.bin,
            tls(bank),
            Dialect.parse(bank.dialect),
            message -> answer(bank, message),
            queues.get(bank)));
  }

  /** A silent issuer holds what it is asked for, but loses every advice and reversal. */
  private Optional<MessageDraft> answer(Bank issuer, ReceivedMessage message) {
    reconciliation.received(issuer, message);
    if (message.has(message.dialect().stepElement())) {
      withSteps.add(issuer);
    }
    if (message.has(Sale.SECURITY_ELEMENT)) {
      withSecurityCode.add(message.text(Elements.ACQUIRER) + " to " + issuer);
    }
    if (!silent.contains(issuer)) {
      return hosts
          .get(issuer)
          .answer(message)
          .map(response -> response.set(Sale.SECURITY_ELEMENT, Sale.SECURITY_CODE));
    }
    if (message.type() <= 101) {
      hosts.get(issuer).answer(message);
    }
    return Optional.empty();
  }

  private InetSocketAddress address(int acceptor) {
    return new InetSocketAddress("127.0.0.1", firstPort + acceptor);
  }

  private Optional<SSLContext> tls(Bank bank) {
    return Optional.of(ClientTls.of(folder.resolve(bank.tls)));
  }

  AcquirerLink link(Bank acquirer, int acceptor) {
    return acquirerLinks.get(new Route(acquirer, acceptor));
  }

  /** Stops an issuer's queue until the result is closed. Its links stay up. */
  Closeable stall(Bank issuer) {
    CompletableFuture<Void> resumed = new CompletableFuture<>();
    queues.get(issuer).execute(resumed::join);
    return () -> resumed.complete(null);
  }

  /**
   * Replaces the folder of card numbers with a named pipe until the result is closed. Opening it
   * blocks in the kernel.
   */
  Closeable blockFolder() throws IOException {
    Path shared = folder.resolve("card-numbers");
    Path pipe = folder.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().onExit().join().exitValue())
        .isZero();
    Path away = Files.move(shared, folder.resolve("away"));
    Files.move(pipe, shared);
    return () -> {
      Files.move(shared, pipe);
      Files.move(away, shared);
      new RandomAccessFile(pipe.toFile(), "rw").close();
      Files.delete(pipe);
    };
  }

  void silence(Bank issuer) {
    silent.add(issuer);
  }

  void restore(Bank issuer) {
    silent.remove(issuer);
  }

  Set<Bank> issuersThatGotSteps() {
    return withSteps;
  }

  /** Each as {@code BIN to ISSUER}. */
  Set<String> routesOfSecurityCode() {
    return withSecurityCode;
  }

  Map<Long, Long> holds(Bank issuer) {
    return hosts.get(issuer).openHolds();
  }

  /** Kills the acceptors, so that they leave all their files, and adds their logs to the folder. */
  @Override
  public void close() throws IOException {
    queues.values().forEach(HostQueue::close);
    connector.close();
    processes.forEach(Running::close);
    Files.write(
        folder.resolve("acceptors.log"),
        processes.stream().map(process -> process.out() + process.err()).toList());
  }
}

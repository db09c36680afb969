package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tallystick.base.process.Ports;
import io.tallystick.base.tls.KeyStores;
import io.tallystick.base.tls.PemFiles;
import io.tallystick.fx.club.desk.Clubs;
import io.tallystick.fx.club.desk.Samples;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.history.SessionStatus;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.FixSession;
import io.tallystick.fx.trades.load.FixSessionTable;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.cli.ServerTasks;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import quickfix.SystemTime;
import quickfix.SystemTimeSource;

/**
 * A desk that connects to a {@link StockVenue}. Both have one clock, which runs and can jump.
 * QuickFIX/J has one such clock for the JVM, so a subclass is isolated.
 */
abstract class DeskAtVenue implements FixEvents {
  @TempDir static Path tls;
  private static List<Path> certificates;

  @TempDir Path folder;
  final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  final List<String> log = new CopyOnWriteArrayList<>();
  final List<String> alarms = new CopyOnWriteArrayList<>();
  StockVenue venue;
  int port;
  FixGateway gateway;

  private DeskRules rules;
  private ServerTasks tasks;
  private volatile Duration ahead = Duration.ZERO;

  @BeforeAll
  static void makeCertificates() {
    certificates = FixBank.certificates(tls, 1);
  }

  Instant now() {
    return Instant.now().plus(ahead);
  }

  static String timestamp(Instant time) {
    return DateTimeFormatter.ofPattern("uuuuMMdd-HH:mm:ss", Locale.ROOT)
        .withZone(ZoneOffset.UTC)
        .format(time);
  }

  void jumpTo(Instant time) {
    ahead = Duration.between(Instant.now(), time);
  }

  /** Starts the venue with its settings, and gives the desk a row with further cells. */
  void prepare(String schedule, String cells) throws Exception {
    Path keys = certificates.get(1);
    prepare(
        schedule,
        cells,
        keys,
        FixSessionTable.fingerprint(PemFiles.certificates(keys.resolve("tls.crt")).get(0)));
  }

  /**
   * @param keys the folder with the venue's certificate
   * @param fingerprint empty if the cells name a CA
   */
  void prepare(String schedule, String cells, Path keys, String fingerprint) throws Exception {
    SystemTime.setTimeSource(
        new SystemTimeSource() {
          @Override
          public long getTime() {
            return now().toEpochMilli();
          }

          @Override
          public long getTimeFromNanos() {
            return System.nanoTime() + ahead.toNanos();
          }

          @Override
          public LocalDateTime getNow() {
            return LocalDateTime.ofInstant(now(), ZoneOffset.UTC);
          }
        });
    port = Ports.freeRange(0, 1);
    venue = new StockVenue(folder, keys, port, schedule);
    rules = Samples.withBics(List.of(StockVenue.row(folder, port, fingerprint, cells)));
  }

  /** A new server, which takes the sessions over from the folder. */
  void startServer() throws Exception {
    Path own = certificates.get(0);
    FixSettings settings =
        new FixSettings(
            "TALLYSTICK",
            "127.0.0.1",
            List.of(KeyStores.presenting(own.resolve("tls.crt"), own.resolve("tls.key"))),
            folder.resolve("fix"),
            folder);
    FixGateway next = new FixGateway(settings, rules, any -> desk(), this::now, ms -> {}, this);
    gateway = next;
    tasks = new ServerTasks(2, log::add);
    tasks.every(Duration.ofMillis(1), new Attempts(next::serve, log::add));
    tasks.every(Duration.ofMillis(50), new Attempts(() -> listen(next), log::add));
  }

  static void listen(FixGateway gateway) {
    try {
      gateway.listen(() -> {});
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void stopServer() {
    gateway.close();
    tasks.close();
    until(() -> !venue.session().hasResponder());
  }

  @AfterEach
  void stopBoth() {
    try (StockVenue last = venue) {
      stopServer();
    } finally {
      SystemTime.setTimeSource(null);
    }
  }

  Desk desk() {
    return Clubs.open(ledger, rules, folder.resolve("desk"), () -> Samples.CAPTURE);
  }

  SessionStatus status() {
    return desk().sessionTasks().open().getOrDefault("EBS", SessionStatus.CLEAR);
  }

  void until(Callable<Boolean> condition) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(() -> assertThat(condition.call()).as("%s", log).isTrue());
  }

  void untilCaptured(int fills) {
    until(() -> desk().captured() >= fills);
    assertThat(desk().captured()).isEqualTo(fills);
  }

  @Override
  public void session(FixSession session, String state) {
    log.add(state);
  }

  @Override
  public void problem(FixSession session, String text) {
    log.add(text);
  }

  @Override
  public void alarm(FixSession session, String code, String text) {
    alarms.add(code);
  }

  @Override
  public void misread(FixSession session, String trade, String refusal) {
    log.add(refusal);
  }
}

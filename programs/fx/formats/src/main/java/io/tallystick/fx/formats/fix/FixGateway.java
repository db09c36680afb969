package io.tallystick.fx.formats.fix;

import io.tallystick.base.DaemonThreads;
import io.tallystick.base.tls.PeerCertificates;
import io.tallystick.client.Retries.Pause;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.event.SessionEvent.NumbersSet;
import io.tallystick.fx.trades.event.SessionEvent.Received;
import io.tallystick.fx.trades.history.SessionStatus;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.FixSession;
import io.tallystick.program.inbox.Retries;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import quickfix.SessionID;

/**
 * Serves the sessions of the table {@code fix-sessions}. The owner repeats {@link #listen} and
 * {@link #serve}, each on a thread of its own. A standby calls {@link #standBy} in place of {@link
 * #listen}.
 */
public final class FixGateway implements Closeable {
  /** An idle desk reads other desks' transfers this often. */
  private static final Duration IDLE = Duration.ofMillis(200);

  /** The pause after a turn grows by this for each further report that the turn had. */
  private static final long PAUSE_OF_REPORT_MS = 2;

  private static final long PAUSE_MS_MAX = 15;

  private final FixSettings settings;
  private final DeskQueue desk;

  private final BankPort.Shared shared;
  private final Pause pause;
  private final FixEvents events;

  private final Retries<FixSession> retries;
  private final Map<FixSession, OpenPort> ports = new HashMap<>();
  private final Map<FixSession, VenueLink> links = new HashMap<>();
  private volatile boolean hasTriedAllPorts;

  /** Empty while this server does not have the sessions. */
  private Optional<Term> term = Optional.empty();

  private boolean isClosed;

  /** Used by the thread that serves. */
  private Optional<Opened> opened = Optional.empty();

  private record Term(StoreFolder stores, Path dictionary) {}

  private record OpenPort(BankPort port, StoreFile store) {}

  private record Opened(Desk desk, DeskRules rules) {}

  /**
   * @param open opens a desk that no other thread uses
   */
  public FixGateway(
      FixSettings settings,
      DeskRules rules,
      Function<DeskRules, Desk> open,
      InstantSource clock,
      Pause pause,
      FixEvents events) {
    this.settings = settings;
    this.desk = new DeskQueue(rules, inForce -> deskOf(inForce, open));
    this.shared = new BankPort.Shared(settings, desk, clock, events, new PeerCertificates());
    this.pause = pause;
    this.events = events;

    this.retries = new Retries<>(clock);
  }

  private Desk deskOf(DeskRules rules, Function<DeskRules, Desk> open) {
    if (opened.filter(one -> one.rules().versions().equals(rules.versions())).isEmpty()) {
      // The heap may have no room for two books.
      opened = Optional.empty();
      opened = Optional.of(new Opened(open.apply(rules), rules));
    }
    return opened.get().desk();
  }

  /** Works by new tables. Sessions whose rows are unchanged stay connected. */
  public void use(DeskRules rules) {
    desk.use(rules);
  }

  /**
   * Opens and closes ports as the table says. A port that cannot be opened is tried again later.
   * Sends the subscriptions of sessions, and raises their alarms.
   *
   * @param confirmLease see {@link StoreFolder#claim}
   */
  public synchronized void listen(Runnable confirmLease) throws IOException {
    if (isClosed) {
      return;
    }
    if (term.isPresent() && !term.get().stores.isNewest()) {
      standBy();
    }
    if (term.isEmpty()) {
      // First, so that a full disk fails before each attempt leaves a folder.
      Path dictionary = FixDictionary.write(settings.folder());
      term =
          Optional.of(
              new Term(
                  StoreFolder.claim(settings.folder(), confirmLease, shared.clock()), dictionary));
    }
    List<FixSession> wanted = desk.rules().fixSessions();
    for (FixSession session : List.copyOf(ports.keySet())) {
      if (!wanted.contains(session)) {
        ports.remove(session).port.close();
        events.session(session, "removed");
      } else if (!ports.get(session).store.isOpen()) {
        ports.remove(session).port.close();
        retryLater(session, "its store cannot be written to " + settings.folder());
      }
    }
    retries.forgetIf(session -> !wanted.contains(session));
    links.keySet().retainAll(wanted);
    for (FixSession session : wanted) {
      try {
        if (retries.isDue(session)
            && (!session.connectsOut() || followTasks(session))
            && !ports.containsKey(session)) {
          open(session);
        }
      } catch (IOException e) {
        retryLater(session, String.valueOf(e.getMessage()));
      }
    }
    hasTriedAllPorts = true;
    ports.forEach(this::subscribe);
    ports.forEach(this::raiseAlarm);
  }

  private void subscribe(FixSession session, OpenPort open) {
    Optional.ofNullable(links.get(session))
        .flatMap(VenueLink::subscription)
        .ifPresent(one -> open.port.subscribe(one, shared.clock().instant()));
  }

  /** After a refused logon the link's alarm names the cause. */
  private void raiseAlarm(FixSession session, OpenPort open) {
    if (!links.containsKey(session) || !links.get(session).isRefused()) {
      open.port
          .alarm(shared.clock().instant())
          .ifPresent(alarm -> events.alarm(session, alarm.code(), alarm.text()));
    }
  }

  /**
   * Records a session's tasks, and carries out an operator's order. Returns whether the session may
   * connect, which it may not before the ledger has shown its tasks.
   */
  private boolean followTasks(FixSession session) throws IOException {
    Optional<SessionStatus> known =
        desk.sessions().map(all -> all.getOrDefault(session.label(), SessionStatus.CLEAR));
    if (known.isEmpty()) {
      return false;
    }
    SessionStatus status = known.get();
    VenueLink link = link(session);
    Optional<NumbersSet> order = status.numbers().filter(one -> !link.hasApplied(one));
    if ((order.isPresent() || link.isStopped() || status.stop().isPresent())
        && ports.containsKey(session)) {
      ports.remove(session).port.close();
      events.session(session, "stopped");
    }
    if (order.isPresent()) {
      try (StoreFile store = openStore(session)) {
        link.apply(order.get(), store, () -> term.orElseThrow().stores.commit(store));
      }
    }
    if (link.lacksStart(status)) {
      link.startSubscription(predecessor(session), lastHeardOfRemoved());
    }
    link.record(desk, status);
    link.alarm(status).ifPresent(alarm -> events.alarm(session, alarm.code(), alarm.text()));
    return !link.isStopped() && status.stop().isEmpty();
  }

  /** A session under a new comp id continues where its venue's removed sessions have ended. */
  private Optional<Instant> predecessor(FixSession session) {
    List<String> current = desk.rules().fixSessions().stream().map(FixSession::label).toList();
    return desk.sessions().orElse(Map.of()).values().stream()
        .flatMap(one -> one.received().stream())
        .filter(one -> one.venue().equals(session.venue()) && !current.contains(one.session()))
        .map(Received::until)
        .max(Comparator.naturalOrder());
  }

  /** Their state files name no venue. */
  private Optional<Instant> lastHeardOfRemoved() throws IOException {
    List<Instant> heard = new ArrayList<>();
    List<SessionID> current =
        desk.rules().fixSessions().stream().map(one -> BankPort.id(one, settings)).toList();
    for (Path file : term.orElseThrow().stores.stateFilesExcept(current)) {
      VenueState.read(file).flatMap(state -> state.heard).ifPresent(heard::add);
    }
    return heard.stream().max(Comparator.naturalOrder());
  }

  private VenueLink link(FixSession session) throws IOException {
    if (!links.containsKey(session)) {
      Path file = term.orElseThrow().stores.stateFile(BankPort.id(session, settings));
      try (StoreFile store = openStore(session)) {
        links.put(session, new VenueLink(session, file, store, shared));
      }
    }
    return links.get(session);
  }

  /** Whether each port of this term is open, or has failed to open. Never blocks. */
  public boolean hasTriedAllPorts() {
    return hasTriedAllPorts;
  }

  /** See {@link PeerCertificates#expiries}. Never blocks. */
  public Map<String, Instant> peerExpiries() {
    List<FixSession> sessions = desk.rules().fixSessions();
    return shared
        .peers()
        .expiries(
            fingerprint ->
                sessions.stream().anyMatch(one -> one.certificates().contains(fingerprint)));
  }

  /** Fails while a session waits for another attempt to open, so that monitoring shows it. */
  public synchronized void requireAllOpen() throws IOException {
    long closed = desk.rules().fixSessions().stream().filter(retries::hasFailed).count();
    if (closed > 0) {
      throw new IOException("FIX sessions that cannot open: " + closed);
    }
  }

  private void open(FixSession session) throws IOException {
    Term own = term.orElseThrow();
    StoreFile store = openStore(session);
    Optional<VenueLink> link = Optional.ofNullable(links.get(session));
    BankPort port =
        BankPort.open(session, link, shared, own.dictionary, store, () -> own.stores.commit(store));
    ports.put(session, new OpenPort(port, store));
    retries.succeeded(session);
    events.session(session, session.connectsOut() ? "connecting" : "listening");
  }

  private StoreFile openStore(FixSession session) throws IOException {
    return term.orElseThrow()
        .stores
        .open(
            BankPort.id(session, settings),
            damaged ->
                events.problem(
                    session,
                    "damaged file set aside as "
                        + damaged
                        + ": the bank should log on with 141=Y and send its unacknowledged reports again"));
  }

  private void retryLater(FixSession session, String reason) {
    if (retries.failed(session, reason)) {
      events.problem(session, "not listening, will be retried: " + reason);
    }
  }

  /** Closes all sessions and ports, so that the banks' engines try their next address. */
  public synchronized void standBy() {
    hasTriedAllPorts = false;
    // Side by side, since QuickFIX/J takes up to a quarter of a second for each.
    Executor threads = work -> new DaemonThreads("fix-close").newThread(work).start();
    List<CompletableFuture<Void>> closing =
        ports.values().stream()
            .map(open -> CompletableFuture.runAsync(open.port::close, threads))
            .toList();
    ports.keySet().forEach(session -> events.session(session, "closed"));
    ports.clear();
    links.clear();
    term = Optional.empty();
    retries.forgetIf(session -> true);
    closing.forEach(CompletableFuture::join);
  }

  /**
   * Captures the reports that are waiting, after waiting briefly for one.
   *
   * <p>A turn's requests cost desk and node far more than its reports. So a turn with several is
   * followed by a pause in which the next ones gather, unless a session may be waiting for room.
   */
  public void serve() {
    try {
      long reports = desk.serve(IDLE);
      if (reports > 1 && reports < BankApplication.TRADES_AT_ONCE) {
        pause.ms(Math.min(PAUSE_MS_MAX, PAUSE_OF_REPORT_MS * (reports - 1)));
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    desk.close();
    standBy();
  }
}

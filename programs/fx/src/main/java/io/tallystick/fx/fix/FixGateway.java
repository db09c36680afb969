package io.tallystick.fx.fix;

import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.load.FixSession;
import io.tallystick.program.inbox.FolderLock;
import io.tallystick.program.inbox.Retries;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Serves the sessions of the table {@code fix-sessions}. The owner repeats {@link #listen} and
 * {@link #serve}, each on a thread of its own. Of several servers with one folder, one has the
 * sessions; another takes over when it ends.
 */
public final class FixGateway implements Closeable {
  private final FixSettings settings;
  private final DeskQueue desk;
  private final InstantSource clock;
  private final FixEvents events;
  private final FolderLock lock;
  private final Retries<FixSession> retries;
  private final Map<FixSession, BankPort> ports = new HashMap<>();

  /** Null until this server has the sessions. */
  private Path dictionary;

  private boolean isClosed;

  /**
   * @param open opens a desk that no other thread uses
   */
  public FixGateway(
      FixSettings settings,
      DeskRules rules,
      Function<DeskRules, Desk> open,
      InstantSource clock,
      FixEvents events)
      throws IOException {
    this.settings = settings;
    this.desk = new DeskQueue(rules, open);
    this.clock = clock;
    this.events = events;
    this.lock = new FolderLock(Files.createDirectories(settings.folder()));
    this.retries = new Retries<>(clock);
  }

  /** Works by new tables. Sessions whose rows are unchanged stay connected. */
  public void use(DeskRules rules) {
    desk.use(rules);
  }

  /**
   * Opens and closes ports as the table says. A port that cannot be opened is tried again later.
   */
  public synchronized void listen() throws IOException {
    if (isClosed || !lock.tryHold()) {
      return;
    }
    if (dictionary == null) {
      dictionary = FixDictionary.write(settings.folder());
    }
    List<FixSession> wanted = desk.rules().fixSessions();
    for (FixSession session : List.copyOf(ports.keySet())) {
      if (!wanted.contains(session)) {
        ports.remove(session).close();
        events.session(session, "removed");
      }
    }
    retries.forgetIf(session -> !wanted.contains(session));
    wanted.stream()
        .filter(session -> !ports.containsKey(session) && retries.isDue(session))
        .forEach(this::open);
  }

  private void open(FixSession session) {
    try {
      ports.put(session, BankPort.open(session, settings, dictionary, desk, clock, events));
      retries.succeeded(session);
      events.session(session, "listening");
    } catch (IOException e) {
      if (retries.failed(session, String.valueOf(e.getMessage()))) {
        events.problem(session, "not listening, will be retried: " + e.getMessage());
      }
    }
  }

  /** Captures the reports that are waiting, after waiting briefly for one. */
  public void serve() {
    try {
      desk.serve();
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public synchronized void close() throws IOException {
    isClosed = true;
    desk.close();
    ports.values().forEach(BankPort::close);
    ports.clear();
    lock.close();
  }
}

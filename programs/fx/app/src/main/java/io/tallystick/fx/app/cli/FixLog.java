package io.tallystick.fx.app.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.fx.formats.fix.FixEvents;
import io.tallystick.fx.trades.load.FixSession;
import io.tallystick.program.cli.ServerLog;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Logs FIX sessions. Thread-safe. */
final class FixLog implements FixEvents {
  /**
   * Problems logged for a session in a minute, so that a bank or a port scan cannot flood the log.
   */
  private static final int PROBLEMS_MAX = 20;

  private static final int CHARS_MAX = 300;

  private final ServerLog log;
  private final InstantSource clock;
  private final Map<FixSession, Set<String>> problemsBySession = new HashMap<>();

  /** Each is logged once, and none is dropped: an operator has to check them all. */
  private final Set<String> misread = ConcurrentHashMap.newKeySet();

  private Instant minute = Instant.MIN;

  FixLog(ServerLog log, InstantSource clock) {
    this.log = log;
    this.clock = clock;
  }

  @Override
  public void session(FixSession session, String state) {
    log.log(name(session) + state, event(session).put("state", state));
  }

  @Override
  public void problem(FixSession session, String text) {
    String shown = text.substring(0, Math.min(text.length(), CHARS_MAX));
    if (isNew(session, shown)) {
      log.log(name(session) + shown, event(session).put("problem", shown));
    }
  }

  @Override
  public void alarm(FixSession session, String code, String text) {
    log.log(
        "alarm: " + code + ": " + name(session) + text,
        event(session).put("alarm", code).put("problem", text));
  }

  @Override
  public void misread(FixSession session, String trade, String refusal) {
    if (misread.add(trade)) {
      String text = trade + " may have been misread: " + refusal;
      String shown = text.substring(0, Math.min(text.length(), CHARS_MAX));
      log.log(name(session) + shown, event(session).put("misread", trade).put("problem", shown));
    }
  }

  private synchronized boolean isNew(FixSession session, String text) {
    Instant now = clock.instant().truncatedTo(ChronoUnit.MINUTES);
    if (!now.equals(minute)) {
      minute = now;
      problemsBySession.clear();
    }
    Set<String> logged = problemsBySession.computeIfAbsent(session, any -> new HashSet<>());
    return logged.size() < PROBLEMS_MAX && logged.add(text);
  }

  private static String name(FixSession session) {
    String place = session.link().host().map(host -> " at " + host + ':').orElse(" on port ");
    return "FIX " + session.compId() + place + session.port() + ": ";
  }

  private ObjectNode event(FixSession session) {
    return log.event("fix")
        .put("member", session.member())
        .put("comp_id", session.compId())
        .put("port", session.port());
  }
}

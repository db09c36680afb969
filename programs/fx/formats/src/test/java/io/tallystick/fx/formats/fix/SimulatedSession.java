package io.tallystick.fx.formats.fix;

import io.tallystick.fx.club.desk.Samples;
import io.tallystick.fx.trades.load.FixSession;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import quickfix.ConfigError;
import quickfix.DefaultSessionFactory;
import quickfix.MemoryStore;
import quickfix.MessageUtils;
import quickfix.Responder;
import quickfix.Session;

/**
 * The desk's QuickFIX/J session with its production settings and application, and a venue's engine
 * in place of the socket. The engine resends on request, with PossDupFlag.
 */
final class SimulatedSession implements Responder, AutoCloseable {
  private static final String TIME = "20261110-12:00:00";

  private final FixSession config;
  private final SimulatedGateway gateway;
  private final SessionStore store = new SessionStore(new MemoryStore());
  private final Session session;
  private final Consumer<String> answers;

  /** The engine's messages by sequence number, from 1. */
  private final List<String> sent = new ArrayList<>();

  private final Deque<String> inFlight = new ArrayDeque<>();
  private boolean isConnected;

  /**
   * @param answers receives the desk's acknowledgements and rejections
   */
  SimulatedSession(
      FixSession config,
      SimulatedGateway gateway,
      Path dictionary,
      FixEvents events,
      Consumer<String> answers)
      throws ConfigError, IOException {
    this.config = config;
    this.gateway = gateway;
    this.answers = answers;
    FixSettings own = new FixSettings("SIMULATED", "127.0.0.1", List.of(), dictionary.getParent());
    this.session =
        new DefaultSessionFactory(
                new BankApplication(
                    config, gateway.queue(), null, Optional.empty(), () -> Samples.CAPTURE, events),
                id -> store,
                id -> new SessionLog(config, events),
                new quickfix.fix44.MessageFactory())
            .create(BankPort.id(config, own), BankPort.settings(config, own, dictionary));
  }

  FixSession config() {
    return config;
  }

  /** Sends fields that begin with 35, or keeps them for a resend while there is no connection. */
  void report(String fields) {
    sent.add(fields);
    if (isConnected) {
      transmit(sent.size(), fields, "");
    }
  }

  private void transmit(int sequence, String fields, String header) {
    String text =
        FixBank.wire(
            fields.replaceFirst(
                " ",
                " 34=%d 49=%s 56=SIMULATED 52=%s %s"
                    .formatted(sequence, config.compId(), TIME, header)));
    inFlight.add(text);
  }

  /**
   * Logs on if necessary and delivers one message, or lets the gateway answer those before it.
   * Returns false if there was nothing to do.
   */
  boolean deliver() {
    if (!isConnected) {
      isConnected = true;
      session.setResponder(this);
      report("35=A 98=0 108=0");
    }
    boolean isReportNext =
        !inFlight.isEmpty() && inFlight.peek().matches("(?s).*\u000135=(AE|8)\u0001.*");
    // A session's thread would block here.
    if (store.waiting() >= (isReportNext ? 3 : 1)) {
      return gateway.serve();
    }
    String text = inFlight.poll();
    if (text == null) {
      return false;
    }
    try {
      session.next(MessageUtils.parse(session, UnreadableReports.screen(session, text)));
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
    return true;
  }

  /** Restarts the sequence numbers, as the daily reset does. */
  void reset() throws IOException {
    store.reset();
  }

  /** Breaks the connection, which loses what is in flight. */
  void cut() throws IOException {
    session.disconnect("cut", /* logError= */ false);
  }

  @Override
  public boolean send(String text) {
    switch (MessageUtils.getStringField(text, 35)) {
      case "2" -> resendFrom(Integer.parseInt(MessageUtils.getStringField(text, 7)));
      case "A", "0" -> {}
      default -> answers.accept(text);
    }
    return true;
  }

  private void resendFrom(int first) {
    for (int sequence = first; sequence <= sent.size(); sequence++) {
      String fields = sent.get(sequence - 1);
      transmit(
          sequence,
          fields.startsWith("35=A ") ? "35=4 123=Y 36=" + (sequence + 1) : fields,
          "43=Y 122=" + TIME + ' ');
    }
  }

  @Override
  public void disconnect() {
    isConnected = false;
    inFlight.clear();
  }

  @Override
  public String getRemoteAddress() {
    return config.compId();
  }

  @Override
  public void close() throws IOException {
    session.close();
  }
}

package io.tallystick.fx.formats.fix;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.RefusedReport;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.booking.RefusedReports;
import io.tallystick.fx.trades.error.TradeError;
import io.tallystick.fx.trades.ledger.TableVersions;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.FixSession;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.error.ProgramError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.function.Predicate;
import quickfix.ApplicationAdapter;
import quickfix.FieldException;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.UnsupportedMessageType;
import quickfix.field.MsgType;
import quickfix.field.SessionRejectReason;
import quickfix.field.Text;
import quickfix.field.TradeRequestID;
import quickfix.field.TradeRequestType;

/**
 * The application of one session. Its own thread parses each report and passes it to the desk's
 * thread, which acknowledges it. Any other message waits until the reports before it are answered.
 */
final class BankApplication extends ApplicationAdapter {
  /** Most unanswered reports, with which the session still reads a new trade. */
  static final int TRADES_AT_ONCE = 200;

  /** The same for a change, which may need a request of its own while other sessions wait. */
  private static final int CHANGES_AT_ONCE = 20;

  /** Reports of an answer between two waits for the bank to read them. */
  private static final int UNREAD_MAX = 500;

  private final FixSession config;
  private final DeskQueue desk;

  private final Connections connections;

  /** Present if the session connects out. */
  private final Optional<VenueLink> link;

  private final InstantSource clock;
  private final FixEvents events;

  private TableVersions readerVersions;
  private ReportReader reader;

  BankApplication(
      FixSession config,
      DeskQueue desk,
      Connections connections,
      Optional<VenueLink> link,
      InstantSource clock,
      FixEvents events) {
    this.config = config;
    this.desk = desk;

    this.connections = connections;
    this.link = link;
    this.clock = clock;
    this.events = events;
  }

  @Override
  public void onLogon(SessionID id) {
    events.session(config, "logged on");
  }

  @Override
  public void onLogout(SessionID id) {
    events.session(config, "logged out");
  }

  @Override
  public void fromAdmin(Message message, SessionID id) throws FieldNotFound {
    SessionStore store = store(Session.lookupSession(id));
    store.awaitFewerThan(1);
    String type = message.getHeader().getString(MsgType.FIELD);
    if (type.equals(MsgType.LOGON)) {
      store.rewind();
    } else if (type.equals(MsgType.LOGOUT) && message.isSetField(Text.FIELD)) {
      events.problem(config, "reason for the logout: " + message.getString(Text.FIELD));
    }
  }

  /**
   * After a failed report it ignores messages: the session requests them again at its next logon.
   */
  @Override
  public void fromApp(Message message, SessionID id) throws FieldNotFound, UnsupportedMessageType {
    Session session = Session.lookupSession(id);
    FixFields fields = FixFields.of(message);
    String type = message.getHeader().getString(MsgType.FIELD);
    if (type.equals(MsgType.TRADE_CAPTURE_REPORT)) {
      receive(fields, session);
    } else if (type.equals(MsgType.EXECUTION_REPORT)) {
      receiveDropCopy(fields, session);
    } else if (store(session).awaitFewerThan(1)) {
      switch (type) {
        case MsgType.TRADE_CAPTURE_REPORT_REQUEST -> answer(fields, session);
        case MsgType.BUSINESS_MESSAGE_REJECT ->
            events.problem(config, "the bank rejected a message: " + fields.first(Text.FIELD));
        // Banks' engines may acknowledge the reports that answer their request.
        case MsgType.TRADE_CAPTURE_REPORT_ACK -> {}
        default -> throw new UnsupportedMessageType();
      }
    }
  }

  private void receive(FixFields fields, Session session) {
    TradeMessage message;
    try {
      message = read(fields);
    } catch (TallystickException refusal) {
      if (store(session).awaitFewerThan(1)) {
        if (!config.subscribes()) {
          requireAnswerable(fields, ReportReader.referenceTag(fields));
        }
        if (!keepsRefusals()) {
          session.send(ReportAcks.refused(fields, refusal));
        } else {
          pass(new Received(session, fields, Optional.empty(), Optional.of(refusal)), session);
        }
      }
      return;
    }
    pass(new Received(session, fields, Optional.of(message), Optional.empty()), session);
  }

  /** Whether a refused report is a task. In a club, a bank's own engine follows up its refusals. */
  private boolean keepsRefusals() {
    return config.connectsOut() || desk.rules().intake().keepsRefusals();
  }

  private void receiveDropCopy(FixFields received, Session session) {
    String fault = UnreadableReports.fault(received);
    FixFields fields =
        fault.isEmpty()
            ? received
            : UnreadableReports.original(received)
                .with(Map.of(MsgType.FIELD, MsgType.EXECUTION_REPORT));
    if (DropCopies.isAboutOrder(fields)) {
      return;
    }
    Received report;
    try {
      if (!fault.isEmpty()) {
        throw ProgramError.VALUE_INVALID.error("the session cannot take the message: " + fault);
      }
      report = new Received(session, fields, Optional.of(read(fields)), Optional.empty());
    } catch (TallystickException refusal) {
      report = new Received(session, fields, Optional.empty(), Optional.of(refusal));
    }
    pass(report, session);
  }

  private void pass(Received report, Session session) {
    if (store(session).awaitFewerThan(report.isNew() ? TRADES_AT_ONCE : CHANGES_AT_ONCE)) {
      store(session).add(report);
      desk.add(report);
    }
  }

  private final class Received implements DeskQueue.Report {
    private final Session session;
    private final FixFields fields;
    private final Optional<TradeMessage> message;
    private final Optional<TallystickException> unreadable;

    Received(
        Session session,
        FixFields fields,
        Optional<TradeMessage> message,
        Optional<TallystickException> unreadable) {
      this.session = session;
      this.fields = fields;
      this.message = message;
      this.unreadable = unreadable;
    }

    @Override
    public SessionID session() {
      return session.getSessionID();
    }

    @Override
    public Optional<TradeMessage> message() {
      return message;
    }

    @Override
    public boolean isDropCopy() {
      return DropCopies.isOne(fields);
    }

    @Override
    public void updateTasks(Optional<Capture> capture, RefusedReports tasks) {
      Optional<TallystickException> refusal =
          unreadable.or(() -> capture.flatMap(Capture::refusal));
      if (refusal.isEmpty() && tasks.isAnyOpen()) {
        tasks.endRestatedBy(DropCopies.legs(fields, config, message.orElseThrow().action()));
        tasks.endSupersededBy(message.orElseThrow(), capture.orElseThrow());
      } else if (refusal.isPresent() && isDropCopy()) {
        List<RefusedReport> refused = DropCopies.refused(fields, config, refusal.get());
        tasks.raise(refused);
        events.problem(
            config, "refused the " + refused.get(0).subject() + ": " + refused.get(0).reason());
      } else if (refusal.isPresent() && config.subscribes()) {
        // The task is the only trace of the report, so no limit applies.
        tasks.raise(List.of(OwnDeskReports.heading(fields, config).refused(refusal.get())));
      } else if (refusal.isPresent() && (keepsRefusals() || mayBeReusedId(refusal.get()))) {
        tasks.raiseWithinLimit(OwnDeskReports.heading(fields, config).refused(refusal.get()));
      }
    }

    /** A venue may restart its references with its numbers, and reads no acknowledgement. */
    private boolean mayBeReusedId(TallystickException refusal) {
      boolean isWeekly = config.schedule().flatMap(FixSession.Schedule::endDay).isPresent();
      return isWeekly && refusal.is(TradeError.TRADE_ID_CONFLICT);
    }

    @Override
    public boolean isAwaited() {
      return store(session).awaits(this);
    }

    @Override
    public void answer(Optional<Capture> capture) {
      // A repeat is acknowledged in spite of an objection, but its trade should not settle.
      Optional<TallystickException> objection = message.flatMap(TradeMessage::objection);
      Optional<TradeView> open =
          capture.filter(Capture::isTaken).map(Capture::view).filter(view -> !view.state().isEnd());
      if (objection.isPresent() && open.isPresent()) {
        events.misread(
            config,
            open.get().trade().label(),
            objection.get().code() + ": " + objection.get().getMessage());
      }
      try {
        store(session)
            .answer(
                this,
                () -> {
                  if (!isDropCopy() && config.subscribes()) {
                    // The answers to a request are not acknowledged.
                    link.orElseThrow().stored(fields);
                  } else if (!isDropCopy()) {
                    session.send(
                        unreadable.isPresent()
                            ? ReportAcks.refused(fields, unreadable.get())
                            : ReportAcks.of(
                                fields, message.orElseThrow().action(), capture.orElseThrow()));
                  }
                });
      } catch (IOException e) {
        disconnect(session, "its sequence number cannot be stored: " + Failures.line(e));
      }
    }

    @Override
    public void fail(RuntimeException cause) {
      if (store(session).fail(this)) {
        disconnect(session, "its reports will be requested again: " + Failures.line(cause));
      }
    }
  }

  private static SessionStore store(Session session) {
    return (SessionStore) session.getStore();
  }

  /** Fails with a session-level Reject if a field is missing that the response has to repeat. */
  private static void requireAnswerable(FixFields fields, int tag) {
    if (fields.first(tag).isEmpty()) {
      throw new FieldException(SessionRejectReason.REQUIRED_TAG_MISSING, tag);
    }
  }

  private static void disconnect(Session session, String reason) {
    try {
      session.disconnect(reason, /* logError= */ true);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private TradeMessage read(FixFields report) {
    TradeMessage message = reader().read(report);
    return link.filter(one -> one.isLate(report)).isPresent() ? message.late() : message;
  }

  private ReportReader reader() {
    DeskRules inForce = desk.rules();
    if (!inForce.versions().equals(readerVersions)) {
      readerVersions = inForce.versions();
      reader = new ReportReader(config, inForce);
    }
    return reader;
  }

  private void answer(FixFields fields, Session session) {
    requireAnswerable(fields, TradeRequestID.FIELD);
    requireAnswerable(fields, TradeRequestType.FIELD);
    TradeRequest request = new TradeRequest(fields, config);
    Predicate<TradeView> criteria;
    try {
      criteria = request.criteria();
    } catch (TallystickException refusal) {
      session.send(request.refused(refusal));
      return;
    }
    DeskRules inForce = desk.rules();
    // The decimal places of a currency that was removed from the tables are unknown.
    Set<String> currencies = inForce.tables().instalments().keySet();
    List<TradeView> trades;
    try {
      trades =
          desk.trades(
              criteria.and(
                  view ->
                      currencies.contains(view.trade().paidCurrency())
                          && currencies.contains(view.trade().receivedCurrency())));
    } catch (CompletionException e) {
      // The session does not count a message whose callback has thrown.
      disconnect(session, "its reports will be requested again: " + Failures.line(e));
      throw e;
    }
    session.send(request.accepted(trades.size()));
    for (int number = 1; number <= trades.size() && session.isLoggedOn(); number++) {
      session.send(
          request.report(
              trades.get(number - 1), number, trades.size(), inForce.scales(), clock.instant()));
      if (number % UNREAD_MAX == 0 && !connections.awaitWritten()) {
        disconnect(session, "the bank does not read the answer to its request");
      }
    }
  }
}

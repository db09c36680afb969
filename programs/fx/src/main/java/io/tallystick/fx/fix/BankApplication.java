package io.tallystick.fx.fix;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.ledger.TableVersions;
import io.tallystick.fx.load.FixSession;
import io.tallystick.fx.trade.Action;
import io.tallystick.fx.trade.TradeMessage;
import io.tallystick.fx.trade.TradeView;
import io.tallystick.fx.trade.booking.Capture;
import io.tallystick.program.cli.Failures;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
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
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.SessionRejectReason;
import quickfix.field.Text;
import quickfix.field.TradeReportID;
import quickfix.field.TradeRequestID;
import quickfix.field.TradeRequestType;

/**
 * The application of one session. QuickFIX/J calls {@link #fromApp} on the session's own thread.
 */
final class BankApplication extends ApplicationAdapter {
  /** Most new trades that a session captures at once. */
  private static final int TRADES_AT_ONCE = 200;

  /**
   * The same for changes, each of which may need a request of its own while other sessions wait.
   */
  private static final int CHANGES_AT_ONCE = 20;

  /** Reports of an answer between two waits for the bank to read them. */
  private static final int UNREAD_MAX = 500;

  private final FixSession config;
  private final SharedDesk desk;
  private final Backlog backlog;
  private final Connections connections;
  private final InstantSource clock;
  private final FixEvents events;

  /** Acknowledgements of the reports that were read ahead, by the reports' text. */
  private final Map<String, Message> prepared = new HashMap<>();

  private TableVersions readerVersions;
  private ReportReader reader;

  BankApplication(
      FixSession config,
      SharedDesk desk,
      Backlog backlog,
      Connections connections,
      InstantSource clock,
      FixEvents events) {
    this.config = config;
    this.desk = desk;
    this.backlog = backlog;
    this.connections = connections;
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

  /**
   * Returns only once the ledger has the report, since the session then advances its sequence
   * number. After an exception it does not, and requests the report again at the next logon.
   */
  @Override
  public void fromApp(Message message, SessionID id) throws FieldNotFound, UnsupportedMessageType {
    Session session = Session.lookupSession(id);
    try {
      switch (message.getHeader().getString(MsgType.FIELD)) {
        case MsgType.TRADE_CAPTURE_REPORT -> session.send(acknowledge(message, session));
        case MsgType.TRADE_CAPTURE_REPORT_REQUEST ->
            answer(
                new TradeRequest(
                    answerable(message, TradeRequestID.FIELD, TradeRequestType.FIELD), config),
                session);
        case MsgType.BUSINESS_MESSAGE_REJECT ->
            events.problem(
                config, "the bank rejected a message: " + FixFields.of(message).first(Text.FIELD));
        // Banks' engines may acknowledge the reports that answer their request.
        case MsgType.TRADE_CAPTURE_REPORT_ACK -> {}
        default -> throw new UnsupportedMessageType();
      }
    } catch (CompletionException e) {
      disconnect(session, "its reports will be requested again: " + Failures.line(e));
      throw e;
    }
  }

  /** Fails with a session-level Reject if a field is missing that the response has to repeat. */
  private static FixFields answerable(Message message, int... tags) {
    FixFields fields = FixFields.of(message);
    for (int tag : tags) {
      if (fields.first(tag).isEmpty()) {
        throw new FieldException(SessionRejectReason.REQUIRED_TAG_MISSING, tag);
      }
    }
    return fields;
  }

  private static void disconnect(Session session, String reason) {
    try {
      session.disconnect(reason, /* logError= */ true);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Message acknowledge(Message report, Session session) throws FieldNotFound {
    int sequence = report.getHeader().getInt(MsgSeqNum.FIELD);
    backlog.reached(sequence);
    Message ack = prepared.remove(report.toRawString());
    if (ack != null) {
      return ack;
    }
    prepared.clear();
    FixFields fields = answerable(report, TradeReportID.FIELD);
    List<Read> reports = new ArrayList<>();
    try {
      reports.add(new Read(report.toRawString(), fields, reader().read(fields)));
    } catch (TallystickException refusal) {
      return ReportAcks.refused(fields, refusal);
    }
    readAhead(sequence, session, reports);
    List<Capture> captures = desk.apply(reports.stream().map(Read::message).toList());
    for (int at = 0; at < reports.size(); at++) {
      warnIfMisread(reports.get(at).message, captures.get(at));
    }
    for (int at = 1; at < reports.size(); at++) {
      prepared.put(reports.get(at).text, reports.get(at).ack(captures.get(at)));
    }
    return reports.get(0).ack(captures.get(0));
  }

  /** A repeat is acknowledged in spite of an objection, but its trade should not settle. */
  private void warnIfMisread(TradeMessage report, Capture capture) {
    if (report.objection().isPresent() && capture.isTaken() && !capture.view().state().isEnd()) {
      TallystickException objection = report.objection().get();
      events.misread(
          config, capture.view().trade().label(), objection.code() + ": " + objection.getMessage());
    }
  }

  private record Read(String text, FixFields fields, TradeMessage message) {
    boolean isNew() {
      return message.action() == Action.NEW;
    }

    Message ack(Capture capture) {
      return ReportAcks.of(fields, message.action(), capture);
    }
  }

  /**
   * Adds the reports that follow without a gap, while they are new trades, or changes, like the
   * first.
   */
  private void readAhead(int sequence, Session session, List<Read> reports) {
    boolean isNew = reports.get(0).isNew();
    while (reports.size() < (isNew ? TRADES_AT_ONCE : CHANGES_AT_ONCE)) {
      Optional<Read> next =
          backlog
              .valid(sequence + reports.size(), session)
              .flatMap(this::readable)
              .filter(one -> one.isNew() == isNew);
      if (next.isEmpty()) {
        return;
      }
      reports.add(next.get());
    }
  }

  private Optional<Read> readable(Message report) {
    try {
      FixFields fields = FixFields.of(report);
      return Optional.of(new Read(report.toRawString(), fields, reader().read(fields)));
    } catch (TallystickException refusedInItsTurn) {
      return Optional.empty();
    }
  }

  private ReportReader reader() {
    DeskRules inForce = desk.rules();
    if (!inForce.versions().equals(readerVersions)) {
      readerVersions = inForce.versions();
      reader = new ReportReader(config, inForce, clock);
    }
    return reader;
  }

  private void answer(TradeRequest request, Session session) {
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
    List<TradeView> trades =
        desk.trades(
            criteria.and(
                view ->
                    currencies.contains(view.trade().paidCurrency())
                        && currencies.contains(view.trade().receivedCurrency())));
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

package io.tallystick.fx.formats.fix;

import io.tallystick.fx.trades.event.SessionEvent.Stopped.Cause;
import io.tallystick.fx.trades.load.FixSession;
import io.tallystick.program.cli.Failures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import quickfix.ApplicationExtended;
import quickfix.DoNotSend;
import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.UnsupportedMessageType;
import quickfix.field.BeginSeqNo;
import quickfix.field.GapFillFlag;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.NewPassword;
import quickfix.field.NewSeqNo;
import quickfix.field.Password;
import quickfix.field.PossDupFlag;
import quickfix.field.RawData;
import quickfix.field.RefMsgType;
import quickfix.field.ResetSeqNumFlag;
import quickfix.field.SenderSubID;
import quickfix.field.SessionStatus;
import quickfix.field.TargetSubID;
import quickfix.field.TestReqID;
import quickfix.field.Text;
import quickfix.field.TradeRequestID;
import quickfix.field.TradeRequestResult;
import quickfix.field.TradeRequestStatus;
import quickfix.field.Username;

/**
 * The application of a session that connects out. It completes the desk's messages, and shows its
 * {@link VenueLink} what happens to the sequence numbers and the subscription.
 */
final class VenueApplication implements ApplicationExtended {
  /** SessionStatus (1409) of a Logon that accepts the old password, but not the new one. */
  private static final String NEW_PASSWORD_REFUSED = "3";

  /** Tags of the logon that identify the session, and so belong to every message. */
  private static final List<Integer> SUB_IDS = List.of(SenderSubID.FIELD, TargetSubID.FIELD);

  private static final int REASON_CHARS_MAX = 200;

  /** TradeRequestStatus (750): accepted, completed. */
  private static final List<String> ACCEPTED = List.of("0", "1");

  private final FixSession config;
  private final BankApplication reports;
  private final VenueLink link;
  private final LogonSecrets secrets;
  private final FixEvents events;

  private volatile boolean hasSentReset;
  private volatile int logonNumber;

  /** From the desk's Logon until the venue's. */
  private volatile boolean awaitsLogon;

  /** The number of the Logout that has refused the logon, if it was the expected one; else 0. */
  private volatile int refusalInSequence;

  /** From the venue's Logon until its next new message in sequence. */
  private volatile boolean isLoggingOn;

  VenueApplication(
      FixSession config,
      BankApplication reports,
      VenueLink link,
      LogonSecrets secrets,
      FixEvents events) {
    this.config = config;
    this.reports = reports;
    this.link = link;
    this.secrets = secrets;
    this.events = events;
  }

  /** A logon without its password could lock the account. */
  @Override
  public boolean canLogon(SessionID id) {
    try {
      secrets.read();
    } catch (IOException e) {
      events.problem(config, "no logon: " + Failures.line(e));
      return false;
    }
    return link.mayLogOn(secrets.savedAt());
  }

  @Override
  public void toAdmin(Message message, SessionID id) {
    String type = value(message.getHeader(), MsgType.FIELD);
    addSubIds(message);
    if (type.equals(MsgType.LOGON)) {
      awaitsLogon = true;
      refusalInSequence = 0;
      secrets.addTo(message);
      if (message.isSetField(Username.FIELD)
          && !secrets.has(Password.FIELD)
          && !secrets.has(RawData.FIELD)) {
        events.problem(
            config, "logs on without a password: there is no " + secrets.file(Password.FIELD));
      }
      // QuickFIX/J then resets the numbers. Its own settings would do so at every logon.
      hasSentReset = link.wantsReset();
      if (hasSentReset) {
        message.setBoolean(ResetSeqNumFlag.FIELD, true);
      }
      logonNumber = hasSentReset ? 1 : Session.lookupSession(id).getExpectedSenderNum();
    } else if (type.equals(MsgType.LOGOUT)) {
      SequenceFault.ofOwnLogout(value(message, Text.FIELD)).ifPresent(link::stopFor);
    }
  }

  private void addSubIds(Message message) {
    Map<Integer, String> tags = config.link().logon().tags();
    SUB_IDS.stream()
        .filter(tags::containsKey)
        .forEach(tag -> message.getHeader().setString(tag, tags.get(tag)));
  }

  @Override
  public void fromAdmin(Message message, SessionID id) throws FieldNotFound {
    reports.fromAdmin(message, id);
    switch (value(message.getHeader(), MsgType.FIELD)) {
      case MsgType.LOGON -> {
        awaitsLogon = false;
        isLoggingOn = true;
        link.loggedOn(hasSentReset || value(message, ResetSeqNumFlag.FIELD).equals("Y"));
        if (secrets.has(NewPassword.FIELD)) {
          newPasswordAnswered(value(message, SessionStatus.FIELD));
        }
      }
      case MsgType.RESEND_REQUEST -> {
        // The only sign of a reset after which the venue has sent more than in all of last week.
        if (isLoggingOn && message.getInt(BeginSeqNo.FIELD) == 1) {
          link.stopFor(new SequenceFault(Cause.RESTARTED, 0));
        }
      }
      case MsgType.LOGOUT -> loggedOut(message, id);
      default -> {
        readAdmin(message, id);
        noteArrival(message, id);
      }
    }
  }

  private void readAdmin(Message message, SessionID id) throws FieldNotFound {
    String type = value(message.getHeader(), MsgType.FIELD);
    if (type.equals(MsgType.HEARTBEAT) && !message.isSetField(TestReqID.FIELD)) {
      link.idle();
    } else if (type.equals(MsgType.REJECT)) {
      readAnswer(FixFields.of(message));
    } else if (type.equals(MsgType.SEQUENCE_RESET)
        && !value(message, GapFillFlag.FIELD).equals("Y")
        && message.getInt(NewSeqNo.FIELD) > Session.lookupSession(id).getExpectedTargetNum()) {
      link.skipped();
    }
  }

  /** Reads what a message shows of the subscription, which is the session's only request. */
  private void readAnswer(FixFields answer) {
    if (link.subscription().isEmpty()) {
      return;
    }
    Subscription subscription = link.subscription().get();
    String requestId = answer.first(TradeRequestID.FIELD);
    boolean isRefusal =
        switch (answer.first(MsgType.FIELD)) {
          case MsgType.TRADE_CAPTURE_REPORT_REQUEST_ACK ->
              !answer.isNothing(TradeRequestResult.FIELD)
                  || !ACCEPTED.contains(answer.first(TradeRequestStatus.FIELD));
          case MsgType.REJECT, MsgType.BUSINESS_MESSAGE_REJECT ->
              answer.first(RefMsgType.FIELD).equals(MsgType.TRADE_CAPTURE_REPORT_REQUEST);
          default -> false;
        };
    if (!isRefusal) {
      subscription.accepted(requestId);
    } else if (subscription.isCurrent(requestId) || !answer.first(PossDupFlag.FIELD).equals("Y")) {
      String text = LogonSecrets.masked(secrets.hide(answer.first(Text.FIELD)));
      String reason = text.isEmpty() ? "749=" + answer.first(TradeRequestResult.FIELD) : text;
      link.subscriptionRefused(
          reason
              .substring(0, Math.min(reason.length(), REASON_CHARS_MAX))
              .replaceAll("\\p{Cntrl}", " "));
    }
  }

  private void newPasswordAnswered(String status) {
    Path file = secrets.file(NewPassword.FIELD);
    if (status.equals(NEW_PASSWORD_REFUSED)) {
      events.problem(config, "the venue refuses the new password: change or delete " + file);
      return;
    }
    secrets.newPasswordAccepted();
    events.problem(
        config,
        "logged on with a new password: on every server, rename %s to %s"
            .formatted(file, secrets.file(Password.FIELD).getFileName()));
  }

  private void loggedOut(Message logout, SessionID id) throws FieldNotFound {
    Session session = Session.lookupSession(id);
    String text = secrets.hide(value(logout, Text.FIELD));
    int number = logout.getHeader().getInt(MsgSeqNum.FIELD);
    Optional<SequenceFault> fault =
        session.receivedLogon()
            ? SequenceFault.ofLogout(text)
            : SequenceFault.ofRefusal(text, logonNumber, number, session.getExpectedTargetNum());
    if (!session.receivedLogon() && number == session.getExpectedTargetNum()) {
      refusalInSequence = number;
    }
    if (fault.isPresent()) {
      link.stopFor(fault.get());
    } else if (session.receivedLogon()) {
      if (noteArrival(logout, id) && ((SessionStore) session.getStore()).awaitFewerThan(1)) {
        link.loggedOutInSequence();
      }
    } else {
      link.logonRefused(value(logout, SessionStatus.FIELD), text, secrets.savedAt());
    }
  }

  @Override
  public void fromApp(Message message, SessionID id) throws FieldNotFound, UnsupportedMessageType {
    noteArrival(message, id);
    boolean isAnswer =
        value(message.getHeader(), MsgType.FIELD).equals(MsgType.TRADE_CAPTURE_REPORT_REQUEST_ACK);
    if (config.subscribes()) {
      readAnswer(FixFields.of(message));
    }
    if (!config.subscribes() || !isAnswer) {
      reports.fromApp(message, id);
    }
  }

  /** Returns whether the message is new and in sequence. */
  private boolean noteArrival(Message message, SessionID id) throws FieldNotFound {
    Session session = Session.lookupSession(id);
    boolean isNext =
        session.isLoggedOn()
            && message.getHeader().getInt(MsgSeqNum.FIELD) == session.getExpectedTargetNum()
            && !value(message.getHeader(), PossDupFlag.FIELD).equals("Y");
    if (isNext) {
      isLoggingOn = false;
      link.heard();
    }
    return isNext;
  }

  private static String value(FieldMap fields, int tag) {
    return fields.getOptionalString(tag).orElse("");
  }

  @Override
  public void onLogon(SessionID id) {
    reports.onLogon(id);
  }

  @Override
  public void onLogout(SessionID id) {
    reports.onLogout(id);
    link.subscription().ifPresent(Subscription::restart);
    if (awaitsLogon && refusalInSequence == 0) {
      link.logonFailed();
    } else if (awaitsLogon && refusalInSequence == 1) {
      expectFirstMessageAgain(id);
    }
    awaitsLogon = false;
  }

  /** Some engines give every refusal the number 1, which a waiting fill may have too. */
  private void expectFirstMessageAgain(SessionID id) {
    try {
      Session.lookupSession(id).setNextTargetMsgSeqNum(1);
    } catch (IOException e) {
      events.problem(config, "its sequence number cannot be stored: " + Failures.line(e));
    }
  }

  @Override
  public void onCreate(SessionID id) {}

  @Override
  public void toApp(Message message, SessionID id) throws DoNotSend {
    // The request of an earlier connection, which the venue would take for a second subscription.
    if (value(message.getHeader(), MsgType.FIELD).equals(MsgType.TRADE_CAPTURE_REPORT_REQUEST)
        && link.subscription()
            .filter(own -> own.isCurrent(value(message, TradeRequestID.FIELD)))
            .isEmpty()) {
      throw new DoNotSend();
    }
    addSubIds(message);
  }

  @Override
  public void onBeforeSessionReset(SessionID id) {}
}

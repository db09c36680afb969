package io.tallystick.fx.formats.fix;

import io.tallystick.fx.trades.event.SessionEvent.Stopped.Cause;
import io.tallystick.fx.trades.load.FixSession;
import io.tallystick.program.cli.Failures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import quickfix.ApplicationExtended;
import quickfix.FieldMap;
import quickfix.FieldNotFound;
import quickfix.Message;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.UnsupportedMessageType;
import quickfix.field.BeginSeqNo;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.NewPassword;
import quickfix.field.Password;
import quickfix.field.PossDupFlag;
import quickfix.field.RawData;
import quickfix.field.ResetSeqNumFlag;
import quickfix.field.SessionStatus;
import quickfix.field.Text;
import quickfix.field.Username;

/**
 * The application of a session that connects out. It completes the desk's logon, and shows its
 * {@link VenueLink} what happens to the sequence numbers.
 */
final class VenueApplication implements ApplicationExtended {
  /** SessionStatus (1409) of a Logon that accepts the old password, but not the new one. */
  private static final String NEW_PASSWORD_REFUSED = "3";

  private final FixSession config;
  private final BankApplication reports;
  private final VenueLink link;
  private final LogonSecrets secrets;
  private final FixEvents events;

  private volatile boolean hasSentReset;
  private volatile int logonNumber;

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
    if (type.equals(MsgType.LOGON)) {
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

  @Override
  public void fromAdmin(Message message, SessionID id) throws FieldNotFound {
    reports.fromAdmin(message, id);
    switch (value(message.getHeader(), MsgType.FIELD)) {
      case MsgType.LOGON -> {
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
      default -> noteArrival(message, id);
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
    if (fault.isPresent()) {
      link.stopFor(fault.get());
    } else if (session.receivedLogon()) {
      noteArrival(logout, id);
    } else {
      link.logonRefused(value(logout, SessionStatus.FIELD), text, secrets.savedAt());
    }
  }

  @Override
  public void fromApp(Message message, SessionID id) throws FieldNotFound, UnsupportedMessageType {
    noteArrival(message, id);
    reports.fromApp(message, id);
  }

  private void noteArrival(Message message, SessionID id) throws FieldNotFound {
    Session session = Session.lookupSession(id);
    if (session.isLoggedOn()
        && message.getHeader().getInt(MsgSeqNum.FIELD) == session.getExpectedTargetNum()
        && !value(message.getHeader(), PossDupFlag.FIELD).equals("Y")) {
      isLoggingOn = false;
      link.heard();
    }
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
  }

  @Override
  public void onCreate(SessionID id) {}

  @Override
  public void toApp(Message message, SessionID id) {}

  @Override
  public void onBeforeSessionReset(SessionID id) {}
}

package io.tallystick.fx.formats.fix;

import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import quickfix.FieldNotFound;
import quickfix.InvalidMessage;
import quickfix.Message;
import quickfix.MessageUtils;
import quickfix.Session;
import quickfix.SessionID;
import quickfix.field.BeginString;
import quickfix.field.CheckSum;
import quickfix.field.MsgSeqNum;
import quickfix.field.MsgType;
import quickfix.field.OrigSendingTime;
import quickfix.field.PossDupFlag;
import quickfix.field.SenderCompID;
import quickfix.field.SendingTime;
import quickfix.field.TargetCompID;

/**
 * QuickFIX/J never shows the application a message that it rejects or cannot parse. It skips the
 * first kind, which would lose a fill, and waits for the second for ever. So such a drop copy is
 * wrapped in a valid one with the same sequence number, which the application turns into a task.
 */
final class UnreadableReports {
  /** The tags of a wrapper, from the end of FIX's range for users. */
  private static final int FAULT = 39_998;

  private static final int ORIGINAL = 39_999;

  /** Takes the place of the delimiter in the wrapped report. */
  private static final char DELIMITER = '\u0002';

  private static final int FIELD_CHARS_MAX = 100;
  private static final int ORIGINAL_CHARS_MAX = Connections.MESSAGE_BYTES_MAX / 2;

  /** Sessions do not check the age of a message. */
  private static final String TIME = "19700101-00:00:00";

  private UnreadableReports() {}

  /** Returns the message itself, or its wrapper. */
  static String screen(Session session, String text) {
    boolean isDropCopy =
        MsgType.EXECUTION_REPORT.equals(MessageUtils.getStringField(text, MsgType.FIELD));
    Optional<String> fault = isDropCopy ? fault(session, text) : Optional.empty();
    if (fault.isEmpty() || Connections.sequence(text) <= 0 || !isIntact(text)) {
      return text;
    }
    return wrapped(session.getSessionID(), text, fault.get());
  }

  /** Empty unless the report is a wrapper. */
  static String fault(FixFields report) {
    return report.first(FAULT);
  }

  static FixFields original(FixFields wrapper) {
    return FixFields.of(wrapper.first(ORIGINAL).replace(DELIMITER, FixFields.SOH));
  }

  /** A message that was damaged on its way is requested again. */
  private static boolean isIntact(String text) {
    return text.endsWith(
        "%d=%03d%c".formatted(CheckSum.FIELD, MessageUtils.checksum(text), FixFields.SOH));
  }

  private static Optional<String> fault(Session session, String text) {
    if (text.length() > Connections.MESSAGE_BYTES_MAX) {
      return Optional.of("it has more than " + Connections.MESSAGE_BYTES_MAX + " bytes");
    }
    try {
      Message.Header header = MessageUtils.parse(session, text).getHeader();
      SessionID id = session.getSessionID();
      if (!header.getString(BeginString.FIELD).equals(id.getBeginString())
          || !header.getString(SenderCompID.FIELD).equals(id.getTargetCompID())
          || !header.getString(TargetCompID.FIELD).equals(id.getSenderCompID())) {
        return Optional.of("tag 8, 49 or 56 is not that of the session");
      }
      boolean isResentTooEarly =
          header.isSetField(PossDupFlag.FIELD)
              && header.getBoolean(PossDupFlag.FIELD)
              && header
                  .getUtcTimeStamp(OrigSendingTime.FIELD)
                  .isAfter(header.getUtcTimeStamp(SendingTime.FIELD));
      return isResentTooEarly ? Optional.of("tag 122 is later than tag 52") : Optional.empty();
    } catch (FieldNotFound e) {
      return Optional.of("its header lacks tag " + e.field);
    } catch (InvalidMessage | RuntimeException e) {
      // The exception may quote the whole message.
      return Optional.of("a tag, a group's count or a value of its header is malformed");
    }
  }

  private static String wrapped(SessionID id, String text, String fault) {
    Message wrapper = new Message();
    Message.Header header = wrapper.getHeader();
    header.setString(BeginString.FIELD, id.getBeginString());
    header.setString(MsgType.FIELD, MsgType.EXECUTION_REPORT);
    header.setInt(MsgSeqNum.FIELD, Connections.sequence(text));
    header.setString(SenderCompID.FIELD, id.getTargetCompID());
    header.setString(TargetCompID.FIELD, id.getSenderCompID());
    header.setString(SendingTime.FIELD, TIME);
    if ("Y".equals(MessageUtils.getStringField(text, PossDupFlag.FIELD))) {
      header.setBoolean(PossDupFlag.FIELD, true);
      header.setString(OrigSendingTime.FIELD, TIME);
    }
    String original =
        Stream.of(text.replace(DELIMITER, '?').split(String.valueOf(FixFields.SOH)))
            .map(field -> start(field, FIELD_CHARS_MAX) + DELIMITER)
            .collect(Collectors.joining());
    wrapper.setString(FAULT, fault);
    wrapper.setString(ORIGINAL, start(original, ORIGINAL_CHARS_MAX));
    return wrapper.toString();
  }

  private static String start(String text, int charsMax) {
    return text.substring(0, Math.min(text.length(), charsMax));
  }
}

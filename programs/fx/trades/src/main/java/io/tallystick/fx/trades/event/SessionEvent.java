package io.tallystick.fx.trades.event;

import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import java.time.Instant;

/**
 * A task of a FIX session that connects out, a step that ends one, or its progress. The id follows
 * from the note, so an event that is written again has no effect. A sequence number of 0 stands for
 * none.
 */
public sealed interface SessionEvent extends Event {

  /** The session's label. */
  String session();

  static SessionEvent of(TransferRow row) {
    return parse(row.note());
  }

  /** Reads a {@link #note}, which snapshots and the sessions' files also contain. */
  static SessionEvent parse(String note) {
    String[] words = note.split(" ", -1);
    String session = words[1];
    Instant time = Instant.parse(words[2]);
    return switch (words[0]) {
      case "stopped" ->
          new Stopped(session, time, Stopped.Cause.valueOf(words[3]), Integer.parseInt(words[4]));
      case "set" ->
          new NumbersSet(session, time, Integer.parseInt(words[3]), Integer.parseInt(words[4]));
      case "applied" -> new NumbersApplied(session, time);
      case "gap" -> new Gap(session, time, Instant.parse(words[3]));
      case "compared" -> new Compared(session, time, Instant.parse(words[3]));
      case "replayed" -> new Replayed(session, time, Instant.parse(words[3]));
      case "received" -> new Received(session, time, words[3]);
      default -> throw new IllegalArgumentException("unknown event of a FIX session: " + words[0]);
    };
  }

  /** Refusals burn attempts, from 0. */
  default Posting posting(int attempt) {
    return Posting.of(new Ids().attempt("session/" + note(), attempt), code(), Accounts.none())
        .with(note());
  }

  @Override
  default int code() {
    return Code.SESSION;
  }

  /**
   * The desk no longer logs on, because the two ends disagree on a sequence number.
   *
   * @param expected the number that the desk expected; if the venue refuses the desk's number, the
   *     one that the venue expects, if it has stated it
   */
  record Stopped(String session, Instant at, Cause cause, int expected) implements SessionEvent {
    /** The names are stored. */
    public enum Cause {
      THEIRS_TOO_LOW,
      OURS_TOO_LOW,
      /**
       * The venue has restarted its numbers, and refuses a logon instead of requesting a resend.
       */
      OURS_TOO_HIGH,
      /** The venue has restarted its numbers, and they have already passed the expected one. */
      RESTARTED
    }

    public String reason() {
      return switch (cause) {
        case THEIRS_TOO_LOW -> "the venue's sequence number is below the expected " + expected;
        case OURS_TOO_LOW ->
            "the venue refuses the desk's sequence number as too low"
                + (expected == 0 ? "" : ", and expects " + expected);
        case OURS_TOO_HIGH -> "the venue refuses the desk's sequence number as too high";
        case RESTARTED -> "the venue has restarted its sequence numbers";
      };
    }

    @Override
    public String note() {
      return "stopped " + session + ' ' + at + ' ' + cause + ' ' + expected;
    }

    @Override
    public String text() {
      return "FIX session " + session + " has stopped: " + reason() + '.';
    }
  }

  /** An operator's order, which the active server carries out. */
  record NumbersSet(String session, Instant at, int nextIn, int nextOut) implements SessionEvent {
    @Override
    public String note() {
      return "set " + session + ' ' + at + ' ' + nextIn + ' ' + nextOut;
    }

    @Override
    public String text() {
      return "FIX session "
          + session
          + " is to continue with"
          + (nextIn == 0 ? "" : " the venue's message " + nextIn)
          + (nextIn == 0 || nextOut == 0 ? "" : " and")
          + (nextOut == 0 ? "" : " the desk's message " + nextOut)
          + '.';
    }
  }

  /**
   * @param setAt identifies the order
   */
  record NumbersApplied(String session, Instant setAt) implements SessionEvent {
    @Override
    public String note() {
      return "applied " + session + ' ' + setAt;
    }

    @Override
    public String text() {
      return "FIX session " + session + " has its new sequence numbers.";
    }
  }

  /** A time whose fills the venue may have discarded when the sequence numbers were reset. */
  record Gap(String session, Instant from, Instant to) implements SessionEvent {
    @Override
    public String note() {
      return "gap " + session + ' ' + from + ' ' + to;
    }

    @Override
    public String text() {
      return "FIX session %s may have missed fills from %s to %s.".formatted(session, from, to);
    }
  }

  /** The venue has accepted a subscription that covers a gap. */
  record Replayed(String session, Instant from, Instant to) implements SessionEvent {
    @Override
    public String note() {
      return "replayed " + session + ' ' + from + ' ' + to;
    }

    @Override
    public String text() {
      return "The venue of FIX session %s replays its trades from %s to %s."
          .formatted(session, from, to);
    }
  }

  /** The time from which the next subscription continues. */
  record Received(String session, Instant until, String venue) implements SessionEvent {
    @Override
    public String note() {
      return "received " + session + ' ' + until + ' ' + venue;
    }

    @Override
    public String text() {
      return "FIX session %s has received the venue's reports up to %s.".formatted(session, until);
    }
  }

  /** An operator has compared the venue's trades with the desk's. */
  record Compared(String session, Instant from, Instant to) implements SessionEvent {
    @Override
    public String note() {
      return "compared " + session + ' ' + from + ' ' + to;
    }

    @Override
    public String text() {
      return "The trades of FIX session %s from %s to %s were compared with the venue's."
          .formatted(session, from, to);
    }
  }
}

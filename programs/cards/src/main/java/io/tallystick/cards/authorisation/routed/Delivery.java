package io.tallystick.cards.authorisation.routed;

import io.tallystick.cards.authorisation.routed.log.OwedMessages;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/** One acceptor's attempts to deliver an owed message. Not thread-safe. */
final class Delivery {
  /** The pause before the first repeat. Later ones are 10, 20 and then 40 seconds. */
  static final Duration REPEAT = Duration.ofSeconds(5);

  private static final int DOUBLINGS_MAX = 3;
  private static final int FORMAT_ERRORS_MAX = 3;
  private static final Duration AGE_MAX = Duration.ofDays(1);

  /** After an outage of the switch itself, even an old message is first tried on a link. */
  private static final Duration TRIED_MIN = Duration.ofMinutes(10);

  private static final Duration STORED_AGAIN_AFTER = Duration.ofMinutes(2);

  /** The issuer has not processed the message. */
  private static final Set<String> NOT_ACKNOWLEDGED = Set.of("30", "91", "96");

  private final OwedMessages.Owed owed;
  private final Trace trace;
  private final boolean isOwn;
  private final Instant known;
  private Instant due;
  private Instant numberStored;
  private int transmissions;
  private int formatErrors;
  private String response = "";

  /** Since the latest transmission, so that an answer's duplicates count once. */
  private boolean isAnswered;

  /**
   * @param isOwn whether this acceptor has caused the message, and therefore sends it first
   */
  Delivery(OwedMessages.Owed owed, Trace trace, boolean isOwn, Instant now) {
    this.owed = owed;
    this.trace = trace;
    this.isOwn = isOwn;
    this.known = now;
    this.due = isOwn ? now : now.plus(REPEAT);
    this.numberStored = owed.since();
  }

  OwedMessages.Owed owed() {
    return owed;
  }

  Trace trace() {
    return trace;
  }

  String token() {
    return owed.message().key().token();
  }

  String issuer() {
    return owed.message().issuer();
  }

  int transmissions() {
    return transmissions;
  }

  /** The issuer's latest response code; empty for none. */
  String response() {
    return response;
  }

  boolean isRepeat() {
    return !isOwn || transmissions > 0;
  }

  boolean isDue(Instant now) {
    return !now.isBefore(due);
  }

  boolean isUndeliverable(Instant now) {
    return formatErrors >= FORMAT_ERRORS_MAX
        || (!now.isBefore(owed.since().plus(AGE_MAX)) && !now.isBefore(known.plus(TRIED_MIN)));
  }

  void sent(Instant now) {
    due = now.plus(REPEAT.multipliedBy(1L << Math.min(DOUBLINGS_MAX, transmissions)));
    transmissions++;
    isAnswered = false;
  }

  /** Leaves time for a mark to reach the ledger. */
  void postpone(Instant now) {
    due = now.plus(REPEAT);
  }

  /** Returns whether the response is a new acknowledgement. */
  boolean answered(String code, Instant now) {
    if (isAnswered && (code.equals(response) || !NOT_ACKNOWLEDGED.contains(response))) {
      return false;
    }
    isAnswered = true;
    response = code;
    if (!NOT_ACKNOWLEDGED.contains(code)) {
      postpone(now);
      return true;
    }
    if (code.equals(ResponseCode.FORMAT_ERROR.digits()) && ++formatErrors == FORMAT_ERRORS_MAX) {
      due = now;
    }
    return false;
  }

  /** Returns whether its card number has to be stored again now. */
  boolean renewNumber(Instant now) {
    boolean isOld = now.isAfter(numberStored.plus(STORED_AGAIN_AFTER));
    if (isOld) {
      numberStored = now;
    }
    return isOld;
  }
}

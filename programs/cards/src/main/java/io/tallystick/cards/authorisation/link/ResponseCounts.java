package io.tallystick.cards.authorisation.link;

import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts an acceptor's responses since its start. Thread-safe. */
public final class ResponseCounts {
  /** Responses that blame the acceptor or its ledger, not the request. */
  private static final List<ResponseCode> FAILURES =
      List.of(ResponseCode.LEDGER_UNAVAILABLE, ResponseCode.SYSTEM_ERROR);

  private final Map<ResponseCode, LongAdder> responses = new EnumMap<>(ResponseCode.class);
  private final Map<ResponseCode, Long> reported = new EnumMap<>(ResponseCode.class);
  private final LongAdder unmatchedReversals = new LongAdder();

  public ResponseCounts() {
    for (ResponseCode code : ResponseCode.values()) {
      responses.put(code, new LongAdder());
    }
  }

  public void add(ResponseCode code) {
    responses.get(code).increment();
  }

  public void addUnmatchedReversal() {
    unmatchedReversals.increment();
  }

  /** By the digits of element 39. Includes zeros, so that a monitor sees each first increase. */
  public Map<String, Long> byCode() {
    Map<String, Long> counts = new TreeMap<>();
    responses.forEach((code, count) -> counts.put(code.digits(), count.sum()));
    return counts;
  }

  public long unmatchedReversals() {
    return unmatchedReversals.sum();
  }

  /** The numbers of responses of 91 and 96 since the last call, if there were any. */
  public synchronized Map<ResponseCode, Long> newFailures() {
    Map<ResponseCode, Long> added = new EnumMap<>(ResponseCode.class);
    for (ResponseCode code : FAILURES) {
      long count = responses.get(code).sum();
      added.put(code, count - reported.getOrDefault(code, 0L));
      reported.put(code, count);
    }
    added.values().removeIf(count -> count == 0);
    return added;
  }
}

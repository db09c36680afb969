package io.tallystick.campaign.history;

import io.tallystick.settlement.BodyKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Checks real-time order: a body that was sent after the response to another body must be settled
 * after that body.
 */
final class OrderCheck {
  private record Span(long body, long sentNanos, long answeredNanos, long first, long last) {}

  private final ClientMemory memory;
  private final Findings findings;

  OrderCheck(ClientMemory memory, Findings findings) {
    this.memory = memory;
    this.findings = findings;
  }

  /** Checks the bodies that were read last. Their responses must have been checked before. */
  void check() {
    List<Span> bySent = new ArrayList<>();
    for (SentBody sent : memory.bodies()) {
      Span span = span(sent);
      if (span != null) {
        bySent.add(span);
      }
    }
    List<Span> byAnswered = new ArrayList<>(bySent);
    bySent.sort(Comparator.comparingLong(Span::sentNanos));
    byAnswered.sort(Comparator.comparingLong(Span::answeredNanos));
    long floor = -1;
    long floorBody = 0;
    int next = 0;
    for (Span span : bySent) {
      while (next < byAnswered.size() && byAnswered.get(next).answeredNanos() < span.sentNanos()) {
        Span before = byAnswered.get(next++);
        if (before.last() > floor) {
          floor = before.last();
          floorBody = before.body();
        }
      }
      if (span.first() <= floor) {
        findings.add(
            "body %s was sent after the response to body %s but was settled before it",
            span.body(), floorBody);
      }
    }
  }

  /** The timestamps in the response to a body, or null if it has none. */
  private Span span(SentBody sent) {
    if (!sent.answered() || sent.body.kind() == BodyKind.ACCOUNTS) {
      return null;
    }
    long first = Long.MAX_VALUE;
    long last = -1;
    for (int i = 0; i < sent.body.rows(); i++) {
      SentRow row = memory.transfer(sent.body.id(i));
      if (row.claimedBy == sent.body.number()) {
        first = Math.min(first, row.settledNumber);
        last = Math.max(last, row.settledNumber);
      }
    }
    return last < 0
        ? null
        : new Span(sent.body.number(), sent.sentNanos, sent.answeredNanos, first, last);
  }
}

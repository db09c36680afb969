package io.tallystick.campaign.history;

/** One body and its outcome for the client. */
final class SentBody {
  final ClientBody body;
  final long sentNanos;
  long answeredNanos;

  /** The final response, or null. */
  AnswerRows answer;

  /** Whether an earlier attempt may have been settled without a response. */
  boolean outcomeWasUnknown;

  /** Whether an attempt was answered with a status that rules out any effect. */
  boolean refused;

  SentBody(ClientBody body, long sentNanos) {
    this.body = body;
    this.sentNanos = sentNanos;
  }

  boolean answered() {
    return answer != null;
  }
}

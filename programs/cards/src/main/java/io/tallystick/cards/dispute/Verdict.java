package io.tallystick.cards.dispute;

import io.tallystick.cards.file.Rejection;

/** What a dispute's record leads to: either a step or a rejection. The other is null. */
public record Verdict(DisputeStep step, Rejection rejection) {
  static Verdict of(DisputeStep step) {
    return new Verdict(step, null);
  }

  static Verdict of(Rejection rejection) {
    return new Verdict(null, rejection);
  }

  public boolean isAccepted() {
    return step != null;
  }
}

package io.tallystick.cards.dispute;

import io.tallystick.cards.file.Rejection;

/** The outcome of a dispute's record: either a step or a rejection. The other is null. */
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

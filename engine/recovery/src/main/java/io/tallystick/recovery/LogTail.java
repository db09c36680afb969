package io.tallystick.recovery;

/**
 * Decides which entries of a survivor's log continue its stored history. Pure; receives every
 * payload entry once, in order.
 *
 * <p>Entries beyond the survivor's commit index count too: the leader may have settled and answered
 * them with this replica's acknowledgement alone. They are left out only if the history, which the
 * journal may have extended, shows that another leader replaced them.
 */
final class LogTail {
  private final long headTerm;
  private final long headStampNs;
  private boolean mayStart;
  private boolean continues;

  /**
   * @param headTerm of the newest stored batch, as this epoch's log counts terms
   * @param hasNoGap whether the batches before the log's first entry are known to be stored
   */
  LogTail(long headTerm, long headStampNs, boolean hasNoGap) {
    this.mayStart = hasNoGap;
    this.headTerm = headTerm;
    this.headStampNs = headStampNs;
  }

  enum Verdict {
    /** It is in the history already, or never had an effect. */
    PAST,
    APPLY,
    /** Another leader's entries took its place: it never settled. */
    REPLACED
  }

  Verdict next(long term, long stampNs) {
    // A log that starts after the head was cut at a checkpoint, which the stored batches include.
    continues |= mayStart && stampNs > headStampNs && term >= headTerm;
    mayStart = false;
    if (stampNs > headStampNs) {
      return continues ? Verdict.APPLY : Verdict.REPLACED;
    }
    // Raft's log matching: with the head's entry, the log has everything before it too.
    continues |= stampNs == headStampNs && term == headTerm;
    return Verdict.PAST;
  }
}

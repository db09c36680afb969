package io.tallystick.nostro.order;

/**
 * Where the recall of an order stands.
 *
 * @param text as commands print it, such as {@code pending}; empty for {@link State#NONE}
 * @param reason the bank's code and words, or who closed the recall; may be empty
 */
public record Recall(State state, String text, String reason) {
  public static final Recall NONE = new Recall(State.NONE, "", "");
  public static final Recall AWAITING_APPROVAL =
      new Recall(State.AWAITING_APPROVAL, "awaiting_approval", "");

  public enum State {
    /** The order was never recalled, or its money is back. */
    NONE,
    AWAITING_APPROVAL,
    /** Approved, sent, pending, or accepted without a return yet. */
    OPEN,
    /** The bank has refused it, or two people have closed it. Another may be sent. */
    REFUSED
  }

  public static Recall of(RecallStage stage, String reason) {
    return new Recall(stage.isOpen() ? State.OPEN : State.REFUSED, stage.text(), reason);
  }
}

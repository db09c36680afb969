package io.tallystick.queue.payments;

/** Whether a bank's later payment may settle while an earlier one waits. */
public enum Order {
  /** It may. */
  FREE,
  /** It must wait. */
  KEPT
}

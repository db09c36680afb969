package io.tallystick.campaign.fault;

/**
 * Result of one fault case.
 *
 * @param what description of the fault
 * @param outcome {@code repaired}, {@code refused}, {@code went on}, {@code skipped} or {@code
 *     wrong}
 * @param detail message of the node, or measurements
 */
record FaultResult(String what, String outcome, String detail) {
  static final String REPAIRED = "repaired";
  static final String REFUSED = "refused";
  static final String WENT_ON = "went on";
  static final String SKIPPED = "skipped";
  static final String WRONG = "wrong";
}

package io.tallystick.program.approval;

import java.util.List;

/**
 * The part of a change of tables that decides where money goes: nostros and settlement
 * instructions.
 *
 * @param effects describe it to the approver
 * @param isApprovedAlone whether it was approved in a request of its own, as up to 0.8
 */
public record GuardedChange(List<String> effects, boolean isApprovedAlone) {
  public static final GuardedChange NONE = new GuardedChange(List.of(), false);
}

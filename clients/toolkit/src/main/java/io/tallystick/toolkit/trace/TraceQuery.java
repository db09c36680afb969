package io.tallystick.toolkit.trace;

import io.tallystick.toolkit.error.ToolkitError;

/**
 * The start and the limits of a trace.
 *
 * @param transfer name, number, UUID or internal id
 * @param hops payments to follow after the transfer
 * @param untilNs later payments are ignored; nanoseconds since 1970
 * @param transfersMax the trace is truncated after reading this many transfers
 */
public record TraceQuery(String transfer, int hops, long untilNs, long transfersMax) {
  public TraceQuery {
    if (hops < 1 || transfersMax < 1) {
      throw ToolkitError.TRACE_NOT_POSSIBLE.error("hops and transfersMax must be 1 or more.");
    }
  }

  /** Three hops, until now, within a million transfers. */
  public static TraceQuery of(String transfer) {
    return new TraceQuery(transfer, 3, Long.MAX_VALUE, 1_000_000);
  }

  public TraceQuery hops(int count) {
    return new TraceQuery(transfer, count, untilNs, transfersMax);
  }

  public TraceQuery until(long timestampNs) {
    return new TraceQuery(transfer, hops, timestampNs, transfersMax);
  }

  public TraceQuery transfersMax(long count) {
    return new TraceQuery(transfer, hops, untilNs, count);
  }
}

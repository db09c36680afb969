package io.tallystick.recovery.options;

/**
 * Limits of the last batch to keep, inclusive; {@link Long#MAX_VALUE} for none.
 *
 * @param timeNs nanoseconds since 1970
 */
public record Until(long height, long timeNs) {
  public static final Until END = new Until(Long.MAX_VALUE, Long.MAX_VALUE);

  public boolean goesBack() {
    return !equals(END);
  }

  public boolean includes(long batchHeight, long stampNs) {
    return batchHeight <= height && stampNs <= timeNs;
  }

  public static Until height(long height) {
    return new Until(height, Long.MAX_VALUE);
  }

  public static Until time(long timeNs) {
    return new Until(Long.MAX_VALUE, timeNs);
  }
}

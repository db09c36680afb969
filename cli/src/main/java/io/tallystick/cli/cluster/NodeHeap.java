package io.tallystick.cli.cluster;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;

/**
 * The heap of a node that shares this machine with others. A busy node keeps about 180 MiB. In a
 * heap that is little larger, the collector marks every few seconds, with pauses of 40 ms.
 */
public final class NodeHeap {
  private static final long INITIAL_BYTES_MIN = 256L << 20;
  private static final long INITIAL_BYTES_MAX = 1L << 30;

  /** Three nodes then begin with a quarter of the memory. */
  private static final int MEMORY_SHARE = 12;

  private NodeHeap() {}

  /**
   * The JVM's options on this machine, or in this container.
   *
   * @param largest as in {@code -Xmx}, with a unit
   */
  public static List<String> options(String largest) {
    return options(
        largest,
        ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getTotalMemorySize());
  }

  static List<String> options(String largest, long memoryBytes) {
    long share =
        Math.max(INITIAL_BYTES_MIN, Math.min(memoryBytes / MEMORY_SHARE, INITIAL_BYTES_MAX));
    return List.of(
        "-Xms" + (share < bytes(largest) ? (share >> 20) + "m" : largest), "-Xmx" + largest);
  }

  private static long bytes(String size) {
    int unit = "kmg".indexOf(Character.toLowerCase(size.charAt(size.length() - 1))) + 1;
    return Long.parseLong(size.substring(0, size.length() - 1)) << (10 * unit);
  }
}

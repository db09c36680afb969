package io.tallystick.load.driver;

import com.sun.management.OperatingSystemMXBean;
import io.tallystick.load.process.ProcFs;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.OptionalLong;

/** Measures the driver itself, the nodes, and the first node's Cassandra child. */
final class ServerMeter {
  /**
   * One sample of all of them.
   *
   * @param nanos when, {@link System#nanoTime()}
   * @param nodes in the order of {@link Target#nodes}
   */
  record Reading(long nanos, long driverCpuNanos, List<ProcessUse> nodes, ProcessUse cassandra) {
    ProcessUse server() {
      return nodes.get(0);
    }
  }

  private final OperatingSystemMXBean system =
      ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
  private final List<OptionalLong> pids;

  ServerMeter(Target target) {
    this.pids = target.nodes().stream().map(Target.Node::pid).toList();
  }

  Reading read() {
    OptionalLong cassandra =
        server().isPresent() ? ProcFs.cassandraOf(server().getAsLong()) : OptionalLong.empty();
    return new Reading(
        System.nanoTime(),
        system.getProcessCpuTime(),
        pids.stream().map(ProcessUse::of).toList(),
        ProcessUse.of(cassandra));
  }

  OptionalLong server() {
    return pids.get(0);
  }
}

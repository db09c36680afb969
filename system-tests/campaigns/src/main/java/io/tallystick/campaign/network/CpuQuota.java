package io.tallystick.campaign.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Limits a child process's CPU time with a control group of its own, as a container does. */
final class CpuQuota implements AutoCloseable {
  private static final Path VERSION_2 = Path.of("/sys/fs/cgroup");
  private static final Path VERSION_1 = VERSION_2.resolve("cpu");
  private static final String PROCESSES = "cgroup.procs";

  /** The kernel's default. */
  private static final int PERIOD_MICROS = 100_000;

  private final Path origin;
  private final Path group;

  CpuQuota(long pid, int percentOfCore) throws IOException {
    boolean unified = Files.exists(VERSION_2.resolve("cgroup.controllers"));
    this.origin = unified ? ownGroup(VERSION_2, "") : ownGroup(VERSION_1, "cpu");
    // In version 2, a group that has processes cannot pass a controller on to its children.
    this.group =
        Files.createDirectory((unified ? VERSION_2 : origin).resolve("tallystick-campaign-" + pid));
    try {
      Files.writeString(
          group.resolve(unified ? "cpu.max" : "cpu.cfs_quota_us"),
          Integer.toString(PERIOD_MICROS * percentOfCore / 100));
      Files.writeString(group.resolve(PROCESSES), Long.toString(pid));
    } catch (IOException refused) {
      Files.delete(group);
      throw refused;
    }
  }

  /** Each line is like {@code 3:cpu,cpuacct:/user.slice}. */
  private static Path ownGroup(Path hierarchy, String controller) throws IOException {
    return Files.readAllLines(Path.of("/proc/self/cgroup")).stream()
        .map(line -> line.split(":", 3))
        .filter(fields -> List.of(fields[1].split(",", -1)).contains(controller))
        .map(fields -> Path.of(hierarchy.toString(), fields[2]))
        .findFirst()
        .orElseThrow(() -> new IOException("this process has no control group in " + hierarchy));
  }

  /** The kernel's counts of periods, and of those in which the process was throttled. */
  String statistics() throws IOException {
    return Files.readAllLines(group.resolve("cpu.stat")).stream()
        .filter(line -> line.startsWith("nr_periods") || line.startsWith("nr_throttled"))
        .collect(Collectors.joining(", "));
  }

  @Override
  public void close() throws IOException {
    for (String pid : Files.readAllLines(group.resolve(PROCESSES))) {
      Files.writeString(origin.resolve(PROCESSES), pid);
    }
    Files.delete(group);
  }
}

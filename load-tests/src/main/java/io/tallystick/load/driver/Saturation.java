package io.tallystick.load.driver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.api.status.StatusDocument;
import io.tallystick.load.common.RunVerdict;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Utilisation of each limited resource: all processors, a single thread, a disk, and Cassandra,
 * which may lag behind.
 */
final class Saturation {
  /**
   * Name prefixes of the threads through which every transfer passes, however many cores there are.
   */
  private static final List<String> SERIAL_THREADS =
      List.of("ring-", "commit-feeder", "raft-", "journal-writer");

  /** Threads and disks below this utilisation are omitted. */
  private static final double WORTH_NAMING = 0.02;

  private static final int THREADS_NAMED = 12;
  private static final double NANOS_PER_MS = 1e6;

  /**
   * One resource.
   *
   * @param part its name in reports
   * @param used its utilisation, 0 … 1
   */
  record Limit(String part, double used) {}

  /**
   * Below this the journal lags; above, the difference is what was in flight at the start and end.
   */
  private static final double JOURNALLED_SHARE_MIN = 0.95;

  /** Below this it is kernel work such as interrupts, and rounding. */
  private static final double OTHERS_CORES_WORTH_NAMING = 0.1;

  private static final double NANOS_PER_TICK = 1e7;
  private static final long JOURNAL_GROWTH_BYTES = 32L << 20;

  private final Run.Measured measured;
  private final double nanos;
  private final MachineUse before;
  private final MachineUse after;
  private final ServerMeter.Reading processesBefore;
  private final ServerMeter.Reading processesAfter;

  Saturation(Run.Measured measured) {
    this.measured = measured;
    this.processesBefore = measured.before();
    this.processesAfter = measured.after();
    this.before = measured.useBefore();
    this.after = measured.useAfter();
    this.nanos = after.nanos() - before.nanos();
  }

  /**
   * Adds {@code limits}, the highest utilisation first, and, in cores, {@code others_cpu_cores} and
   * {@code server_threads}.
   */
  void addTo(ObjectNode figures) {
    ArrayNode array = figures.putArray("limits");
    for (Limit limit : limits()) {
      array
          .addObject()
          .put("part", limit.part())
          .put("used", Rounding.thousandths(limit.used()))
          .put("saturated", limit.used() >= RunVerdict.SATURATED);
    }
    figures.put("others_cpu_cores", Rounding.thousandths(othersCores()));
    ObjectNode threads = figures.putObject("server_threads");
    coresByThreadName().entrySet().stream()
        .filter(entry -> entry.getValue() >= WORTH_NAMING)
        .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
        .limit(THREADS_NAMED)
        .forEach(entry -> threads.put(entry.getKey(), Rounding.thousandths(entry.getValue())));
  }

  /** The utilisation of this machine's processors; negative if it is unknown. */
  double cpuUsed() {
    double ticks = after.allTicks() - before.allTicks();
    return ticks > 0 ? (after.busyTicks() - before.busyTicks()) / ticks : -1;
  }

  /**
   * Adds the server's busiest serial thread, and the rate at which it would be full. That is an
   * upper bound for a machine with more of the same cores.
   */
  void addSerialThread(ObjectNode figures, double transfersPerSecond) {
    after.threads().entrySet().stream()
        .filter(entry -> SERIAL_THREADS.stream().anyMatch(entry.getValue().name()::startsWith))
        .map(entry -> new Limit(entry.getValue().name(), cores(entry.getKey())))
        .max(Comparator.comparingDouble(Limit::used))
        .filter(thread -> thread.used() >= WORTH_NAMING && transfersPerSecond > 0)
        .ifPresent(
            thread ->
                figures
                    .put("serial_thread", thread.part())
                    .put(
                        "serial_thread_cpu_us_per_transfer",
                        Rounding.thousandths(1e6 * thread.used() / transfersPerSecond))
                    .put(
                        "serial_thread_full_at_per_s",
                        Math.round(transfersPerSecond / thread.used())));
  }

  /** The resources, the highest utilisation first. */
  List<Limit> limits() {
    List<Limit> limits = new ArrayList<>();
    if (cpuUsed() >= 0) {
      limits.add(new Limit(processors(), cpuUsed()));
    }
    after.diskBusyMs().forEach((name, ms) -> addDisk(name, ms, limits));
    busiestThread(limits);
    addJournal(limits);
    limits.sort(Comparator.comparingDouble(Limit::used).reversed());
    return limits;
  }

  private void addDisk(String name, long ms, List<Limit> limits) {
    Long msBefore = before.diskBusyMs().get(name);
    double used = msBefore == null ? 0 : (ms - msBefore) * NANOS_PER_MS / nanos;
    if (used >= WORTH_NAMING) {
      limits.add(new Limit("disk " + name, Math.min(1, used)));
    }
  }

  private void busiestThread(List<Limit> limits) {
    after.threads().entrySet().stream()
        .map(entry -> new Limit("thread " + entry.getValue().name(), cores(entry.getKey())))
        .max(Comparator.comparingDouble(Limit::used))
        .filter(limit -> limit.used() >= WORTH_NAMING)
        .ifPresent(limits::add);
  }

  private void addJournal(List<Limit> limits) {
    int warmUp = (int) (measured.window().seconds() - measured.window().steadySeconds());
    StatusDocument first = measured.samples().get(warmUp).status();
    StatusDocument last = measured.samples().get(measured.samples().size() - 1).status();
    if (first == null || last == null || last.settledHeight() == first.settledHeight()) {
      return;
    }
    double share =
        (double) (last.journalledHeight() - first.journalledHeight())
            / (last.settledHeight() - first.settledHeight());
    long grownBytes = last.journalLagBytes() - first.journalLagBytes();
    if (grownBytes > JOURNAL_GROWTH_BYTES && share < JOURNALLED_SHARE_MIN) {
      String part =
          String.format(Locale.ROOT, "journal (took %.0f %% of what settled)", 100 * share);
      limits.add(new Limit(part, 1));
    }
  }

  /** Processor use by process, in cores; "others" is everything that is not part of the run. */
  private String processors() {
    double others = othersCores();
    return String.format(
        Locale.ROOT,
        "processors (server %s, Cassandra %s, driver %.2f%s cores)",
        coresText(processesAfter.server().cpuNanosSince(processesBefore.server())),
        coresText(processesAfter.cassandra().cpuNanosSince(processesBefore.cassandra())),
        driverNanos() / nanos,
        others < OTHERS_CORES_WORTH_NAMING
            ? ""
            : String.format(Locale.ROOT, ", others %.2f", others));
  }

  /**
   * Processor use of processes other than the server, its Cassandra and the driver, in cores; 0 if
   * unknown.
   */
  double othersCores() {
    double known =
        Math.max(0, processesAfter.server().cpuNanosSince(processesBefore.server()))
            + Math.max(0, processesAfter.cassandra().cpuNanosSince(processesBefore.cassandra()))
            + driverNanos();
    double busy = (after.busyTicks() - before.busyTicks()) * NANOS_PER_TICK;
    return Math.max(0, busy - known) / nanos;
  }

  private double driverNanos() {
    return processesAfter.driverCpuNanos() - processesBefore.driverCpuNanos();
  }

  private String coresText(long cpuNanos) {
    return cpuNanos == ProcessUse.UNKNOWN
        ? "–"
        : String.format(Locale.ROOT, "%.2f", cpuNanos / nanos);
  }

  private double cores(long thread) {
    long used = after.threads().get(thread).cpuNanos();
    return before.threads().containsKey(thread)
        ? (used - before.threads().get(thread).cpuNanos()) / nanos
        : used / nanos;
  }

  /** Threads whose names differ only in a trailing number are one kind. */
  private Map<String, Double> coresByThreadName() {
    Map<String, Double> sums = new TreeMap<>();
    after
        .threads()
        .forEach(
            (number, use) ->
                sums.merge(
                    use.name().replaceAll("[-#_ ]*[0-9]+$", ""), cores(number), Double::sum));
    return sums;
  }

  /** The limits of a run's figures in one line. */
  static String inWords(JsonNode figures) {
    List<String> words = new ArrayList<>();
    for (JsonNode limit : figures.path("limits")) {
      words.add(
          String.format(
              Locale.ROOT,
              "%s %.0f %%%s",
              limit.path("part").asText(),
              limit.path("used").asDouble() * 100,
              limit.path("saturated").asBoolean() ? " (saturated)" : ""));
    }
    return words.isEmpty() ? "not known" : String.join("; ", words);
  }
}

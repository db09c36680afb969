package io.tallystick.node.cluster;

import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The heaps that other nodes have reported. Every replica holds the whole ledger, so the smallest
 * one limits its growth. Thread-safe.
 */
final class MemberHeaps {
  /** A report outlasts a restart, but a node that stays down does not limit the others. */
  private static final long REPORT_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);

  private record Report(MemberMessage.Heap heap, long atNanos) {}

  private final Map<Integer, Report> reports = new ConcurrentHashMap<>();

  void reported(MemberMessage.Heap heap, long nowNanos) {
    reports.put(heap.from(), new Report(heap, nowNanos));
  }

  /** The smallest heap of these nodes; empty if none has reported one. */
  Optional<MemberMessage.Heap> smallest(Collection<Integer> nodes, long nowNanos) {
    return reports.values().stream()
        .filter(report -> nowNanos - report.atNanos <= REPORT_NANOS_MAX)
        .map(Report::heap)
        .filter(heap -> nodes.contains(heap.from()))
        .min(Comparator.comparingLong(MemberMessage.Heap::bytes));
  }
}

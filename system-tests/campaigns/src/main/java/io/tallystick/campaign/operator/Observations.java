package io.tallystick.campaign.operator;

import io.tallystick.base.process.Waiting;
import io.tallystick.campaign.operator.Evidence.Ack;
import io.tallystick.campaign.operator.Evidence.Fence;
import io.tallystick.campaign.operator.Evidence.History;
import io.tallystick.campaign.operator.Evidence.Loss;
import io.tallystick.campaign.operator.Evidence.Reading;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Collects the {@link Evidence} of a run. Thread-safe. */
final class Observations {
  private final long startNs = System.nanoTime();
  private final List<History> histories = new ArrayList<>();
  private final List<Ack> acks = new ArrayList<>();
  private final Map<Payer, Reading> readings = new LinkedHashMap<>();
  private final List<Fence> fences = new ArrayList<>();
  private final Map<String, Set<String>> contents = new HashMap<>();
  private long payments;

  long nowMs() {
    return Waiting.msSince(startNs);
  }

  synchronized String nextId() {
    return "payment-" + ++payments;
  }

  synchronized History begin(long epoch, Loss named, Set<String> inSources) {
    histories.add(new History(histories.size(), epoch, named, Set.copyOf(inSources)));
    return history(histories.size() - 1);
  }

  synchronized History history(int number) {
    return histories.get(number);
  }

  /** The newest history of an epoch. If no command reported that epoch, no loss was named. */
  synchronized History ofEpoch(long epoch) {
    Optional<History> known =
        histories.stream().filter(one -> one.epoch() == epoch).reduce((older, newer) -> newer);
    return known.orElseGet(() -> begin(epoch, Loss.NONE, Set.of()));
  }

  synchronized void add(Ack ack) {
    acks.add(ack);
  }

  synchronized void add(Fence fence) {
    fences.add(fence);
  }

  /** The last reading of a process is enough: it lacks whatever an earlier one lacked. */
  synchronized void add(Payer payer, Reading reading) {
    readings.put(payer, reading);
  }

  /** Records transfers that a disk, an archive or a keyspace certainly has. */
  synchronized void contains(String source, Set<String> ids) {
    contents.put(source, ids);
  }

  synchronized Set<String> contents(String source) {
    return contents.getOrDefault(source, Set.of());
  }

  synchronized Evidence evidence() {
    return new Evidence(
        List.copyOf(histories),
        List.copyOf(acks),
        List.copyOf(readings.values()),
        List.copyOf(fences));
  }
}

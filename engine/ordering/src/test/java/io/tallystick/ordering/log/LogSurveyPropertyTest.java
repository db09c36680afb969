package io.tallystick.ordering.log;

import static io.tallystick.ordering.log.TestLog.OWNER;
import static io.tallystick.ordering.log.TestLog.SELF;
import static io.tallystick.ordering.log.TestLog.entry;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.ordering.raft.EntryKind;
import io.tallystick.ordering.raft.HardState;
import io.tallystick.ordering.raft.LogEntry;
import io.tallystick.ordering.simulation.SimulatedFiles;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Surveys of randomly damaged logs report only what was written. */
class LogSurveyPropertyTest {
  /** Entries of random sizes and kinds in groups of random sizes, then random damage. */
  @Property(tries = 300, seed = "1")
  void whatASurveySaysWasWritten(@ForAll long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    SimulatedFiles files = new SimulatedFiles();
    TestLog log = new TestLog(files);
    List<LogEntry> written = new ArrayList<>();
    long term = 1;
    int groups = 3 + random.nextInt(30);
    for (int i = 0; i < groups; i++) {
      List<LogEntry> group = new ArrayList<>();
      if (random.nextInt(6) == 0) {
        term++;
        group.add(LogEntry.noOp(written.size() + 1, term));
      }
      for (int j = random.nextInt(4); j >= 0; j--) {
        int length = random.nextInt(random.nextBoolean() ? 4_000 : 200);
        long index = (long) written.size() + group.size() + 1;
        group.add(entry(index, term, (index + "#").repeat(length).substring(0, length)));
      }
      written.addAll(group);
      log.accept(0, new HardState(term, SELF, 0), group.toArray(new LogEntry[0]));
      log.commit();
    }
    boolean zeroed = damage(files, random);
    try (SurveyedLog survey = SurveyedLog.of(files, OWNER, SettledElsewhere.NOTHING)) {
      check(survey, written, zeroed);
    }
  }

  /** Whether the damage left zeros, which may look like a torn write at the end. */
  private static boolean damage(SimulatedFiles files, SplittableRandom random) {
    boolean zeroed = false;
    List<String> names =
        files.names().stream().filter(name -> files.durable(name).length > 0).toList();
    for (int i = random.nextInt(3); i >= 0; i--) {
      String name = names.get(random.nextInt(names.size()));
      byte[] bytes = files.durable(name).clone();
      int at = random.nextInt(bytes.length);
      switch (random.nextInt(3)) {
        case 0 -> bytes[at] ^= (byte) (1 << random.nextInt(8));
        case 1 -> {
          Arrays.fill(bytes, at & -512, Math.min(bytes.length, (at & -512) + 512), (byte) 0);
          zeroed = true;
        }
        default -> {
          byte[] garbage = new byte[Math.min(bytes.length - at, 1 + random.nextInt(2_000))];
          random.nextBytes(garbage);
          System.arraycopy(garbage, 0, bytes, at, garbage.length);
        }
      }
      files.replace(name, bytes);
    }
    return zeroed;
  }

  private static void check(SurveyedLog survey, List<LogEntry> written, boolean zeroed) {
    List<LogEntry> whole = new ArrayList<>();
    survey.forEachWhole(whole::add);
    for (int i = 0; i < whole.size(); i++) {
      LogEntry found = whole.get(i);
      LogEntry expected = written.get((int) found.index() - 1);
      assertThat(found.index()).isEqualTo(whole.get(0).index() + i);
      assertThat(found.term()).isEqualTo(expected.term());
      assertThat(found.kind()).isEqualTo(expected.kind());
      assertThat(found.bytes()).isEqualTo(expected.bytes());
    }
    if (!whole.isEmpty() && !zeroed) {
      assertThat(whole.get(whole.size() - 1).index()).isEqualTo(written.size());
    }
    EndOfDamage end = survey.endOfDamage();
    if (end == null || !end.complete() || end.lastIndex() == DamagedSpot.UNKNOWN) {
      return;
    }
    if (!whole.isEmpty()) {
      assertThat(end.lastIndex()).isEqualTo(whole.get(0).index() - 1);
    }
    if (whole.isEmpty() && !zeroed) {
      assertThat(end.lastIndex()).isEqualTo(written.size());
    }
    long newest = 0;
    for (LogEntry entry : written.subList(0, (int) end.lastIndex())) {
      newest = entry.kind() == EntryKind.PAYLOAD ? entry.index() : newest;
    }
    assertThat(end.newestPayload().map(EntryAsFound::index).orElse(0L)).isEqualTo(newest);
    // The reported term of a damaged no-op may be lower than the real one, but never higher.
    assertThat(end.lastTerm()).isLessThanOrEqualTo(written.get((int) end.lastIndex() - 1).term());
  }
}

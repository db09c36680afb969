package io.tallystick.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.Seeds;
import io.tallystick.batch.SealState;
import io.tallystick.batch.SealedBatch;
import io.tallystick.batch.verify.RecordReplay;
import io.tallystick.batch.verify.SealedBatchSource;
import io.tallystick.batch.verify.SourcedBatch;
import io.tallystick.batch.verify.VerifyListener;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.node.NodeFixture;
import io.tallystick.persistence.journal.HistoryRow;
import io.tallystick.persistence.segment.BatchCursor;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.protocol.Id;
import io.tallystick.recovery.options.Until;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.folder.OldHistory;
import io.tallystick.storage.replay.StoreBatchSource;
import io.tallystick.system.TestNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which history a survey keeps. Two real histories, a and b, share their first batches. */
@Tag("models")
class SurveyTest {
  @TempDir static Path folder;

  private static List<byte[]> a;
  private static List<byte[]> b;
  private static int shared;

  @BeforeAll
  static void settleTwoHistories() throws Exception {
    shared = settle("a", 0).size();
    NodeFixture.copyTree(folder.resolve("a"), folder.resolve("b"));
    a = settle("a", 10);
    b = settle("b", 20);
  }

  private static List<byte[]> settle(String name, int first) throws Exception {
    try (TestNode node = TestNode.in(folder.resolve(name)).embed()) {
      if (first == 0) {
        NodeFixture.begin(node.url());
      }
      for (int id = first; id < first + 5; id++) {
        NodeFixture.transfers(node.url(), id, 1);
      }
    }
    List<byte[]> batches = new ArrayList<>();
    try (SealedBatchStore store =
        new OldHistory(new NodeFolder(folder.resolve(name)), Optional.empty()).openForReading()) {
      for (BatchCursor cursor = store.cursor(1); cursor.next(); ) {
        batches.add(StoreBatchSource.sealedBatch(cursor).array());
      }
    }
    return batches;
  }

  /** A history's first batches, some with a changed byte. */
  private record Stored(
      String name, List<byte[]> batches, Set<Integer> changed, List<HistoryRow> epochStarts)
      implements Source {
    Stored(String name, List<byte[]> batches) {
      this(name, batches, Set.of(), List.of());
    }

    @Override
    public SealedBatchSource from(long height) {
      return new SealedBatchSource() {
        private int next = (int) height;

        @Override
        public Optional<SourcedBatch> next() {
          if (next > batches.size()) {
            return Optional.empty();
          }
          byte[] bytes = batches.get(next - 1).clone();
          if (changed.contains(next)) {
            bytes[next * 131 % bytes.length] ^= 1;
          }
          next++;
          return Optional.of(new SourcedBatch(bytes, 0, bytes.length, name, 0));
        }

        @Override
        public String place() {
          return name;
        }

        @Override
        public long placeOffset() {
          return 0;
        }
      };
    }

    @Override
    public String place() {
      return name;
    }

    @Override
    public Optional<String> groupName() {
      return Optional.empty();
    }

    @Override
    public long epoch() {
      return 1;
    }

    @Override
    public boolean isOfCluster() {
      return false;
    }

    @Override
    public long statedHeight() {
      return batches.size();
    }

    @Override
    public List<byte[]> policy(Id account, GuardView claim, long untilNs) {
      return List.of();
    }
  }

  private static Stored restoredAt(String name, int height) {
    SealedBatch last = SealedBatch.ofChecked(a.get(height - 1), 0);
    HistoryRow start =
        new HistoryRow("main", 1000, last.header().groupId(), height, last.hash().toBytes());
    return new Stored(name, a.subList(0, height), Set.of(), List.of(start));
  }

  private static Survey survey(List<Stored> sources) {
    return Survey.of(
        sources, Optional.empty(), Until.END, Long.MAX_VALUE, (stage, height, last, records) -> {});
  }

  private static List<String> ends(List<Line> lines) {
    return lines.stream().map(line -> line.witness().name() + '@' + line.head().height()).toList();
  }

  @Test
  void theKeptHistoryEndsBeforeTheFirstBatchThatNoSourceHasIntact() {
    for (int seed : Seeds.from(0, 300, 1_000)) {
      Random random = new Random(seed);
      List<Stored> sources = new ArrayList<>();
      Set<Integer> intact = new HashSet<>();
      for (int count = 1 + random.nextInt(4); count > 0; count--) {
        int length = random.nextInt(a.size() + 1);
        Set<Integer> changed =
            random.ints(random.nextInt(4), 1, a.size() + 1).boxed().collect(Collectors.toSet());
        sources.add(new Stored("source-" + count, a.subList(0, length), changed, List.of()));
        IntStream.rangeClosed(1, length)
            .filter(height -> !changed.contains(height))
            .forEach(intact::add);
      }
      long expected = IntStream.iterate(1, intact::contains, height -> height + 1).count();

      List<Line> lines = survey(sources).newest();

      assertThat(lines).as("seed " + seed).hasSize(expected == 0 ? 0 : 1);
      for (Line line : lines) {
        SealState genesis = SealState.genesis(line.head().groupId(), 1);
        assertThat(line.head().height()).as("seed " + seed).isEqualTo(expected);
        assertThat(line.replay(genesis, expected, RecordReplay.NONE, VerifyListener.NONE).head())
            .isEqualTo(line.head());
      }
    }
  }

  @Test
  void historiesOfOneEpochContradictEachOtherWhateverTheirLengths() {
    Stored shorter = new Stored("b", b.subList(0, shared + 1));
    Survey survey =
        survey(List.of(new Stored("a", a), shorter, new Stored("common", a.subList(0, shared))));

    assertThat(ends(survey.newest())).containsExactly("a@" + a.size(), "b@" + (shared + 1));
    assertThat(survey.newest().get(0).sharedWith(survey.newest().get(1))).isEqualTo(shared);
    assertThat(ends(survey.newestWith(shorter))).containsExactly("b@" + (shared + 1));
  }

  @Test
  void aNewerEpochWinsOverLongerHistoriesEvenWithoutABatch() {
    Stored longer = new Stored("a", a);
    Survey survey = survey(List.of(longer, new Stored("b", b), restoredAt("restored", 2)));

    assertThat(ends(survey.newest())).containsExactly("restored@2");
    assertThat(ends(survey.newestWith(longer))).containsExactly("a@" + a.size());
  }

  @Test
  void anEpochThatBeganTwiceIsAContradiction() {
    Stored early = restoredAt("early", 2);
    Survey survey = survey(List.of(early, restoredAt("late", 4)));

    assertThat(ends(survey.newest())).containsExactly("early@2", "late@4");
    assertThat(ends(survey.newestWith(early))).containsExactly("early@2");
  }
}

package io.tallystick.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.batch.BatchHeader;
import io.tallystick.batch.SealState;
import io.tallystick.batch.Sealer;
import io.tallystick.ledger.Ledger;
import io.tallystick.ledger.LedgerLimits;
import io.tallystick.ordering.CommittedEntry;
import io.tallystick.ordering.raft.EntryKind;
import io.tallystick.participant.MemberDirectory;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.index.IdIndex;
import io.tallystick.persistence.index.IndexEvents;
import io.tallystick.persistence.index.IndexSettings;
import io.tallystick.persistence.segment.BatchCursor;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.checkpoint.CheckpointScheduler;
import io.tallystick.pipeline.commit.ApplyStage;
import io.tallystick.pipeline.commit.BatchLinks;
import io.tallystick.pipeline.commit.CommitSlot;
import io.tallystick.pipeline.commit.LedgerClock;
import io.tallystick.pipeline.commit.LedgerPast;
import io.tallystick.pipeline.commit.Milestone;
import io.tallystick.pipeline.commit.ReadQueue;
import io.tallystick.pipeline.commit.SealStage;
import io.tallystick.pipeline.commit.SegmentFamilies;
import io.tallystick.pipeline.commit.SegmentSubtrees;
import io.tallystick.pipeline.ingress.ProposalsInFlight;
import io.tallystick.pipeline.thread.FatalFailure;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node's own stages convert ordered entries to the recorded golden bytes. */
class GoldenBatchesTest {
  private static final int SLOTS = 4;

  @TempDir Path folder;

  private static List<byte[]> golden(String file, String word) throws IOException {
    String resource = "/io/tallystick/batch/" + file;
    try (InputStream in = GoldenBatchesTest.class.getResourceAsStream(resource)) {
      return new String(in.readAllBytes(), StandardCharsets.US_ASCII)
          .lines()
          .filter(line -> line.startsWith(word + " "))
          .map(line -> HexFormat.of().parseHex(line.substring(word.length() + 1)))
          .toList();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "golden-chain-v1.txt",
        "golden-members-v1.txt",
        "golden-claims-v1.txt",
        "golden-annotations-v2.txt",
        "golden-salted-v6.txt"
      })
  void areStoredByteForByte(String file) throws Exception {
    List<byte[]> entries = golden(file, "entry");
    List<byte[]> sealed = golden(file, "sealed");
    assertThat(sealed).hasSameSizeAs(entries).isNotEmpty();
    try (SealedBatchStore store =
            SealedBatchStore.open(
                folder.resolve("segments"),
                BatchLinks.settings(),
                BatchLinks.CHECK,
                1,
                FileAccess.standard());
        IdIndex index =
            IdIndex.open(
                folder.resolve("index"),
                IndexSettings.standard().withTableEntriesMax(1 << 12),
                0,
                number -> store.forceAll(),
                IndexEvents.none(),
                FileAccess.standard())) {
      LedgerPast past = new LedgerPast(store, index, SLOTS);
      ApplyStage apply = apply(past);
      BatchHeader first = BatchHeader.decode(sealed.get(0), 0);
      SealStage seal =
          new SealStage(
              new Sealer(
                  SealState.genesis(first.groupId(), first.epoch()),
                  new SegmentSubtrees(store.extra(SegmentFamilies.ROOTS))),
              store,
              0,
              new Milestone(0),
              format -> {},
              (header, headerBytes, hash) -> {});
      for (int i = 0; i < entries.size(); i++) {
        byte[] entry = entries.get(i);
        long term = BatchHeader.decode(sealed.get(i), 0).term();
        CommitSlot slot = new CommitSlot();
        slot.set(new CommittedEntry(i + 1, term, EntryKind.PAYLOAD, entry, 0, entry.length));
        apply.onEvent(slot, i, true);
        seal.onEvent(slot, i, true);
      }
      try (BatchCursor cursor = store.cursor(1)) {
        for (byte[] expected : sealed) {
          assertThat(cursor.next()).isTrue();
          assertThat(stored(cursor)).as("height %d", cursor.height()).isEqualTo(expected);
        }
      }
    }
  }

  private static byte[] stored(BatchCursor cursor) {
    ByteArrayOutputStream batch = new ByteArrayOutputStream();
    batch.writeBytes(cursor.header());
    batch.writeBytes(cursor.hash());
    batch.write(cursor.records(), 0, cursor.recordsBytes());
    batch.write(cursor.side(), 0, cursor.sideBytes());
    return batch.toByteArray();
  }

  private static ApplyStage apply(LedgerPast past) {
    CheckpointScheduler none =
        new CheckpointScheduler(
            height -> {
              throw new AssertionError("so little needs no checkpoint");
            },
            Long.MAX_VALUE,
            1,
            Runnable::run,
            index -> {},
            new FatalFailure());
    return new ApplyStage(
        new Ledger(new LedgerLimits(1_000, 1_000, 10), past.lookup()),
        0,
        false,
        past.ids(),
        past.records(),
        new ProposalsInFlight(SLOTS, System::nanoTime),
        new ReadQueue(1, 1),
        none,
        new Milestone(0),
        ledgers -> {},
        new MemberDirectory(),
        new LedgerClock(System::nanoTime, System::nanoTime),
        () -> {});
  }
}

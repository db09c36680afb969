package io.tallystick.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.batch.BatchFlags;
import io.tallystick.batch.BatchHead;
import io.tallystick.batch.BatchStamps;
import io.tallystick.batch.EntryWriter;
import io.tallystick.batch.Salt;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeSettings;
import io.tallystick.ordering.raft.EntryKind;
import io.tallystick.ordering.raft.LogEntry;
import io.tallystick.persistence.archive.PackFolder;
import io.tallystick.persistence.archive.PackWriter;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.pipeline.EntryReplay;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.settlement.BodyKind;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.LocalStore;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.journal.JournalFollower;
import io.tallystick.system.TestNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * An archive of batches with one transfer each, as a light load leaves them. Submitting them one by
 * one would take hours, so they are sealed offline, by the stages of a node.
 */
final class SmallBatches {
  static final String PAYER = "payer";
  static final String PAYEE = "payee";

  /** Ten seconds at 100 transfers a second. */
  private static final int PACK_BATCHES = 1_000;

  private static final int UNIT_BATCHES = 100;

  /** The ledger's number, from ISO 4217. */
  private static final int EUR = 978;

  private final Id payer = Id.ofName(Id.OPERATOR, PAYER);
  private final Id payee = Id.ofName(Id.OPERATOR, PAYEE);
  private final EntryWriter writer = new EntryWriter(1_024);
  private final RandomGenerator random = new SplittableRandom(1);

  private SmallBatches() {}

  /** Each batch pays one cent. The data folder is of no use afterwards. */
  static void write(Path data, Path archive, int count) throws Exception {
    try (TestNode node = TestNode.in(data).set("archive.folder", archive).embed()) {
      node.create("/v1/ledgers", "{\"code\":\"EUR\"}");
      for (String account : List.of(PAYER, PAYEE)) {
        node.create(
            "/v1/accounts", "{\"id\":\"%s\",\"ledger\":\"EUR\",\"code\":1}".formatted(account));
      }
    }
    NodeFolder folder = new NodeFolder(data);
    GroupIdentity group =
        GroupIdentity.read(FileAccess.standard(), folder.identity()).orElseThrow();
    NodeSettings settings = NodeConfiguration.of(Optional.empty()).settings();
    try (LocalStore store = LocalStore.open(folder, settings, group, problem -> {})) {
      store.replayStored(0);
      PackWriter packs =
          new PackWriter(
              new PackFolder(archive, FileAccess.standard()),
              store.store().families(),
              JournalFollower.historyOf(group),
              PackWriter.Sizes.STANDARD);
      new SmallBatches().append(store, packs, count);
    }
  }

  private void append(LocalStore store, PackWriter packs, int count) {
    EntryReplay replay =
        new EntryReplay(store.newest(), 0, store.past(), store.store(), store.checkpoints());
    BatchHead head = replay.chain().head();
    long stampNs = head.stampNs();
    assertThat(packs.resume()).isTrue();
    for (int batch = 1; batch <= count; batch++) {
      stampNs = BatchStamps.stampMinAfter(stampNs, 1);
      byte[] entry = entry(stampNs, batch % UNIT_BATCHES == 0);
      replay.apply(LogEntry.of(batch, head.term(), EntryKind.PAYLOAD, entry));
      if (batch % PACK_BATCHES == 0 || batch == count) {
        store.store().forceAll();
        packs.write(Map.of());
      }
    }
    assertThat(replay.chain().head().recordCount()).isEqualTo(head.recordCount() + count);
  }

  private byte[] entry(long stampNs, boolean closesUnit) {
    byte[] row = new byte[TransferRequest.BYTES];
    TransferRequest.id(row, 0, random.nextLong() >>> 1, random.nextLong());
    TransferRequest.debitAccountId(row, 0, payer.high(), payer.low());
    TransferRequest.creditAccountId(row, 0, payee.high(), payee.low());
    TransferRequest.amount(row, 0, 1);
    TransferRequest.ledger(row, 0, EUR);
    TransferRequest.code(row, 0, 1);
    writer.begin();
    writer.addBody(BodyKind.TRANSFERS.wireNumber(), 1, row, 0);
    writer.salt(Salt.draw(random));
    writer.finish(stampNs, closesUnit ? BatchFlags.CLOSES_JOURNAL_UNIT : 0);
    return writer.copy();
  }
}

package io.tallystick.node.launch;

import static io.tallystick.node.launch.ReplicaUnderTest.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorSystem;
import io.tallystick.batch.BatchFlags;
import io.tallystick.batch.BatchStamps;
import io.tallystick.batch.BodyFlags;
import io.tallystick.batch.EntryWriter;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodeSettings;
import io.tallystick.node.NodeFixture;
import io.tallystick.participant.Submitter;
import io.tallystick.pipeline.Pipelines;
import io.tallystick.protocol.AccountRequest;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.member.KeyAction;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.KeyRequest;
import io.tallystick.protocol.member.KeyType;
import io.tallystick.protocol.member.ParticipantRequest;
import io.tallystick.protocol.member.Roles;
import io.tallystick.protocol.member.ValueKind;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Each batch in the log states whether participants are limited to their share of scarce resources.
 */
@Tag("ci")
class ScarceEntriesTest {
  private static final NodeSettings SETTINGS = NodeFixture.settings(64);
  private static final int HOLDS = 5;
  private static final int PLACES = 4;
  private static final int HEIGHT = 6;

  @TempDir Path data;
  @TempDir Path again;

  private static void submit(Pipelines to, BodyKind kind, byte[] row, Body.Value... values) {
    submit(to, new Body(kind, 1, row, List.of(), false, List.of(values), Submitter.NOBODY));
  }

  private static void submit(Pipelines to, Body body) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
    assertThat(join(to.intake().submit(body, deadline)).results()).containsExactly(0);
  }

  private static byte[] account(String name) {
    byte[] row = new byte[Body.RECORD_BYTES];
    Id id = Id.parse(name, "");
    AccountRequest.id(row, 0, id.high(), id.low());
    AccountRequest.ledger(row, 0, 978);
    AccountRequest.code(row, 0, 1);
    return row;
  }

  private static void account(Pipelines to, String name, Submitter owner) {
    submit(
        to, new Body(BodyKind.ACCOUNTS, 1, account(name), List.of(name), false, List.of(), owner));
  }

  /** Creates a participant's account alice, and the operator's bob. */
  private static void begin(Pipelines to) {
    byte[] participant = new byte[Body.RECORD_BYTES];
    ParticipantRequest.write(participant, 0, "bank-a", Roles.SUBMIT, 0, 0, 1);
    submit(
        to,
        BodyKind.PARTICIPANTS,
        participant,
        new Body.Value(0, ValueKind.DISPLAY_NAME, new byte[] {'A'}));
    byte[] key = new byte[Body.RECORD_BYTES];
    byte[] publicKey = new byte[KeyType.ED25519.publicKeyBytes()];
    Id keyId = KeyIds.of(KeyType.ED25519.number(), publicKey);
    KeyRequest.begin(key, 0, KeyAction.ADD, keyId, "bank-a");
    KeyRequest.brings(key, 0, KeyType.ED25519, Roles.SUBMIT, 0, 0);
    submit(to, BodyKind.KEYS, key, new Body.Value(0, ValueKind.PUBLIC_KEY, publicKey));
    submit(to, ReplicaUnderTest.ledger(978, "EUR"));
    account(to, "alice", Submitter.ofKey(1));
    account(to, "bob", Submitter.NOBODY);
  }

  /**
   * An entry with more holds from alice than there are places, and an account, as a leader would
   * order them.
   */
  private static byte[] entry(long lastStamp, boolean scarce) {
    byte[] rows = new byte[HOLDS * Body.RECORD_BYTES];
    Id alice = Id.parse("alice", "");
    Id bob = Id.parse("bob", "");
    for (int row = 0; row < HOLDS; row++) {
      int at = row * Body.RECORD_BYTES;
      TransferRequest.id(rows, at, 0, row + 1);
      TransferRequest.debitAccountId(rows, at, alice.high(), alice.low());
      TransferRequest.creditAccountId(rows, at, bob.high(), bob.low());
      TransferRequest.amount(rows, at, 1);
      TransferRequest.ledger(rows, at, 978);
      TransferRequest.code(rows, at, 1);
      TransferRequest.flags(rows, at, TransferFlags.PENDING);
    }
    EntryWriter entry = new EntryWriter(0);
    entry.addBody(BodyKind.TRANSFERS.wireNumber(), HOLDS, rows, 0);
    int noAccounts = scarce ? BodyFlags.CREATES_NO_ACCOUNTS : 0;
    entry.addBody(BodyKind.ACCOUNTS.wireNumber(), noAccounts, 1, account("carol"), 0);
    int shares = scarce ? BatchFlags.SHARES_PENDINGS : 0;
    entry.finish(BatchStamps.stampMinAfter(lastStamp, HOLDS + 1), shares, PLACES);
    return entry.copy();
  }

  private void settle(boolean scarce, int open, int accounts) {
    ActorSystem<Void> system =
        NodeSystem.start(NodeOptions.Place.SINGLE, NodeConfiguration.defaults());
    try (ReplicaUnderTest replica =
        new ReplicaUnderTest(system, data, SETTINGS, order -> order, where -> where)) {
      Pipelines pipelines = replica.pipelines();
      join(pipelines.leading());
      begin(pipelines);
      byte[] entry = entry(pipelines.gauge().lastTimestamp(), scarce);
      join(replica.ordering().propose(entry, 0, entry.length));
      await().until(() -> replica.store().store().lastHeight() == HEIGHT);
      assertThat(pipelines.gauge().openPendings()).isEqualTo(open);
      assertThat(pipelines.gauge().accounts()).isEqualTo(accounts);
    } finally {
      NodeSystem.stop(system);
    }
  }

  /**
   * Entries from before shares existed do not mention them: one participant could use every place.
   */
  @ParameterizedTest
  @CsvSource({"false, 4, 3", "true, 2, 2"})
  void anEntryComesOutAsItSaysAlsoWhenItIsAppliedAnew(boolean scarce, int open, int accounts)
      throws Exception {
    settle(scarce, open, accounts);
    NodeFixture.copyTree(data, again);
    NodeFixture.cutSegments(again, HEIGHT - 1);
    NodeFixture.Holdings made = NodeFixture.holdings(again, SETTINGS, HEIGHT);
    assertThat(made).isEqualTo(NodeFixture.holdings(data, SETTINGS, HEIGHT));
    assertThat(made.alice()).contains("\"debits_pending\":\"" + open + "\"");
  }
}

package io.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.LittleEndian;
import io.tallystick.config.NodeSettings;
import io.tallystick.ledger.LedgerLimits;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code ledger.pendings-max} affects what a leader orders from now on, but not existing entries.
 * Three holds were requested where two can be open, and every entry is applied again.
 */
@Tag("ci")
class PendingsMaxTest {
  private static final int HOLDS_HEIGHT = 3;
  private static final int LIMIT_IN_ENTRY = 28;

  @TempDir Path folder;
  private Path data;

  private static NodeSettings settings(int pendingsMax) {
    return NodeFixture.settings(64, "ledger.pendings-max = " + pendingsMax);
  }

  private static String hold(URI url, String... ids) throws Exception {
    StringBuilder body = new StringBuilder();
    for (String id : ids) {
      body.append(body.isEmpty() ? "[" : ",")
          .append("{\"id\":\"")
          .append(id)
          .append("\",\"debit_account_id\":\"alice\",\"credit_account_id\":\"bob\",")
          .append("\"amount\":\"1\",\"ledger\":\"EUR\",\"code\":1,\"flags\":[\"pending\"]}");
    }
    return NodeFixture.post(url, "/v1/transfers", body.append(']').toString());
  }

  @BeforeEach
  void twoHoldsOfThree() throws Exception {
    data = folder.resolve("data");
    try (TestNode node = NodeFixture.start(data, settings(2))) {
      NodeFixture.begin(node.url());
      assertThat(hold(node.url(), "h-1", "h-2", "h-3"))
          .containsSubsequence("created", "created", "too_many_pending");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 100})
  void aChangedLimitHoldsForWhatComesAfterTheRestart(int limit) throws Exception {
    try (TestNode node = NodeFixture.start(data, settings(limit))) {
      assertThat(NodeFixture.get(node.url(), "/v1/accounts/alice"))
          .contains("\"debits_pending\":\"2\"");
      assertThat(hold(node.url(), "h-4")).contains(limit == 1 ? "too_many_pending" : "created");
    }
    assertThat(NodeFixture.verify(data, null).damages()).isEmpty();
  }

  /** A follower does this, or a node after a power loss: batches are rebuilt from the entries. */
  @ParameterizedTest
  @ValueSource(ints = {1, 100})
  void aReplicaWithAnotherLimitMakesTheSameBatches(int limit) throws Exception {
    Path replica = folder.resolve("replica");
    NodeFixture.copyTree(data, replica);
    NodeFixture.cutSegments(replica, HOLDS_HEIGHT - 1);
    assertThat(NodeFixture.holdings(replica, settings(limit), HOLDS_HEIGHT))
        .isEqualTo(NodeFixture.holdings(data, settings(2), HOLDS_HEIGHT));
  }

  @Test
  void anEntryNamesTheLimitUnlessItIsTheDefault() throws Exception {
    assertThat(limitInEntry(HOLDS_HEIGHT)).isEqualTo(2);
    try (TestNode node = NodeFixture.start(data, settings(LedgerLimits.PENDINGS_MAX_DEFAULT))) {
      assertThat(hold(node.url(), "h-4")).contains("created");
    }
    assertThat(limitInEntry(HOLDS_HEIGHT + 1)).isZero();
  }

  private int limitInEntry(int height) throws IOException {
    LogBytes.Batch batch = LogBytes.batches(new NodeFolder(data).log()).get(height - 1);
    return LittleEndian.getInt(
        Files.readAllBytes(batch.file()), (int) batch.payload() + LIMIT_IN_ENTRY);
  }
}

package io.tallystick.storage.folder;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.config.NodeSettings;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.node.LogBytes;
import io.tallystick.node.NodeFixture;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.system.TestNode;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A flipped bit of an amount in a batch that a start no longer reads, because it is older than the
 * checkpoint and the first run of the id index.
 */
@Tag("recovery")
class DamagedRecordTest {
  private static final int ROWS = 8_190;
  private static final int BODIES = 40;
  // After the ledger and two accounts.
  private static final int FIRST = 3;
  private static final int DAMAGED = 900;
  private static final NodeSettings SETTINGS = NodeFixture.settings(16);
  private static final HttpClient HTTP = HttpClient.newHttpClient();

  @TempDir static Path data;

  @BeforeAll
  static void settleAndDamage() throws Exception {
    try (TestNode node = NodeFixture.start(data, SETTINGS)) {
      NodeFixture.begin(node.url());
      for (int i = 0; i < BODIES; i++) {
        NodeFixture.transfers(node.url(), i * ROWS, ROWS);
      }
    }
    try (Stream<Path> checkpoints = Files.list(new NodeFolder(data).checkpoints())) {
      assertThat(checkpoints).isNotEmpty();
    }
    try (Stream<Path> records = Files.list(new NodeFolder(data).segments().resolve("records"))) {
      Path oldest = records.filter(each -> !each.endsWith("layout")).sorted().findFirst().get();
      long amount = (FIRST + DAMAGED) * (long) StoredRecord.BYTES + TransferRequest.AMOUNT;
      LogBytes.flip(oldest, amount, 4);
    }
  }

  private static HttpResponse<String> get(URI url, String path) throws Exception {
    HttpRequest request = HttpRequest.newBuilder(url.resolve(path)).build();
    return HTTP.send(request, HttpResponse.BodyHandlers.ofString());
  }

  @Test
  void isNeverAnsweredWhileAllElseIs() throws Exception {
    try (TestNode node = NodeFixture.start(data, SETTINGS)) {
      for (String damaged :
          List.of(
              "/v1/transfers/t-" + DAMAGED,
              "/v1/transfers/t-" + DAMAGED + "/proof",
              "/v1/batches/3/records?limit=1000")) {
        HttpResponse<String> answer = get(node.url(), damaged);
        assertThat(answer.statusCode()).as(damaged).isEqualTo(500);
        assertThat(answer.body()).contains("\"segment_damaged\"").doesNotContain(data.toString());
      }
      for (int whole : new int[] {0, DAMAGED - 256, DAMAGED + 256, ROWS, BODIES * ROWS - 1}) {
        HttpResponse<String> answer = get(node.url(), "/v1/transfers/t-" + whole);
        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(answer.body()).contains("\"amount\":\"1\"");
      }
      assertThat(get(node.url(), "/v1/accounts/bob").body())
          .contains("\"credits_posted\":\"" + BODIES * ROWS + "\"");
    }
  }
}

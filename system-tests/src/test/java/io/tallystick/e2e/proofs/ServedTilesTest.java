package io.tallystick.e2e.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.TestNode;
import io.tallystick.transparency.note.CheckpointText;
import java.io.ByteArrayOutputStream;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tiles and entries as a monitor reads them (C2SP tlog-tiles). The hashes are computed here once
 * more, with the formulas of RFC 6962.
 */
@Tag("ci")
final class ServedTilesTest extends PublicLogCase {
  private static final int TRANSFERS = 300;

  /** A ledger and two accounts come before the transfers. */
  private static final int SIZE = 3 + TRANSFERS;

  private static final int WIDTH = 256;
  private static final int HASH_BYTES = 32;

  @TempDir Path folder;

  @Test
  void theirHashesGiveTheSignedRoot() throws Exception {
    try (TestNode node =
        TestNode.in(folder.resolve("data")).set(Map.of("log.public-tiles", "on")).embed()) {
      begin(node);
      node.create("/v1/transfers", transfers());
      awaitSigned(node, TRANSFERS);
      CheckpointText signed = CheckpointText.read(checkpoint(node).orElseThrow().text());

      List<byte[]> leaves = hashes(get(node, "/log/tile/0/000"));
      assertThat(leaves).hasSize(WIDTH);
      assertThat(hashes(get(node, "/log/tile/1/000.p/1"))).containsExactly(root(leaves));
      leaves.addAll(hashes(get(node, "/log/tile/0/001.p/" + (SIZE - WIDTH))));
      assertThat(root(leaves)).isEqualTo(signed.root().toBytes());

      List<byte[]> entries = entries(get(node, "/log/tile/entries/000"));
      assertThat(entries.stream().map(entry -> hash(0, entry)).toList())
          .containsExactlyElementsOf(leaves.subList(0, WIDTH));
      assertThat(get(node, "/log/tile/0/001").statusCode())
          .as("no such records yet")
          .isEqualTo(404);
    }
  }

  private static String transfers() {
    return IntStream.range(0, TRANSFERS)
        .mapToObj(
            number ->
                ("{\"id\":\"n%d\",\"debit_account_id\":\"a\",\"credit_account_id\":\"b\","
                        + "\"amount\":\"1\",\"ledger\":\"EUR\",\"code\":1}")
                    .formatted(number))
        .collect(Collectors.joining(",", "[", "]"));
  }

  private static HttpResponse<byte[]> get(TestNode node, String path) throws Exception {
    return HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(node.url().resolve(path)).build(),
            HttpResponse.BodyHandlers.ofByteArray());
  }

  private static byte[] body(HttpResponse<byte[]> answer) {
    assertThat(answer.statusCode()).isEqualTo(200);
    assertThat(answer.headers().firstValue("Cache-Control")).contains("public, max-age=86400");
    return answer.body();
  }

  private static List<byte[]> hashes(HttpResponse<byte[]> tile) {
    ByteBuffer bytes = ByteBuffer.wrap(body(tile));
    List<byte[]> hashes = new ArrayList<>();
    while (bytes.hasRemaining()) {
      byte[] hash = new byte[HASH_BYTES];
      bytes.get(hash);
      hashes.add(hash);
    }
    return hashes;
  }

  /** Each entry follows its length, a big-endian u16. */
  private static List<byte[]> entries(HttpResponse<byte[]> bundle) {
    ByteBuffer bytes = ByteBuffer.wrap(body(bundle));
    List<byte[]> entries = new ArrayList<>();
    while (bytes.hasRemaining()) {
      byte[] entry = new byte[Short.toUnsignedInt(bytes.getShort())];
      bytes.get(entry);
      entries.add(entry);
    }
    return entries;
  }

  /** The Merkle tree hash of leaf hashes. */
  private static byte[] root(List<byte[]> leaves) {
    if (leaves.size() == 1) {
      return leaves.get(0);
    }
    int left = Integer.highestOneBit(leaves.size() - 1);
    return hash(1, root(leaves.subList(0, left)), root(leaves.subList(left, leaves.size())));
  }

  private static byte[] hash(int prefix, byte[]... parts) {
    try {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      bytes.write(prefix);
      for (byte[] part : parts) {
        bytes.write(part);
      }
      return MessageDigest.getInstance("SHA-256").digest(bytes.toByteArray());
    } catch (java.io.IOException | java.security.NoSuchAlgorithmException e) {
      throw new AssertionError(e);
    }
  }
}

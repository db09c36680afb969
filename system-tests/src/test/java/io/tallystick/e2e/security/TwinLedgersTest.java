package io.tallystick.e2e.security;

import static io.tallystick.system.SignedClient.json;
import static java.nio.ByteOrder.LITTLE_ENDIAN;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.tallystick.batch.RefusalDigest;
import io.tallystick.batch.Salt;
import io.tallystick.batch.SealedBatch;
import io.tallystick.e2e.security.EveryRoute.Request;
import io.tallystick.e2e.security.TwinLedger.Response;
import io.tallystick.ledger.format.EntryLayout;
import io.tallystick.ledger.state.BalanceCheck;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.protocol.hash.InclusionProof;
import io.tallystick.protocol.hash.MerkleHasher;
import io.tallystick.protocol.hash.Sha256;
import io.tallystick.protocol.key.SigningKey;
import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two ledgers differ only in what is hidden from an outsider, who compares them on every route. For
 * each field that differs, the outsider then tries to confirm a correct guess.
 */
@Tag("ci")
class TwinLedgersTest {
  private static final HexFormat HEX = HexFormat.of();
  private static final TwinLedger.Secret SECRET = new TwinLedger.Secret(17, "a", "b", 7_654_321);
  private static final TwinLedger.Secret OTHER = new TwinLedger.Secret(42, "b", "a", 1_999);

  private static final Set<String> SALTED = Set.of("side_digest", "refused_digest", "header");
  private static final Set<String> OF_LEAVES = Set.of("merkle_root", "path");

  /** They repeat a hash of the header or a Merkle root, which the outsider has anyway. */
  private static final Set<String> REPEATED =
      Set.of("hash", "previous_hash", "sealed_hash", "event id", "feed cursor", "getCheckpoint");

  /** Clocks, gauges and the cluster's identity, which differ between equal ledgers too. */
  private static final Pattern OF_THE_NODE =
      Pattern.compile(
          "date:|time|(first_)?timestamp|created|valid_from|.*_(bytes|ns|ms)|getActivity"
              + "|cluster_id|public_log|getLogKeys");

  @TempDir static Path data;

  private static TwinLedger one;
  private static TwinLedger other;

  /** For each field that differs, a request that shows it. */
  private static final Map<String, Request> differing = new TreeMap<>();

  /** All values that the outsider got from the first ledger, by field. */
  private static final Map<String, Set<String>> seen = new TreeMap<>();

  private static final Set<String> uncovered = new TreeSet<>();

  @BeforeAll
  static void compareEveryRoute() throws Exception {
    TwinLedger.Keys keys =
        new TwinLedger.Keys(SigningKey.generate(), SigningKey.generate(), SigningKey.generate());
    one = new TwinLedger(data.resolve("one"), keys);
    other = new TwinLedger(data.resolve("other"), keys);
    one.fill(SECRET);
    other.fill(OTHER);
    JsonNode api =
        new ObjectMapper(new YAMLFactory()).readTree(one.node.get("/openapi.yaml").body());
    uncovered.addAll(api.path("paths").findValuesAsText("operationId"));
    for (Request request : new EveryRoute(api).requests()) {
      compare(request, one.ask(request), other.ask(request));
    }
  }

  private static void compare(Request request, Response first, Response second) {
    assertThat(first.status()).as("%s", request).isEqualTo(second.status());
    assertThat(first.fields().keySet()).as("%s", request).isEqualTo(second.fields().keySet());
    // A malformed request reaches no data, so it covers nothing.
    if (first.status() != 400 && first.status() != 405 && first.status() < 500) {
      uncovered.remove(request.operation());
    }
    first
        .fields()
        .forEach(
            (field, values) -> {
              seen.computeIfAbsent(field, absent -> new TreeSet<>()).addAll(values);
              if (!values.equals(second.fields().get(field))) {
                differing.putIfAbsent(field, request);
              }
            });
  }

  @AfterAll
  static void stop() {
    one.close();
    other.close();
  }

  @Test
  void everyRouteIsCovered() {
    assertThat(uncovered).as("operations without a well-formed request in EveryRoute").isEmpty();
  }

  @Test
  void onlyListedFieldsDependOnHiddenData() {
    Map<String, Request> unlisted = new TreeMap<>(differing);
    List.of(SALTED, OF_LEAVES, REPEATED).forEach(unlisted.keySet()::removeAll);
    unlisted.keySet().removeIf(OF_THE_NODE.asMatchPredicate());
    assertThat(unlisted).isEmpty();
    assertThat(differing.keySet()).containsAll(SALTED).containsAll(OF_LEAVES);
  }

  /** With the operator's salt each attempt succeeds, which shows that the guess is correct. */
  @ParameterizedTest
  @ValueSource(strings = {"side_digest", "refused_digest", "header"})
  void aCorrectGuessIsConfirmedOnlyWithTheSalt(String field) throws Exception {
    // The payment's repeat is the only refusal without a record, and follows the hold.
    long height = field.equals("refused_digest") ? heightOf("held-17") + 1 : heightOf("invoice-17");
    String shown = json(one.outsider.get("/v1/batches/" + height)).path(field).asText();
    SealedBatch batch = batch(height);
    byte[] guess = guess(field, batch);
    assertThat(shown).contains(salted(field, salt(batch), guess));
    assertThat(shown)
        .doesNotContain(
            field.equals("side_digest") ? sha(guess) : HEX.formatHex(guess),
            salted(field, new byte[Salt.BYTES], guess),
            salted(field, salt(batch(height - 1)), guess),
            salted(field, salt(batch(height + 1)), guess));
  }

  /** The inputs of a field, apart from the salt. */
  private static byte[] guess(String field, SealedBatch batch) throws Exception {
    return switch (field) {
      case "side_digest" ->
          Arrays.copyOfRange(batch.bytes(), batch.sideOffset() + Salt.ITEM_BYTES, batch.length());
      case "refused_digest" -> refusalOfTheRepeat();
      default -> balancesAfterThePayment();
    };
  }

  private static byte[] refusalOfTheRepeat() throws Exception {
    byte[] request = HEX.parseHex(proof("invoice-17").path("record").asText());
    TransferRequest.timestamp(request, 0, 0);
    RefusalDigest digest = new RefusalDigest();
    digest.add(0, EntryLayout.TRANSFERS, TransferResult.EXISTS.number(), request, 0);
    return digest.finish().toBytes();
  }

  /** Six accounts exist, and the first has paid the second. */
  private static byte[] balancesAfterThePayment() {
    BigInteger sum = weight(0, 2).add(weight(1, 4)).multiply(BigInteger.valueOf(SECRET.amount()));
    for (int slot = 0; slot < 6; slot++) {
      sum = sum.add(weight(slot, 0));
    }
    return ByteBuffer.allocate(2 * Long.BYTES)
        .order(LITTLE_ENDIAN)
        .putLong(sum.longValue())
        .putLong(sum.shiftRight(Long.SIZE).longValue())
        .array();
  }

  private static BigInteger weight(int slot, int field) {
    return new BigInteger(Long.toUnsignedString(BalanceCheck.key(slot, field)));
  }

  /** Follows docs/reference/record-layouts.md, "Salt". */
  private static String salted(String field, byte[] salt, byte[] guess) {
    return switch (field) {
      case "side_digest" -> sha(new byte[] {0, 0, 0, 0, 0, Salt.BYTES, 0}, salt, guess);
      case "refused_digest" -> sha(new byte[] {1}, salt, guess);
      default -> sha(new byte[] {2}, salt, guess).substring(0, 32);
    };
  }

  /** Leaves have no salt, so a record's id is its only protection. */
  @Test
  void aLeafConfirmsAGuessOnlyWithTheRightId() throws Exception {
    long own = json(one.outsider.get("/v1/transfers/t-1")).path("number").asLong();
    JsonNode proof = proof(own % 2 == 0 ? "held-17" : "invoice-17");
    byte[] record = HEX.parseHex(proof.path("record").asText());
    assertThat(fieldsConfirming(record, proof)).isEqualTo(OF_LEAVES);
    record[0] ^= 1;
    assertThat(fieldsConfirming(record, proof)).isEmpty();
  }

  /** Assumes that the outsider knows all other hashes of the record's proof. */
  private static Set<String> fieldsConfirming(byte[] record, JsonNode proof) {
    Hash leaf = new MerkleHasher().leaf(record, 0, record.length);
    List<Hash> path = new ArrayList<>();
    proof.path("path").forEach(node -> path.add(Hash.parse(node.asText())));
    InclusionProof inclusion =
        new InclusionProof(proof.path("number").asLong(), proof.path("tree_size").asLong(), path);
    Set<String> fields = new TreeSet<>();
    if (seen.get("path").contains(leaf.toString())) {
      fields.add("path");
    }
    if (seen.get("merkle_root").stream()
        .anyMatch(root -> inclusion.proves(leaf, Hash.parse(root)))) {
      fields.add("merkle_root");
    }
    return fields;
  }

  @Test
  void repeatedHashesAddNothingToTheHeaders() {
    List<String> hashes = new ArrayList<>(List.of(Hash.ZERO.toString()));
    seen.get("header").forEach(header -> hashes.add(sha(HEX.parseHex(header))));
    assertThat(hashes).containsAll(seen.get("hash")).containsAll(seen.get("previous_hash"));
    assertThat(hashes).containsAll(seen.get("sealed_hash"));
    assertThat(seen.get("feed cursor"))
        .allMatch(at -> hashes.stream().anyMatch(hash -> at.endsWith("-" + hash.substring(0, 16))));
    assertThat(seen.get("getCheckpoint"))
        .map(note -> HEX.formatHex(Base64.getDecoder().decode(note.lines().toList().get(2))))
        .isSubsetOf(seen.get("merkle_root"));
    assertThat(seen.get("event id"))
        .allMatch(id -> hashes.stream().anyMatch(hash -> id.endsWith("-" + hash.substring(0, 8))));
  }

  @Test
  void noResponseContainsASaltOrAHiddenValue() throws Exception {
    List<String> secrets = new ArrayList<>(List.of("rent 17", "lost-17"));
    for (int height = 1; height <= TwinLedger.HEIGHTS; height++) {
      byte[] salt = salt(batch(height));
      secrets.addAll(List.of(HEX.formatHex(salt), new String(salt, ISO_8859_1)));
    }
    assertThat(secrets).doesNotHaveDuplicates();
    seen.forEach(
        (field, values) -> {
          assertThat(values).as(field).doesNotContain(Long.toString(SECRET.amount()));
          assertThat(String.join(" ", values)).as(field).doesNotContain(secrets);
        });
  }

  private static long heightOf(String transfer) throws Exception {
    return json(one.bank.get("/v1/transfers/" + transfer)).path("height").asLong();
  }

  private static JsonNode proof(String transfer) throws Exception {
    return json(one.bank.get("/v1/transfers/" + transfer + "/proof"));
  }

  private static SealedBatch batch(long height) throws Exception {
    byte[] bytes = one.sealed(height);
    return SealedBatch.decode(bytes, 0, bytes.length);
  }

  private static byte[] salt(SealedBatch batch) {
    int end = batch.sideOffset() + Salt.ITEM_BYTES;
    return Arrays.copyOfRange(batch.bytes(), end - Salt.BYTES, end);
  }

  private static String sha(byte[]... parts) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    Arrays.stream(parts).forEach(all::writeBytes);
    return Sha256.of(all.toByteArray(), 0, all.size()).toString();
  }
}

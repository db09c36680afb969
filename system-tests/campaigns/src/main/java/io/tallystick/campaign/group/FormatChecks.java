package io.tallystick.campaign.group;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.api.status.StatusDocument;
import io.tallystick.base.process.Waiting;
import io.tallystick.batch.BatchHeader;
import io.tallystick.campaign.history.Findings;
import io.tallystick.client.Participants;
import io.tallystick.ledger.format.BatchFormat;
import io.tallystick.ledger.state.PositionTable;
import io.tallystick.load.http.JsonClient;
import io.tallystick.load.process.GroupPlan;
import io.tallystick.protocol.key.PublicKeyText;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyLimit;
import io.tallystick.protocol.signature.RequestSigner;
import java.io.IOException;
import java.net.URI;
import java.util.HexFormat;
import java.util.List;

/** Checks that what a new format adds waits for the last node's upgrade, and works afterwards. */
final class FormatChecks {
  private static final long FINISHED_MS_MAX = 60_000;
  private static final String PARTICIPANTS = "/v1/participants";
  private static final String ACCOUNTS = "/v1/accounts";

  private static final List<KeyLimit> CONFINED = List.of(KeyLimit.parse("transfer:1:1:1:own"));
  private static final String FOUNDER =
      "{\"code\": \"founder\", \"name\": \"Founder\", \"roles\": [\"submit\"]}";
  private static final int UNAVAILABLE = 503;

  private final GroupPlan plan;
  private final Findings findings;

  FormatChecks(GroupPlan plan, Findings findings) {
    this.plan = plan;
    this.findings = findings;
  }

  /** Not the Java client, which would hide the HTTP statuses that are checked here. */
  private JsonClient operator(int node) {
    return new JsonClient(plan.url(node), plan.operator().orElse(null));
  }

  /** The newest format of a node's release, as far as these checks distinguish them. */
  int newestFormat(int node) throws IOException {
    try (JsonClient client = operator(node)) {
      String api = client.text("/openapi.yaml").orElse("");
      return api.contains("format 7") ? BatchFormat.CAPPED : BatchFormat.SALTED;
    }
  }

  /** Creates a participant with the earlier release. */
  void createFounder(int node) {
    try (JsonClient client = operator(node)) {
      expect(client, PARTICIPANTS, FOUNDER, "created");
    }
  }

  /** The format version of the newest batch that a node has sealed. */
  private static int lastVersion(JsonClient client) throws IOException {
    long height = StatusDocument.of(client.require("/v1/status")).sealedHeight();
    String header = client.require("/v1/batches/" + height).path("header").asText();
    return BatchHeader.decode(HexFormat.of().parseHex(header), 0).formatVersion();
  }

  /**
   * While a node runs the earlier release, nothing new is stored, whichever node leads.
   *
   * @param earlier the {@link #newestFormat} of that release
   */
  void requireWaiting(int node, int earlier) throws IOException {
    if (earlier >= BatchFormat.CAPPED) {
      return;
    }
    try (JsonClient client = operator(node)) {
      JsonClient.Answer answer =
          decided(client, PARTICIPANTS, FOUNDER.replace("founder", "too-early"), true);
      if (!awaitsUpgrade(answer)) {
        findings.add(
            "node " + node + " does not refuse a new participant in a mixed group: " + answer);
      }
      JsonClient.Answer again = decided(client, PARTICIPANTS, FOUNDER, true);
      if (!again.ok() || !again.body().path("result").asText().equals("exists")) {
        findings.add(
            "node " + node + " answers a repeated creation in a mixed group with " + again);
      }
      int version = lastVersion(client);
      if (version != earlier) {
        findings.add("node " + node + " has a batch of format " + version + " in a mixed group");
      }
    }
  }

  /** A gateway forwards the repeated creation of an account to the leader, which stores nothing. */
  void requireForwarding(URI gateway, String when) {
    try (JsonClient client = new JsonClient(gateway, plan.operator().orElse(null))) {
      JsonClient.Answer answer = decided(client, ACCOUNTS, account("campaign:1"), false);
      if (!answer.ok() || !answer.body().path("result").asText().startsWith("exists")) {
        findings.add(when + ", the gateway answers a repeated creation with " + answer);
      }
    }
  }

  /**
   * After the last upgrade, a participant of the earlier release has that release's default cap.
   */
  void requireFounderKeepsItsCap(int node, int earlier) throws IOException {
    try (JsonClient client = operator(node)) {
      expect(client, PARTICIPANTS, participant("founder", 2, "null"), "created");
      requireCap(client, "founder", earlier < BatchFormat.CAPPED ? PositionTable.DEFAULT_CAP : 0);
    }
  }

  private void requireCap(JsonClient client, String code, long cap) throws IOException {
    JsonNode positions = client.require(PARTICIPANTS + "/" + code).path("positions");
    if (!positions.path(0).path("cap").asText().equals(Long.toString(cap))) {
      findings.add("the cap of " + code + " is not " + cap + ": " + positions);
    }
  }

  /**
   * After the last upgrade, creates a participant with a cap and a limited key. With signed
   * requests, also tries them.
   */
  void requireAvailable(int node) throws IOException {
    String code = "member-" + node;
    SigningKey free = SigningKey.generate();
    SigningKey limited = SigningKey.generate();
    try (JsonClient operator = operator(node);
        JsonClient member = new JsonClient(plan.url(node), new RequestSigner(free));
        JsonClient till = new JsonClient(plan.url(node), new RequestSigner(limited))) {
      expect(operator, PARTICIPANTS, participant(code, 1, "null"), "created");
      requireCap(operator, code, 0);
      expect(operator, PARTICIPANTS + "/" + code + "/keys", key(free, List.of()), "created");
      expect(operator, PARTICIPANTS + "/" + code + "/keys", key(limited, CONFINED), "created");
      expect(operator, PARTICIPANTS, participant(code, 2, "\"5\""), "created");
      if (plan.operator().isPresent()) {
        String payee = "payee:" + node;
        expect(operator, ACCOUNTS, account(payee), "created");
        expect(member, ACCOUNTS, account("main"), "created");
        expect(member, "/v1/transfers", payment(payee, 6), "exceeds_net_debit_cap");
        expect(till, "/v1/transfers", payment(payee, 5), "transfer_not_permitted");
        expect(member, "/v1/transfers", payment(payee, 5), "created");
      }
    }
  }

  /** A request that was repeated may have been created by its first attempt. */
  private void expect(JsonClient client, String path, String body, String result) {
    JsonClient.Answer answer = decided(client, path, body, false);
    String found = answer.ok() ? answer.body().path("result").asText() : "";
    if (!result.equals(found.equals("exists") ? "created" : found)) {
      findings.add(body + " gets " + answer + " instead of " + result);
    }
  }

  private static String participant(String code, int version, String cap) {
    return """
        {"code": "%s", "name": "Member", "roles": ["submit"], "version": %d,
         "caps": [{"ledger": "EUR", "cap": %s}]}
        """
        .formatted(code, version, cap);
  }

  private static String key(SigningKey key, List<KeyLimit> limits) {
    ObjectNode row = JsonNodeFactory.instance.objectNode();
    row.put("public_key", PublicKeyText.write(key.publicKey())).putArray("roles").add("submit");
    Participants.putLimits(row, limits);
    return row.toString();
  }

  private static String account(String id) {
    return "{\"id\": \"" + id + "\", \"ledger\": \"EUR\", \"code\": 1}";
  }

  private static String payment(String operatorsAccount, long amount) {
    return """
        {"id": "payment", "debit_account_id": "main", "credit_account_id": "@/%s",
         "amount": %d, "ledger": "EUR", "code": 1}
        """
        .formatted(operatorsAccount, amount);
  }

  /**
   * Repeats a request while the group is unavailable.
   *
   * @param mixed whether {@code upgrade_unfinished} is a final answer
   */
  private static JsonClient.Answer decided(
      JsonClient client, String path, String body, boolean mixed) {
    JsonClient.Answer[] last = {null};
    Waiting.until(
        () -> {
          last[0] = post(client, path, body);
          return last[0].status() < UNAVAILABLE || (mixed && awaitsUpgrade(last[0]));
        },
        FINISHED_MS_MAX);
    return last[0];
  }

  private static boolean awaitsUpgrade(JsonClient.Answer answer) {
    return answer.body() != null
        && answer.body().path("code").asText().equals("upgrade_unfinished");
  }

  private static JsonClient.Answer post(JsonClient client, String path, String body) {
    try {
      return client.post(path, body);
    } catch (IOException lost) {
      return new JsonClient.Answer(UNAVAILABLE, null, 0);
    }
  }
}

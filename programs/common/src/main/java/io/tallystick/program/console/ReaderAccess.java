package io.tallystick.program.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ApiClient;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Reply;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.Ops;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.Roles;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/**
 * Authenticates readers of a program's pages. If the program has a key or a certificate, readers
 * need a key of the same participant with the role {@code read}. A reader signs a request for that
 * participant, which this class forwards to the ledger, so that only the ledger decides which
 * signatures and keys are valid.
 */
final class ReaderAccess {
  private static final int OK = 200;
  private static final int NOT_FOUND = 404;
  private static final ObjectMapper JSON = new ObjectMapper();

  /** Empty if everyone on this machine may read. */
  private final Optional<String> participant;

  private final ApiClient ledger;

  /** The roles of the participant's keys that have passed {@link #check}. */
  private final Map<String, Integer> admitted = new ConcurrentHashMap<>();

  /** Uses the same connection as the program. */
  ReaderAccess(ClientOptions options, ApiClient ledger) {
    this.participant =
        options.signer().isPresent()
            ? Optional.of(participantOf(options))
            : options.tls().flatMap(any -> ofCertificate(options));
    this.ledger = ledger;
  }

  private static String participantOf(ClientOptions options) {
    String key = KeyIds.text(options.signer().orElseThrow().key().id());
    try (LedgerClient client = LedgerClient.connect(options)) {
      for (JsonNode one : client.api().get("/v1/participants").path("participants")) {
        String code = one.path("code").asText();
        if (hasKey(client.api().get("/v1/participants/" + code), key)) {
          return code;
        }
      }
    }
    throw ProgramError.PARTICIPANT_NOT_FOUND.error(
        "The ledger does not show the participant that owns the program's key, which the console"
            + " requires.");
  }

  /**
   * The participant that the program's client certificate speaks for; empty if the ledger takes
   * unsigned requests. It has no participants then.
   */
  private static Optional<String> ofCertificate(ClientOptions options) {
    try (LedgerClient client = LedgerClient.connect(options)) {
      JsonNode visible = client.api().get("/v1/participants").path("participants");
      if (visible.size() < 2) {
        return visible.findValuesAsText("code").stream().findFirst();
      }
      // Operators and auditors see all participants. The operator's accounts have no owner.
      String owner =
          client.account(Ops.CONTROL).isEmpty()
              ? ""
              : Json.text(client.api().get("/v1/accounts/" + Ops.CONTROL), "owner");
      return Optional.of(owner.isEmpty() ? "operator" : owner);
    }
  }

  boolean isSigned() {
    return participant.isPresent();
  }

  /**
   * For a request that its sender has signed for the ledger, which verifies it. Its key must have
   * read a page before, since other participants must not reach the ledger through this server.
   */
  ApprovalForwarding forwarding(UnaryOperator<String> field) {
    String input = field.apply("Signature-Input");
    if (isSigned()
        && (input == null
            || field.apply("Signature") == null
            || !admitted.containsKey(keyId(input)))) {
      throw keyMissing();
    }
    return new ApprovalForwarding(ledger);
  }

  private TallystickException keyMissing() {
    return ProgramError.SIGNATURE_MISSING.error(
        "These pages require a key of participant " + participant.orElseThrow() + ".");
  }

  private static boolean hasKey(JsonNode participant, String key) {
    return participant.findValuesAsText("id").contains(key);
  }

  /** The path for which readers sign a GET request; empty if no signature is required. */
  Optional<String> signedPath() {
    return participant.map(code -> "/v1/participants/" + code);
  }

  /**
   * Authenticates a reader.
   *
   * @param field returns a header's value or null
   * @return the id of the reader's key; empty if none is required
   * @throws TallystickException UNAUTHENTICATED or FORBIDDEN
   */
  Optional<String> check(UnaryOperator<String> field) {
    if (participant.isEmpty()) {
      return Optional.empty();
    }
    String input = field.apply("Signature-Input");
    String signature = field.apply("Signature");
    if (input == null || signature == null) {
      throw keyMissing();
    }
    Reply answer =
        LedgerRequests.forward(
            ledger,
            signedPath().orElseThrow(),
            Map.of("Signature-Input", input, "Signature", signature),
            Optional.empty(),
            ApiClient.CONNECT_TIMEOUT);
    JsonNode shown = json(answer);
    if (answer.status() == NOT_FOUND) {
      // The ledger shows participants only to themselves and to operators.
      throw notYours();
    }
    if (answer.status() != OK) {
      throw TallystickException.of(
          answer.status() >= 500 ? ErrorKind.UNAVAILABLE : ErrorKind.UNAUTHENTICATED,
          shown.path("code").asText("signature_invalid"),
          shown.path("detail").asText("The ledger refused the signature."));
    }
    // Operators can see every participant, but these pages require a key of this one.
    if (!hasKey(shown, keyId(input))) {
      throw notYours();
    }
    return Optional.of(admit(shown, keyId(input)));
  }

  private static JsonNode json(Reply answer) {
    try {
      return JSON.readTree(answer.body());
    } catch (IOException notJson) {
      // A proxy has responded in place of the ledger.
      throw LedgerRequests.unreachable();
    }
  }

  /** The pages are read with the program's key, so the ledger cannot check the reader's roles. */
  private String admit(JsonNode owner, String key) {
    int roles = 0;
    for (JsonNode one : owner.path("keys")) {
      if (one.path("id").asText().equals(key)) {
        roles = roles(one) & roles(owner);
      }
    }
    if ((roles & (Roles.READ | Roles.AUDITOR | Roles.OPERATOR)) == 0) {
      admitted.remove(key);
      throw ProgramError.ROLE_MISSING.error("These pages require a key with the role read.");
    }
    admitted.put(key, roles);
    return key;
  }

  private static int roles(JsonNode holder) {
    return Json.texts(holder, "roles").stream().mapToInt(Roles::of).reduce(0, (a, b) -> a | b);
  }

  /** Whether a key from {@link #check} has a role. It only hides buttons: the ledger decides. */
  boolean hasRole(Optional<String> key, int role) {
    return key.map(admitted::get).map(roles -> (roles & (role | Roles.OPERATOR)) != 0).orElse(true);
  }

  private TallystickException notYours() {
    return ProgramError.PARTICIPANT_NOT_YOURS.error(
        "This key does not belong to participant " + participant.orElseThrow() + ".");
  }

  private static String keyId(String signatureInput) {
    return signatureInput.replaceAll("(?s).*;keyid=\"([0-9a-f]{32})\".*", "$1");
  }
}

package io.tallystick.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.protocol.key.PublicKeyText;
import io.tallystick.protocol.key.SigningKey;
import java.util.Map;

/** Creates participants with keys, as the operator of a node that requires signed requests. */
public record SignedBanks(SignedClient operator) {
  /** Settings of a node that requires signed requests; {@code root} is null for no operator. */
  public static Map<String, String> settings(SigningKey root) {
    return Map.of(
        "security.mode",
        "signed",
        "security.operator-key",
        root == null ? "" : PublicKeyText.write(root.publicKey()));
  }

  /** Creates a participant, and a client with a key that has these roles. */
  public SignedClient participant(String code, String... roles) throws Exception {
    String list = "[\"" + String.join("\",\"", roles) + "\"]";
    assertThat(
            operator.result(
                "/v1/participants",
                "{\"code\":\"%s\",\"name\":\"%s plc\",\"roles\":%s}".formatted(code, code, list)))
        .isEqualTo("created");
    return key(code, roles);
  }

  /** A client with another key of that participant. */
  public SignedClient key(String code, String... roles) throws Exception {
    SigningKey key = SigningKey.generate();
    assertThat(operator.result("/v1/participants/" + code + "/keys", add(key, roles)))
        .isEqualTo("created");
    return new SignedClient(operator.url(), key);
  }

  /** Declares EUR and opens an account {@code main} for each client. */
  public void open(SignedClient... owners) throws Exception {
    assertThat(operator.result("/v1/ledgers", "{\"code\":\"EUR\"}")).isEqualTo("created");
    for (SignedClient owner : owners) {
      assertThat(owner.result("/v1/accounts", "{\"id\":\"main\",\"ledger\":\"EUR\",\"code\":1}"))
          .isEqualTo("created");
    }
  }

  /** The row that adds a key. */
  public static String add(SigningKey key, String... roles) {
    return "{\"public_key\":\"%s\",\"roles\":[\"%s\"]}"
        .formatted(PublicKeyText.write(key.publicKey()), String.join("\",\"", roles));
  }

  /** A transfer of 5 minor units. */
  public static String transfer(String id, String debit, String credit) {
    return ("{\"id\":\"%s\",\"debit_account_id\":\"%s\",\"credit_account_id\":\"%s\",\"amount\":\"5\","
            + "\"ledger\":\"EUR\",\"code\":1}")
        .formatted(id, debit, credit);
  }
}

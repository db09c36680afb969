package io.tallystick.api.encode;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.protocol.Id;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ActorDocumentTest {
  private static final Id VAULT = Id.ofName(Id.OPERATOR, "vault");
  private static final Id SHOP = Id.ofName(Id.OPERATOR, "shop");
  private static final String DOCUMENT =
      """
      {"id":"VAULT","account":"VAULT","version":3,"policy":{"frozen":false,"counterparties":["SHOP","17"]},\
      "waiting":[{"id":"SHOP","credit_account_id":"SHOP","statement":"VAULT","approved":["SHOP"],\
      "legs":[{"debit_account_id":"VAULT","flags":["SHOP"]}]}],"cursor":null}\
      """;

  private static byte[] document() {
    String text = DOCUMENT.replace("VAULT", VAULT.toHex()).replace("SHOP", SHOP.toHex());
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  private static String named(Map<Id, String> names, String id) {
    return new String(
            ActorDocument.named(document(), names, id, Id.OPERATOR), StandardCharsets.UTF_8)
        .replace(VAULT.toHex(), "VAULT")
        .replace(SHOP.toHex(), "SHOP");
  }

  @Test
  void accountsAreFoundWhereverTheyStandAndNothingElseIs() {
    assertThat(ActorDocument.accounts(document()))
        .containsExactlyInAnyOrder(VAULT, SHOP, new Id(0, 17));
  }

  @Test
  void namesStandInPlaceOfAccountsAloneAndTheRestIsCopied() {
    assertThat(named(Map.of(VAULT, "vault", SHOP, "@bank-b/shop"), null))
        .isEqualTo(
            DOCUMENT
                .replace("account\":\"VAULT", "account\":\"vault")
                .replace("account_id\":\"VAULT", "account_id\":\"vault")
                .replace("account_id\":\"SHOP", "account_id\":\"@bank-b/shop")
                .replace("counterparties\":[\"SHOP", "counterparties\":[\"@bank-b/shop")
                .replace(
                    "\"statement",
                    "\"names\":{\"VAULT\":\"vault\",\"SHOP\":\"@bank-b/shop\"},\"statement"));
  }

  @Test
  void aParticipantIsToldNoDigitsThatWouldBeANumberOfHisOwn() {
    byte[] named = ActorDocument.named(document(), Map.of(), null, "bank-a");
    assertThat(new String(named, StandardCharsets.UTF_8))
        .contains("\"" + new Id(0, 17).toHex() + "\"")
        .doesNotContain("\"17\"");
  }

  @Test
  void onlyTheDocumentsOwnIdIsWrittenAsItWasAskedFor() {
    assertThat(named(Map.of(), "pay:1"))
        .isEqualTo(
            DOCUMENT
                .replace("{\"id\":\"VAULT", "{\"id\":\"pay:1")
                .replace("\"statement", "\"names\":{},\"statement"));
  }
}

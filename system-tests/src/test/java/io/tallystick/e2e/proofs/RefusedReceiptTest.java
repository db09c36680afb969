package io.tallystick.e2e.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.Ran;
import io.tallystick.system.TestNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Output of {@code transfer ID --proof} for a transfer that was refused. */
@Tag("ci")
class RefusedReceiptTest {
  @TempDir Path folder;

  @Test
  void aRefusedTransferIsRecordedAndNeverCalledSettled() throws Exception {
    try (TestNode node = TestNode.in(folder).embed()) {
      node.post("/v1/ledgers", "{\"code\":\"EUR\"}");
      node.post(
          "/v1/accounts",
          """
          [{"id":"a","ledger":"EUR","code":1,"flags":["debits_must_not_exceed_credits"]},
           {"id":"b","ledger":"EUR","code":1}]""");
      pay(node, "t-1", "a", "b");
      pay(node, "t-2", "b", "a");

      Ran refused = node.client("transfer", "show", "t-1", "--proof");
      assertThat(refused.exitCode()).isZero();
      assertThat(refused.out())
          .containsPattern("result +refused: exceeds_credits")
          .containsPattern("why +.*funds|why +.*balance|why +.*credit")
          .containsPattern("recorded +20")
          .containsPattern("receipt +of a refusal, no money moved")
          .doesNotContain("settled", "holds");
      assertThat(node.client("transfer", "show", "t-1", "--proof", "--json").out())
          .containsPattern("\"holds\" ?: ?true")
          .containsPattern("\"refused\" ?: ?true");

      assertThat(node.client("transfer", "show", "t-2", "--proof").out())
          .containsPattern("settled +20")
          .containsPattern("receipt +valid")
          .doesNotContain("refus");
    }
  }

  private static void pay(TestNode node, String id, String from, String to) throws Exception {
    node.post(
        "/v1/transfers",
        """
        {"id":"%s","debit_account_id":"%s","credit_account_id":"%s","amount":"5",
         "ledger":"EUR","code":1}"""
            .formatted(id, from, to));
  }
}

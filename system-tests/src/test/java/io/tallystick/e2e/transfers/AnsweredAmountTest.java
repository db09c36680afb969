package io.tallystick.e2e.transfers;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.TestNode;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A submitter who lets the ledger determine the amount receives the amount that moved. */
@Tag("ci")
class AnsweredAmountTest {
  private static final String ROW =
"""
{"id":"%s","debit_account_id":"%s","credit_account_id":"b","amount":"%d","ledger":"EUR","code":1,"flags":[%s]}
""";

  @TempDir Path folder;

  @Test
  void postsAndBalancingTransfersAnswerWithTheAmountAlsoWhenSentAgain() throws Exception {
    try (TestNode node = TestNode.in(folder).embed()) {
      node.post("/v1/ledgers", "{\"code\":\"EUR\"}");
      node.post(
          "/v1/accounts",
          "[{\"id\":\"a\",\"ledger\":\"EUR\",\"code\":1},{\"id\":\"b\",\"ledger\":\"EUR\",\"code\":1}]");
      assertThat(node.post("/v1/transfers", ROW.formatted("plain", "a", 70, "")).body())
          .contains("created")
          .doesNotContain("amount");
      String hold = ROW.formatted("hold", "a", 30, "\"pending\"");
      assertThat(node.post("/v1/transfers", hold).body()).doesNotContain("amount");
      String post =
          "{\"id\":\"post\",\"pending_id\":\"hold\",\"flags\":[\"post_pending_transfer\"]}";
      String sweep =
          "{\"id\":\"sweep\",\"debit_account_id\":\"b\",\"credit_account_id\":\"a\",\"amount\":\"999\","
              + "\"ledger\":\"EUR\",\"code\":1,\"flags\":[\"balancing_debit\"]}";
      for (String result : new String[] {"created", "exists"}) {
        assertThat(node.post("/v1/transfers", post).body()).contains(result, "\"amount\":\"30\"");
        assertThat(node.post("/v1/transfers", sweep).body()).contains(result, "\"amount\":\"100\"");
      }
      // A transfer that was undone with its chain has moved nothing.
      String chain =
          "["
              + sweep.replace("sweep", "s-2").replace("[\"", "[\"linked\",\"")
              + ","
              + ROW.formatted("none", "nobody", 1, "")
              + "]";
      assertThat(node.post("/v1/transfers", chain).body())
          .contains("linked_event_failed")
          .doesNotContain("amount");
    }
  }
}

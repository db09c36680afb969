package io.tallystick.account.guard;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.account.approval.ApproverKeys;
import io.tallystick.account.chain.Chain;
import io.tallystick.account.chain.ChainDocument;
import io.tallystick.participant.MemberDirectory;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.policy.Approval;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Responses of accounts' actors fit into a message between nodes. */
class GuardDocumentTest {
  /** Setting cluster.frame-bytes-max, less the rest of such a message. */
  private static final int BYTES_MAX = (256 << 10) - (64 << 10);

  @ParameterizedTest
  @CsvSource({
    "CREATED, settled",
    "EXISTS, settled",
    "EXCEEDS_CREDITS, refused",
    "EXISTS_WITH_DIFFERENT_AMOUNT, refused",
    "SUBMITTER_NOT_AUTHORISED, refused"
  })
  void nothingIsCalledSettledThatMovedNoMoney(TransferResult result, String state) {
    Id id = new Id(0, 1);
    assertThat(new String(GuardDocument.ended(id, result), UTF_8)).contains(quoted(state));
    assertThat(new String(ChainDocument.ended(id, result.number()), UTF_8)).contains(quoted(state));
  }

  private static String quoted(String state) {
    return "\"state\":\"" + state + "\"";
  }

  @Test
  void theLongestChainFitsHoweverLongItsNumbersAreAndManyApproved() {
    byte[] rows = new byte[Chain.ROWS_MAX * 128];
    Arrays.fill(rows, (byte) 0xEE);
    for (int at = 0; at < rows.length; at += 128) {
      TransferRequest.flags(rows, at, 0xFF);
    }
    List<Approval.Signed> signed = new ArrayList<>();
    for (int i = 0; i < 16; i++) {
      signed.add(new Approval.Signed(new Id(-1, i), 1, new byte[32], new byte[64]));
    }
    Id longest = new Id(-1, -1);
    Approval chain =
        new Approval(longest, Approval.Kind.CHAIN, 1, 2, 16, longest, 1, rows, new byte[0], signed);
    ApproverKeys nobody = new ApproverKeys(List.of(), new MemberDirectory(), 1);
    assertThat(GuardDocument.one(longest, chain, nobody).length).isLessThan(BYTES_MAX);
  }
}

package io.tallystick.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodePeers;
import io.tallystick.config.NodeRole;
import io.tallystick.recovery.Peer;
import io.tallystick.recovery.PeerAnswers;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Node 1 recovers. Both other nodes answer, so no connection is opened. */
class PeerProbeTest {
  private static final NodeOptions.Place FIRST_OF_THREE =
      new NodeOptions.Place(
          1,
          NodeRole.LEDGER,
          NodePeers.parse("1=127.0.0.1:1,2=127.0.0.1:2,3=127.0.0.1:3"),
          false,
          null);

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # rule                      | node 2          | node 3            | majority
          two of three                | 2 1000a leads 3 | 3 1000a follows 3 | 1000a
          an empty node has no vote   | 2 1 alone 3     | 3 empty           |
          empty nodes are running too | 2 empty         | 3 empty           |
          """)
  void aRecoveryLearnsWhoRunsAndTheHistoryOfAMajority(
      String rule, String second, String third, String majority) {
    PeerAnswers answers =
        PeerProbe.summarize(
            FIRST_OF_THREE,
            Map.of(2, Answers.one(second), 3, Answers.one(third)),
            new PeerReach(ConfigFactory.load()));

    assertThat(answers.peers()).hasSize(2).allMatch(Peer::hasAnswered);
    assertThat(answers.majority().map(history -> history.epochName()))
        .isEqualTo(Optional.ofNullable(majority).map(text -> Answers.history(text).epochName()));
  }
}

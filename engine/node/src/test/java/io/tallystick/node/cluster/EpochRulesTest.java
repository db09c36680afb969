package io.tallystick.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The decisions of one node of three, given the others' {@link Answers}. */
class EpochRulesTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          one history                             | 1 1 leads 3        | 2 1 follows 3        | SAME
          an empty node                           | 1 1 leads 3        | 2 empty              | EMPTY
          another ledger proves nothing           | 1 1 leads 3        | 2 other leads 3      | OTHER_LEDGER
          an old folder                           | 1 1000a leads 1    | 2 1 leads 3          | EARLIER
          a later epoch ends even a majority      | 1 1 leads 3        | 2 1000a starts       | LATER
          its missing id conflicts with none      | 1 1000a leads 1    | 2 1000 leads         | SAME
          nor does our own                        | 1 1000 leads 1     | 2 1000b leads 1      | SAME
          the longer running recovery continues   | 2 1000a leads 1 10 | 1 1000b leads 1 20   | CONFLICT
          and the other one stops                 | 1 1000b leads 1 20 | 2 1000a leads 1 10   | CONFLICT_LOST
          more voters outrank a longer run        | 1 1000a leads 1 10 | 2 1000b leads 2 20   | CONFLICT_LOST
          a majority never stops                  | 1 1000a leads 2 20 | 2 1000b alone 3 10   | CONFLICT
          the lower number wins a tie             | 2 1000a leads 1 10 | 1 1000b leads 1 10   | CONFLICT_LOST
          our log must be open for a decision     | 2 1000a starts     | 1 1000b leads 1 10   | CONFLICT
          and so must the other one               | 2 1000a leads 1 10 | 1 1000b starts       | CONFLICT
          """)
  void historiesAreCompared(String rule, String own, String other, EpochVerdict verdict) {
    assertThat(EpochVerdict.of(Answers.one(own), Answers.one(other), 3)).isEqualTo(verdict);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          no answer                            |                                   | false
          two of three                         | 1 1 leads 3; 2 1 follows 3        | true
          two of three during an election      | 1 1 alone 3; 2 1 alone 3          | true
          two of three of 0.5.0                | 1 1 leads; 2 1 follows            | true
          a leader alone may be deposed        | 1 1 leads 3                       | false
          an empty node has nothing            | 1 1 leads 3; 2 empty              | false
          nor does one that still starts       | 1 1 alone 3; 2 1 starts           | false
          two of five voters                   | 1 1 leads 5; 2 1 follows 5        | false
          a recovered node is the only voter   | 1 1000a leads 1; 2 1 alone 3      | true
          two recoveries                       | 1 1000a leads 1; 2 1000b leads 1  | false
          two ledgers                          | 1 1 leads 3; 2 other alone 3      | false
          """)
  void aRepairRequiresAMajority(String rule, String answers, boolean isMajority) {
    assertThat(new NewestEpoch(Answers.all(answers)).isMajority(3)).isEqualTo(isMajority);
  }
}

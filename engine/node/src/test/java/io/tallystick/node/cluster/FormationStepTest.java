package io.tallystick.node.cluster;

import static io.tallystick.node.cluster.Answers.replica;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.ordering.raft.Membership;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The founding members of every group here are the replicas of nodes 2 and 3. */
class FormationStepTest {
  private static FormationStep step(int node, boolean joins, String answers) {
    return FormationStep.of(replica(node), joins, List.of(1, 2, 3), Answers.all(answers));
  }

  @Test
  void theFirstOfTheListFoundsTheGroupOnceAllAreThereAndEmpty() {
    assertThat(step(1, false, "2 empty; 3 empty"))
        .isEqualTo(
            new FormationStep.Found(
                Membership.ofVoters(List.of(replica(1), replica(2), replica(3)))));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          only the first founds a group       | 2 | false | 1 empty; 3 empty                   | waiting for node 1 to form the group | []
          a silent node may have a history    | 1 | false | 3 empty                            | waiting for the nodes [2]            | [2]
          a node that joins founds none       | 1 | true  | 2 empty; 3 empty                   | waiting for a member                 | []
          one old folder may be a dead epoch  | 1 | false | 2 1 alone 3                        | a leader: node 2 is in epoch 1       | [3]
          the same for a node that joins      | 4 | true  | 1 empty; 2 1 alone 3               | waiting for a leader                 | [3]
          a later epoch outranks a leader     | 1 | false | 2 1 leads 3; 3 1000a starts        | a leader: node 3 is in epoch 1000    | []
          two recoveries of one epoch         | 1 | false | 2 1000a leads 1; 3 1000b leads 1   | one of two recoveries                | []
          """)
  void aNodeWaits(String rule, int node, boolean joins, String answers, String why, String silent) {
    assertThat(step(node, joins, answers))
        .isInstanceOfSatisfying(
            FormationStep.Wait.class,
            wait -> {
              assertThat(wait.why()).contains(why);
              assertThat(wait.silent()).hasToString(silent);
            });
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          the leader is enough                 | 1 | false | 3 1 leads 3                       | 1
          so is a leader of 0.5.0              | 1 | false | 3 1 leads                         | 1
          so is a node that follows one        | 4 | true  | 1 empty; 3 1 follows 3            | 1
          a founding member needs no leader    | 2 | false | 3 1 starts                        | 1
          the newest epoch is adopted          | 1 | false | 2 1 leads 3; 3 1000a leads 1      | 1000a
          a missing id conflicts with none     | 1 | false | 2 1000 leads; 3 1000a follows 2   | 1000a
          """)
  void aNodeAdoptsAGroup(String rule, int node, boolean joins, String answers, String history) {
    assertThat(((FormationStep.Adopt) step(node, joins, answers)).founding().identity())
        .usingRecursiveComparison()
        .isEqualTo(Answers.history(history));
  }

  @Test
  void nodesOfTwoGroupsAreRefusedByName() {
    assertThatThrownBy(() -> step(1, false, "2 1 leads 3; 3 other leads 3"))
        .isInstanceOfSatisfying(
            TallystickException.class,
            refused -> assertThat(refused.code()).isEqualTo("peers_of_two_groups"))
        .hasMessageContaining(Answers.history("other").id().toString());
  }
}

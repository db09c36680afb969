package io.tallystick.ordering.members;

import static io.tallystick.ordering.members.GroupFormat.NEWEST;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.ReplicaId;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A group of three nodes during an upgrade, seen from node 1, which runs the new release. */
class GroupFormatTest {
  private static final ReplicaId FOUR = new ReplicaId(4, 10);

  private Membership members =
      Membership.ofVoters(
          List.of(new ReplicaId(1, 10), new ReplicaId(2, 10), new ReplicaId(3, 10)));
  private final GroupFormat format = new GroupFormat(1, () -> members);

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          node 1 alone is upgraded                 |         | 0 | 6 | 2 3
          node 3 is down                           | 2=7     | 0 | 6 | 3
          reports from before a full stop          | 2=5 3=2 | 2 | 6 | 2 3
          node 3 reads format 6                    | 2=7 3=6 | 6 | 6 | 3
          salted batches go on without reports     |         | 6 | 6 | 2 3
          all have reported                        | 2=7 3=7 | 0 | 7 |
          all have reported, after salted batches  | 2=7 3=7 | 6 | 7 |
          node 3 runs a later release              | 2=7 3=8 | 0 | 7 |
          stored batches have it                   |         | 7 | 7 |
          stored batches have format 2             |         | 2 | 6 | 2 3
          stored batches are of the first release  | 2=7     | 1 | 6 | 3
          """)
  void aNewerFormatIsWrittenOnceAllReadIt(
      String when, String reported, int stored, int written, String waitsFor) {
    for (String report : reported == null ? new String[0] : reported.split(" ")) {
      int node = Integer.parseInt(report.substring(0, 1));
      format.reported(node, Integer.parseInt(report.substring(2)));
    }
    format.stored(stored);
    assertThat(format.current()).isEqualTo(written);
    assertThat(format.allows(written)).isTrue();
    assertThat(format.allows(written + 1)).isFalse();
    List<Integer> nodes =
        waitsFor == null
            ? List.of()
            : Arrays.stream(waitsFor.split(" ")).map(Integer::valueOf).toList();
    assertThat(format.waitsFor()).isEqualTo(nodes);
  }

  @Test
  void aLearnerHasToReadItToo() {
    format.reported(2, NEWEST);
    format.reported(3, NEWEST);
    members = members.withLearner(FOUR);
    assertThat(format.current()).isEqualTo(GroupFormat.OLDEST);
    assertThat(format.waitsFor()).containsExactly(4);
    format.reported(4, NEWEST);
    assertThat(format.current()).isEqualTo(NEWEST);
  }

  @Test
  void aMemberThatIsDownCountsUntilItIsRemoved() {
    format.reported(2, NEWEST);
    assertThat(format.waitsFor()).containsExactly(3);
    members = members.without(new ReplicaId(3, 10));
    assertThat(format.current()).isEqualTo(NEWEST);
    assertThat(format.waitsFor()).isEmpty();
  }

  @Test
  void theLastReportOfAMemberCounts() {
    format.reported(2, NEWEST);
    format.reported(3, NEWEST);
    assertThat(format.reports()).isEqualTo(Map.of(2, NEWEST, 3, NEWEST));
    format.reported(3, GroupFormat.OLDEST);
    assertThat(format.current()).isEqualTo(GroupFormat.OLDEST);
    assertThat(format.waitsFor()).containsExactly(3);
  }

  @Test
  void aNodeAloneWritesTheNewest() {
    assertThat(GroupFormat.alone().current()).isEqualTo(NEWEST);
    assertThat(GroupFormat.alone().waitsFor()).isEmpty();
  }
}

package io.tallystick.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.batch.BatchHead;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodePeers;
import io.tallystick.config.NodeRole;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.recovery.options.EpochConsent;
import io.tallystick.storage.folder.GroupIdentity;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RecoveryRulesTest {
  private static final NodeOptions.Place FIRST_OF_THREE =
      new NodeOptions.Place(1, NodeRole.LEDGER, NodePeers.parse("1=a:1,2=b:1,3=c:1"), false, null);

  private static List<Integer> numbers(String text) {
    return text == null ? List.of() : Stream.of(text.split(",")).map(Integer::valueOf).toList();
  }

  private static Peer peer(int node, String state) {
    return new Peer(
        node,
        FIRST_OF_THREE.peers().addresses().get(node),
        state.equals("answers"),
        !state.equals("silent"),
        state);
  }

  /** {@code other} for another ledger; else an epoch, and optionally a letter for its recovery. */
  private static GroupIdentity history(String text) {
    if (text.equals("other")) {
      return GroupIdentity.create("main", new UUID(9, 9));
    }
    char last = text.charAt(text.length() - 1);
    Optional<GroupIdentity.RecoveryStamp> recovery =
        Character.isLetter(last)
            ? Optional.of(new GroupIdentity.RecoveryStamp(new UUID((long) last << 32, 0), 500))
            : Optional.empty();
    long epoch = Long.parseLong(text.replaceAll("[a-z]", ""));
    return new GroupIdentity("main", new UUID(7, 8), epoch, 0, new byte[32], 0, recovery);
  }

  private static void assertObstacle(EpochGuard guard, String obstacle) {
    if (obstacle == null) {
      assertThat(guard.obstacles()).isEmpty();
    } else {
      assertThat(guard.obstacles()).singleElement().asString().contains(obstacle);
    }
  }

  /** Node 1 recovers, and node 3 is silent. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # rule                             | node 2    | --new-epoch | --give-up | sources | voters  | written | obstacle
          silence alone is not enough        | silent    | false       |           |         |         |         | --new-epoch --give-up 2,3
          nor is the option                  | silent    | true        |           |         |         |         | --give-up 2,3
          every silent node must be named    | silent    | true        | 3         |         |         |         | --give-up 2,3
          both are named                     | silent    | true        | 2,3       |         |         |         |
          a folder replaces its name         | silent    | true        | 3         | 2       |         |         |
          all folders still need the option  | silent    | false       |           | 2,3     |         |         | requires --new-epoch
          and nothing else                   | silent    | true        |           | 2,3     |         |         |
          a voter in no list of peers        | silent    | true        | 2,3       |         | 1,2,3,4 |         | --give-up 2,3,4
          a node that answers                | answers   | true        | 2,3       |         |         |         | Node 2 is running
          a frozen node may wake up          | listens   | true        | 2,3       |         |         |         | Node 2 may be running
          a writer is a sign of life         | silent    | true        | 2,3       |         |         | journal | writes journal
          """)
  void aClusterGetsAnEpochOnlyOnceTheLossIsNamed(
      String rule,
      String second,
      boolean isGiven,
      String givenUp,
      String sources,
      String voters,
      String written,
      String obstacle) {
    assertObstacle(
        new EpochGuard(
            new EpochConsent(FIRST_OF_THREE, isGiven, Set.copyOf(numbers(givenUp))),
            List.of(peer(2, second), peer(3, "silent")),
            true,
            numbers(voters),
            Set.copyOf(numbers(sources)),
            false,
            Stream.ofNullable(written).toList()),
        obstacle);
  }

  @ParameterizedTest(name = "--give-up {0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2,3   | --give-up 1,2,3
          1,2,3 |
          """)
  void aMirrorIsNoVotersFolder(String givenUp, String obstacle) {
    assertObstacle(
        new EpochGuard(
            new EpochConsent(FIRST_OF_THREE, true, Set.copyOf(numbers(givenUp))),
            List.of(peer(2, "silent"), peer(3, "silent")),
            true,
            List.of(),
            Set.of(),
            true,
            List.of()),
        obstacle);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a single node needs no option     | false |         |
          but must be stopped               | false | archive | use recover --drill
          a cluster's peers must be asked   | true  |         | Give --node and --peers
          """)
  void withoutPeersOnlyASingleNodesHistoryGetsAnEpoch(
      String rule, boolean isOfCluster, String written, String obstacle) {
    assertObstacle(
        new EpochGuard(
            EpochConsent.NONE,
            List.of(),
            isOfCluster,
            List.of(),
            Set.of(),
            false,
            Stream.ofNullable(written).toList()),
        obstacle);
  }

  /** Every recovery here ran at 500. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # rule                              | folder | file group | last stamp | running | kept because of
          the running history                 | 1000a  | true       | 900        | 1000a   |
          an epoch that a recovery ended      | 1      | true       | 500        | 1000a   |
          also one of 0.5.0                   | 1      | true       | 900        | 1000    |
          a missing id conflicts with none    | 1000   | true       | 900        | 1000a   |
          a later epoch                       | 1000a  | true       | 900        | 1       | epoch 1000 of recovery
          also without its file group         | 1000a  | false      | 900        | 1       | epoch 1000
          another recovery                    | 1000b  | true       | 900        | 1000a   | epoch 1000 of recovery
          another ledger                      | other  | true       | 900        | 1       | another ledger
          a second history of the old epoch   | 1      | true       | 501        | 1000a   | settled after the recovery
          """)
  void aRepairNeverSetsARivalHistoryAside(
      String rule,
      String folder,
      boolean hasIdentity,
      long stampNs,
      String running,
      String because) {
    GroupIdentity own = history(folder);
    BatchHead end =
        new BatchHead(own.id(), own.epoch(), 9, Hash.of(new byte[32], 0), 1, stampNs, 1, 9);

    Optional<String> rival =
        Repair.rivalHistory(
            hasIdentity ? Optional.of(own) : Optional.empty(), Optional.of(end), history(running));

    if (because == null) {
      assertThat(rival).isEmpty();
    } else {
      assertThat(rival).get().asString().contains(because);
    }
  }
}

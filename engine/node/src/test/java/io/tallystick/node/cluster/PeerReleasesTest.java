package io.tallystick.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerReleasesTest {
  private final Set<Integer> members = new HashSet<>(Set.of(1, 2, 3));
  private final PeerReleases releases =
      new PeerReleases(PeerReleasesTest::address, members::contains);

  private static Address address(int node) {
    return new Address("akka", "tallystick", "host", node);
  }

  /** {@code new2} and {@code old2} are announcements of node 2, and {@code wait} lasts 4 s. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          all are upgraded                      | new2 new3                 | [2, 3] | true
          one has not been heard                | new2                      | [2]    | true
          one is not upgraded                   | new2 old3                 | []     | false
          it stays so while it is down          | old3 wait new2            | []     | false
          it returns upgraded                   | old3 wait new2 new3       | [2, 3] | true
          it is removed                         | old3 remove3 new2         | [2]    | true
          a silent one may return downgraded    | new2 new3 wait new2       | [2]    | true
          and does                              | new2 new3 wait new2 old3  | []     | false
          one report is lost                    | new2 new3 old3            | [2, 3] | true
          """)
  void newMessagesBeginOnceAllNodesCanReadThem(
      String name, String events, String current, boolean noneIsEarlier) {
    long nowNanos = Long.MAX_VALUE - 1;
    for (String event : events.split(" ", -1)) {
      int node = event.charAt(event.length() - 1) - '0';
      if (event.equals("wait")) {
        nowNanos += TimeUnit.SECONDS.toNanos(4);
        releases.refresh(nowNanos);
      } else if (event.startsWith("remove")) {
        members.remove(node);
      } else {
        if (event.startsWith("new")) {
          releases.reported(node, PeerReleases.MESSAGES, nowNanos);
        }
        releases.announced(node, nowNanos);
      }
    }
    assertThat(Stream.of(2, 3).filter(node -> releases.isCurrent(address(node))).toList())
        .hasToString(current);
    assertThat(releases.noneIsEarlier()).isEqualTo(noneIsEarlier);
  }
}

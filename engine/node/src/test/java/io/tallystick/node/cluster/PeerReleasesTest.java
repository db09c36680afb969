package io.tallystick.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.TallystickException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerReleasesTest {
  private final PeerReleases releases = new PeerReleases();

  /**
   * {@code new2} and {@code old2} announce node 2 with and without a report, and {@code last2} as
   * 0.8; {@code wait} lasts 4 s.
   */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          all have reported       | new2 new3                           | [2, 3] | known
          one is silent           | wait wait wait new2                 | [2]    | unknown
          its first reports lost  | new2 old3 old3 old3                 | [2]    | unknown
          the next one arrives    | new2 old3 old3 old3 new3            | [2, 3] | known
          losses do not add up    | new2 old3 old3 old3 new3 old3 old3  | [2, 3] | known
          one runs 0.6            | new2 old3 old3 old3 old3            | [2]    | peer_too_old
          and the other is silent | old3 old3 old3 old3                 | []     | peer_too_old
          it returns upgraded     | old3 old3 old3 old3 new2 new3       | [2, 3] | known
          a stranger runs 0.6     | new2 new3 old4 old4 old4 old4       | [2, 3] | known
          one runs 0.8            | new2 last3                          | [2]    | known
          a report expires        | new2 new3 wait new2                 | [2]    | unknown
          """)
  void onlyAnnouncementsWithoutReportsProveAnOldRelease(
      String name, String events, String current, String verdict) {
    long nowNanos = Long.MAX_VALUE - 1;
    for (String event : events.split(" ", -1)) {
      int node = event.charAt(event.length() - 1) - '0';
      if (event.equals("wait")) {
        nowNanos += TimeUnit.SECONDS.toNanos(4);
        releases.refresh(nowNanos);
      } else {
        if (!event.startsWith("old")) {
          releases.reported(node, event.startsWith("new") ? PeerReleases.MESSAGES : 1, nowNanos);
        }
        releases.announced(node);
      }
    }
    assertThat(Stream.of(2, 3).filter(releases::isCurrent).toList()).hasToString(current);
    assertThat(verdict()).isEqualTo(verdict);
  }

  private String verdict() {
    try {
      return releases.check(List.of(2, 3)) ? "known" : "unknown";
    } catch (TallystickException old) {
      assertThat(old).hasMessageContainingAll("[3]", "to 0.8 first", "stop all nodes");
      return old.code();
    }
  }
}

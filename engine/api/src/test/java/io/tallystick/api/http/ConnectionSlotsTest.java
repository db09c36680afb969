package io.tallystick.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConnectionSlotsTest {
  private static final long NOW_NANOS = 0;

  private final List<String> evictions = new ArrayList<>();

  /** With a reserve of two, and a share of one. */
  private final ConnectionSlots slots = new ConnectionSlots(8);

  /** A connection is its participant or "?", and the seconds it has been quiet or "*" if busy. */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          a9 a8 a7 a6 a5 a4 a3,    ''
          a9 a8 a7 a6 a5 a4 ?1 ?2, ?2 ?1
          b9 a2 a5 a3 a* a* a* ?1, ?1 a5
          b9 a2 a5 a* a* a* ?0 ?*, a5 a2
          b9 a0 a* a* a* a* a* a*, b9 a0
          b* b0 ?* a* a0 a* a* a*, a* a0
          """)
  void whichConnectionsLeaveForNewOnes(String connections, String expected) {
    fill(connections);
    open("m*");
    if (!expected.isEmpty()) {
      open("n*");
    }
    assertThat(String.join(" ", evictions).replace(":WHEN_DONE", "")).isEqualTo(expected);
  }

  @Test
  void arrivalsThatNeverAuthenticateEndNoWorkingConnection() {
    List<ConnectionSlot> working = fill("a* a* a* a* a* a* a* a9");
    fill("?* ?* ?* ?* ?*");
    assertThat(working).noneMatch(ConnectionSlot::isLeaving);

    open("b*");
    assertThat(working).filteredOn(ConnectionSlot::isLeaving).containsExactly(working.get(7));
    slots.release(working.get(7));
    // b has the freed slot, so its share of the reserve is unused.
    assertThat(open("b*").isLeaving()).isFalse();
  }

  @Test
  void aParticipantGetsOnlyItsShareOfTheReserve() {
    List<ConnectionSlot> regular = fill("a* a* a* a* a* a* a* a*");
    open("a*").authenticated('a', () -> NOW_NANOS);
    ConnectionSlot second = open("?*");
    assertRefused(second, 'a');
    assertThat(second.isLeaving()).isTrue();
    slots.release(second);

    open("b*");
    assertThat(slots.admit(how -> {})).as("both are authenticated").isEmpty();
    slots.release(regular.get(0));
    open("a*");
    assertThat(slots.taken()).isEqualTo(10);
  }

  @Test
  void aFullReserveRefusesItsOldestUnauthenticatedConnection() {
    fill("a* a* a* a* a* a* a* a* a*");
    ConnectionSlot oldest = open("?*");
    open("b*");
    assertThat(evictions).filteredOn(one -> one.endsWith("REFUSED")).containsExactly("?*:REFUSED");
    assertRefused(oldest, 'c');
    slots.release(oldest);
    assertThat(slots.taken()).isEqualTo(10);
  }

  private static void assertRefused(ConnectionSlot slot, int participant) {
    assertThatThrownBy(() -> slot.authenticated(participant, () -> NOW_NANOS))
        .isInstanceOfSatisfying(
            TallystickException.class,
            refusal -> assertThat(refusal.code()).isEqualTo("connections_in_use"));
  }

  private List<ConnectionSlot> fill(String connections) {
    return List.of(connections.split(" ", -1)).stream().map(this::open).toList();
  }

  private ConnectionSlot open(String name) {
    ConnectionSlot slot = slots.admit(how -> evictions.add(name + ":" + how)).orElseThrow();
    if (name.charAt(0) != '?') {
      slot.authenticated(name.charAt(0), () -> NOW_NANOS);
    }
    if (name.charAt(1) != '*') {
      slot.quiet(NOW_NANOS - TimeUnit.SECONDS.toNanos(name.charAt(1) - '0'));
    }
    return slot;
  }
}

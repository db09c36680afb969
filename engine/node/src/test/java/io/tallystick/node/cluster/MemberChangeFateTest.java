package io.tallystick.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import org.junit.jupiter.api.Test;

/** Errors for membership changes that were sent to the leader. */
class MemberChangeFateTest {
  private static TallystickException fate(ErrorKind kind, String code) {
    TallystickException known = TallystickException.retry(kind, code, "node 2 said so", 1_000);
    return (TallystickException) NodeMembers.fate(known, known);
  }

  @Test
  void aSilentLeaderMayHaveSettledIt() {
    TallystickException told = fate(ErrorKind.UNAVAILABLE, "node_silent");
    assertThat(told.kind()).isEqualTo(ErrorKind.OUTCOME_UNKNOWN);
    assertThat(told.code()).isEqualTo("outcome_unknown");
    assertThat(told).hasMessageContaining("node 2 said so").hasMessageContaining("list of members");
  }

  @Test
  void whatALeaderRefusedIsToldAsItMeantIt() {
    assertThat(fate(ErrorKind.UNPROCESSABLE, "last_member").code()).isEqualTo("last_member");
  }
}

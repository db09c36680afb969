package io.tallystick.account.guard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.policy.Approval;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Events in journals must stay readable for ever. */
class GuardEventBytesTest {
  private static final Id WHAT = new Id(0x11, 0x22);

  private static Approval waits(Approval.Kind kind, byte[] subject) {
    return new Approval(
        WHAT, kind, 1, 2, 3, new Id(0x44, 0x55), 6, subject, new byte[0], List.of());
  }

  private static String hex(GuardEvent event) {
    return HexFormat.of().formatHex(GuardEventBytes.write(event));
  }

  private static GuardEvent read(String hex) {
    return GuardEventBytes.read(HexFormat.of().parseHex(hex));
  }

  private static String opened(String event, String kind, String subject) {
    return "01"
        + event
        + "22000000000000001100000000000000"
        + kind
        + "0100000000000000"
        + "0200000000000000"
        + "03000000"
        + "55000000000000004400000000000000"
        + "06000000"
        + subject;
  }

  @Test
  void whatHasNotesIsOfAKindThatEarlierReleasesRefuse() {
    byte[] transfer = new byte[128];
    byte[] notes = {9, 8, 7};
    Approval noted =
        new Approval(
            WHAT,
            Approval.Kind.TRANSFER,
            1,
            2,
            3,
            new Id(0x44, 0x55),
            6,
            transfer,
            notes,
            List.of());
    String bytes = opened("06", "01", "03000000" + "090807" + "00".repeat(128));
    assertThat(hex(new GuardEvent.Opened(noted))).isEqualTo(bytes);
    assertThat(hex(read(bytes))).isEqualTo(bytes);
  }

  @Test
  void bytesOfWhatBeginsToWaitAreTheseForEver() {
    byte[] transfer = new byte[128];
    transfer[0] = 7;
    byte[] chain = new byte[256];
    chain[128] = 8;
    String ofTransfer = opened("02", "01", "07" + "00".repeat(127));
    String ofPolicy = opened("02", "02", "0102");
    String ofChain = opened("05", "03", "00".repeat(128) + "08" + "00".repeat(127));
    assertThat(hex(new GuardEvent.Opened(waits(Approval.Kind.TRANSFER, transfer))))
        .isEqualTo(ofTransfer);
    assertThat(hex(new GuardEvent.Opened(waits(Approval.Kind.POLICY, new byte[] {1, 2}))))
        .isEqualTo(ofPolicy);
    assertThat(hex(new GuardEvent.Opened(waits(Approval.Kind.CHAIN, chain)))).isEqualTo(ofChain);
    for (String each : List.of(ofTransfer, ofPolicy, ofChain)) {
      assertThat(hex(read(each))).isEqualTo(each);
    }
  }

  @Test
  void bytesOfApprovalsAndEndsAreTheseForEver() {
    Approval.Signed signed =
        new Approval.Signed(new Id(0x44, 0x55), 9, new byte[] {1, 2}, new byte[] {3});
    String approved =
        "0103"
            + "22000000000000001100000000000000"
            + "55000000000000004400000000000000"
            + "0900000000000000"
            + "02000102"
            + "010003";
    String ended = "0104" + "22000000000000001100000000000000" + "01" + "2e000000";
    assertThat(hex(new GuardEvent.Approved(WHAT, signed))).isEqualTo(approved);
    assertThat(hex(read(approved))).isEqualTo(approved);
    String declined =
        "0107" + "22000000000000001100000000000000".repeat(3) + "0500000000000000" + "03";
    assertThat(hex(new GuardEvent.Declined(WHAT, WHAT, WHAT, 5, new byte[] {3}, "")))
        .isEqualTo(declined);
    assertThat(hex(read(declined))).isEqualTo(declined);
    assertThat(hex(new GuardEvent.Ended(WHAT, GuardEvent.End.EXPIRED, 46))).isEqualTo(ended);
    assertThat(GuardEvent.End.values())
        .containsExactly(
            GuardEvent.End.SETTLED,
            GuardEvent.End.EXPIRED,
            GuardEvent.End.REFUSED,
            GuardEvent.End.NOT_NEEDED);
    assertThat(read(ended)).isEqualTo(new GuardEvent.Ended(WHAT, GuardEvent.End.EXPIRED, 46));
  }

  @Test
  void aChainIsNeverTakenForAnythingElse() {
    assertThatThrownBy(() -> read(opened("05", "02", "0102")))
        .isInstanceOf(TallystickException.class);
  }
}

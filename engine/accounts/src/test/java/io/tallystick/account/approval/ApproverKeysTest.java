package io.tallystick.account.approval;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.ledger.member.ParticipantView;
import io.tallystick.participant.MemberDirectory;
import io.tallystick.participant.SampleMembers;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.Roles;
import io.tallystick.protocol.policy.Approval;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A signature is valid as long as its key may approve. */
class ApproverKeysTest {
  private static final long SIGNED = SampleMembers.ADDED + 10;
  private static final long NOW = SIGNED + 10;
  private static final int KEY = 3;
  private static final SigningKey ALICE = SigningKey.generate();

  @ParameterizedTest(name = "{0} => {1}")
  @CsvSource({
    "valid,              1",
    "revoked,            0",
    "revoked later,      1",
    "ended,              0",
    "suspended,          0",
    "role taken,         0",
    "off the list,       0",
    "unknown,            0",
    "maker,              0",
    "maker by number,    0",
  })
  void whatBecameOfItsKeyDecidesWhetherASignatureCounts(String what, int counted) {
    int roles = what.equals("role taken") ? Roles.READ : Roles.APPROVE;
    ParticipantView bank =
        new ParticipantView(
            1,
            "bank-a",
            "Bank A",
            roles,
            what.equals("suspended"),
            0,
            1,
            SampleMembers.ADDED,
            0,
            1);
    long until =
        switch (what) {
          case "revoked", "ended" -> NOW;
          case "revoked later" -> NOW + 1;
          default -> 0;
        };
    boolean revoked = what.startsWith("revoked");
    MemberDirectory members =
        what.equals("unknown")
            ? new MemberDirectory()
            : SampleMembers.directory(
                bank, SampleMembers.key(KEY, ALICE, Roles.APPROVE, 0, until, revoked));
    List<Id> approvers = what.equals("off the list") ? List.of(new Id(0, 9)) : List.of(ALICE.id());
    Id maker = what.equals("maker") ? ALICE.id() : Id.ZERO;
    int makerKey = what.equals("maker by number") ? KEY : 0;
    Approval.Signed signed = new Approval.Signed(ALICE.id(), SIGNED, new byte[0], new byte[0]);
    Approval waiting =
        new Approval(
            new Id(0, 1),
            Approval.Kind.TRANSFER,
            SIGNED,
            NOW + 100,
            1,
            maker,
            makerKey,
            new byte[128],
            new byte[0],
            List.of(signed));
    assertThat(new ApproverKeys(approvers, members, NOW).counted(waiting)).isEqualTo(counted);
  }
}

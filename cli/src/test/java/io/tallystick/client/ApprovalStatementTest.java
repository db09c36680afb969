package io.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.account.approval.ApprovalRules;
import io.tallystick.base.LittleEndian;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.policy.Approval;
import io.tallystick.protocol.policy.ChainSubject;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.protocol.policy.PolicyBytes;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ApprovalStatementTest {
  private static final Id ACCOUNT = new Id(7, 8);
  private static final Policy POLICY =
      new Policy(
          true, 80, List.of(), List.of(new Id(0, 5)), List.of(), 0, 0, 60, 0, false, Map.of());

  private static ApprovalStatement of(Id what, Policy policy) {
    byte[] bytes = PolicyBytes.write(policy);
    byte[] subject = new byte[Long.BYTES + bytes.length];
    LittleEndian.putLong(subject, 0, 3);
    System.arraycopy(bytes, 0, subject, Long.BYTES, bytes.length);
    Approval waiting =
        new Approval(
            what, Approval.Kind.POLICY, 1, 2, 1, Id.ZERO, 0, subject, new byte[0], List.of());
    return new ApprovalStatement(ApprovalRules.statement(ACCOUNT, waiting));
  }

  @Test
  void thePolicyIsReadFromTheBytesThatAreSigned() {
    ApprovalStatement statement = of(ChainSubject.id(PolicyBytes.digest(POLICY)), POLICY);
    assertThat(statement.isOfPolicy()).isTrue();
    assertThat(statement.account()).isEqualTo(ACCOUNT);
    assertThat(statement.policyVersion()).isEqualTo(3);
    assertThat(statement.policy()).isEqualTo(POLICY);
  }

  @Test
  void aServerCannotPassOffAnotherPolicyUnderTheIdThatWasAskedFor() {
    Id asked = ChainSubject.id(PolicyBytes.digest(POLICY));
    assertThat(of(asked, POLICY).isOf(asked)).isTrue();
    assertThat(of(asked, Policy.OPEN).isOf(asked)).isFalse();
  }
}

package io.tallystick.program.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.tallystick.program.ledger.ApprovalPolicy;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A policy of control that lets one person act alone raises an alarm, unless that is its point. */
class PolicyWatchTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # approvers | approvals | above  | to change | steps fail | alarm
          false       | 0         | 0      | 0         | false      |
          true        | 1         | 0      | 1         | false      |
          true        | 1         | 0      | 0         | false      | control_policy_unprotected
          true        | 2         | 1      | 1         | true       | control_policy_unsafe
          true        | 2         | 100000 | 0         | true       | control_policy_unsafe
          true        | 0         | 0      | 1         | true       | control_policy_unsafe
          """)
  void aFlawIsReportedOnceWithItsRemedy(
      boolean approvers, int approvals, long above, int change, boolean fails, String alarm) {
    ApprovalPolicy policy =
        new ApprovalPolicy(approvers, approvals, above, change, Map.of(), List.of());
    Ledger ledger =
        new ForwardingLedger(InMemoryLedger.unsigned(any -> true)) {
          @Override
          public ApprovalPolicy approvalPolicy() {
            return policy;
          }
        };
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    ProgramContext context =
        new ProgramContext(out, out, any -> ledger, InstantSource.system(), Map.of());
    PolicyWatch watch = new PolicyWatch(ledger, new ServerLog(context, "cards", /* json= */ true));

    watch.check();
    watch.check();

    assertThat(text.toString().lines())
        .hasSize(alarm == null ? 0 : 1)
        .allSatisfy(line -> assertThat(line).contains(alarm, "policy set control --approvers"));
    assertThat(catchThrowable(policy::requireEffective) != null).isEqualTo(fails);
  }
}

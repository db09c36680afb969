package io.tallystick.program.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.client.UserData;
import io.tallystick.program.ledger.ApprovalPolicy;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.WaitingRow;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaskTest {
  private static final PageClock CLOCK = new PageClock(Instant.EPOCH, ZoneOffset.UTC);

  private static WaitingRow waiting(int code, long amount, String note) {
    return new WaitingRow(code, new Movement("outside", "A", amount, "EUR"), UserData.NONE, note);
  }

  @Test
  void usersTextStaysOneWordOfACommand() {
    Task task =
        new Task(Tone.WARN, "", "").command("", List.of("fx", "--folder", "Anna's desk; $x", ""));
    assertThat(task.toJson(List.of("--url", "http://127.0.0.1:8081")).findValuesAsText("line"))
        .containsExactly(
            "./tallystick fx --folder 'Anna'\\''s desk; $x' '' --url http://127.0.0.1:8081");
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "100000, 1"})
  void anUnsafePolicyNeedsAttention(long approvalsAbove, int tasks) {
    ApprovalPolicy policy = new ApprovalPolicy(true, 1, approvalsAbove, 1, Map.of(), List.of());
    PageContent page = new PageContent("Now", CLOCK).allTasks(List.of(), policy);
    assertThat(page.toJson(Address.parse("now"), List.of()).path("tasks")).hasSize(tasks);
  }

  @Test
  void anApproversOldKeyNeedsAttentionAndStopsNoStep() {
    ApprovalPolicy policy =
        new ApprovalPolicy(true, 1, 0, 1, Map.of("a1", "Anna"), List.of("a1", "b2"));
    PageContent page = new PageContent("Now", CLOCK).allTasks(List.of(), policy);
    assertThat(page.toJson(Address.parse("now"), List.of()).path("tasks").toString())
        .contains("lists an old key", "Anna, b2", "policy set control --approvers");
    policy.requireEffective();
  }

  @Test
  void aWaitingPayInCoversOnlyOneDueOfItsAccount() {
    PayInTasks payIns =
        new PayInTasks(
            List.of(
                waiting(Codes.FX_PAY_IN, 700, "pay-in w-2 by anna"),
                waiting(Codes.FX_COVER, 50, "")),
            Codes.FX_PAY_IN);
    assertThat(payIns.takeWaiting("B", 500)).isZero();
    assertThat(payIns.takeWaiting("A", 500)).isEqualTo(500);
    assertThat(payIns.takeWaiting("A", 500)).isEqualTo(200);
    assertThat(payIns.reference("A", "w", "w"::equals)).isEqualTo("w-3");
  }
}

package io.tallystick.program.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.program.ledger.WaitingRow;
import java.util.List;
import org.junit.jupiter.api.Test;

class TaskTest {
  @Test
  void usersTextStaysOneWordOfACommand() {
    Task task =
        new Task(Tone.WARN, "", "").command("", List.of("fx", "--folder", "Anna's desk; $x", ""));
    assertThat(task.toJson(List.of("--url", "http://127.0.0.1:8081")).findValuesAsText("line"))
        .containsExactly(
            "./tallystick fx --folder 'Anna'\\''s desk; $x' '' --url http://127.0.0.1:8081");
  }

  @Test
  void aWaitingPayInCoversOnlyOneDueOfItsAccount() {
    PayInTasks payIns =
        new PayInTasks(
            List.of(
                new WaitingRow(1, "A", 700, "pay-in w-2 by anna"), new WaitingRow(2, "A", 50, "")),
            1);
    assertThat(payIns.takeWaiting("B", 500)).isZero();
    assertThat(payIns.takeWaiting("A", 500)).isEqualTo(500);
    assertThat(payIns.takeWaiting("A", 500)).isEqualTo(200);
    assertThat(payIns.reference("A", "w", "w"::equals)).isEqualTo("w-3");
  }
}

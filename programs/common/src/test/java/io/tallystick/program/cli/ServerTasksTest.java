package io.tallystick.program.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A server continues after failures, and exits with a code if one of its tasks cannot continue. */
class ServerTasksTest {
  @Test
  void anErrorInAnyTaskEndsTheProgramWithACode() throws InterruptedException {
    List<String> reported = new ArrayList<>();
    AtomicInteger rounds = new AtomicInteger();
    try (ServerTasks tasks = new ServerTasks(2, reported::add)) {
      tasks.every(Duration.ofDays(1), () -> {});
      tasks.every(
          Duration.ofMillis(1),
          new Attempts(
              () -> {
                if (rounds.incrementAndGet() < 3) {
                  throw new IOException("disk full");
                }
                throw new StackOverflowError("too deep");
              },
              failure -> {}));
      assertThat(tasks.await()).isEqualTo(12);
    }
    assertThat(rounds).hasValue(3);
    assertThat(reported)
        .singleElement()
        .asString()
        .startsWith("stopped by a defect: java.lang.StackOverflowError: too deep at ");
  }
}

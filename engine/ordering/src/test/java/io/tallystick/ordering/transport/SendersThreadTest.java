package io.tallystick.ordering.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SendersThreadTest {
  private final Executor executor =
      new SendersThread(ConfigFactory.empty(), null)
          .createExecutorServiceFactory("test", Executors.defaultThreadFactory())
          .createExecutorService();
  private final CompletableFuture<Thread> last = new CompletableFuture<>();

  private void takeTurns(int left) {
    if (left == 0) {
      last.complete(Thread.currentThread());
    } else {
      executor.execute(() -> takeTurns(left - 1));
    }
  }

  @ParameterizedTest
  @CsvSource({"1, true", "32, true", "33, false", "100000, false"})
  void anActorThatStaysBusyLeavesItsSendersThread(int turns, boolean onSendersThread) {
    takeTurns(turns);
    assertThat(last).succeedsWithin(Duration.ofSeconds(20));
    assertThat(last.join().equals(Thread.currentThread())).isEqualTo(onSendersThread);
  }
}

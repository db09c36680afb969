package io.tallystick.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class ArrivingBodyTest {
  private static final int BYTES_MAX = 1_000_000;

  private final BodyBudget budget = new BodyBudget(BYTES_MAX);
  private final Queue<Runnable> elsewhere = new ArrayDeque<>();

  private ArrivingBody body(int announced) {
    return new ArrivingBody(
        announced, new EmbeddedChannel().eventLoop(), budget, 1_000, elsewhere::add, () -> {});
  }

  private static void come(ArrivingBody body, int bytes) {
    body.take(Unpooled.wrappedBuffer(new byte[bytes]));
  }

  @Test
  void whatHoldsABodyCountsAndNotOnlyWhatOfItHasCome() {
    ArrivingBody body = body(800_000);
    body.collect(BYTES_MAX);
    come(body, 50_000);
    assertThat(budget.held()).isEqualTo(100_000);
    come(body, 150_000);
    assertThat(budget.held()).as("room for all of it").isEqualTo(800_000);
    ArrivingBody other = body(400_000);
    CompletableFuture<byte[]> refused = other.collect(BYTES_MAX).toCompletableFuture();
    come(other, 150_000);
    other.end();
    assertThat(refused).isCompletedExceptionally();
    body.cut();
    assertThat(budget.held()).isZero();
  }

  @Test
  void aBodyInChunksHoldsItsOwnLengthOnceItIsWhole() {
    ArrivingBody body = body(-1);
    CompletableFuture<byte[]> whole = body.collect(BYTES_MAX).toCompletableFuture();
    come(body, 300);
    assertThat(budget.held()).isGreaterThan(300);
    body.end();
    assertThat(whole.join()).hasSize(300);
    assertThat(budget.held()).isEqualTo(300);
  }

  @Test
  void aWholeBodyIsHandedOverThoughItsConnectionEndsMeanwhile() {
    ArrivingBody body = body(20_000);
    CompletableFuture<byte[]> whole = body.collect(BYTES_MAX).toCompletableFuture();
    come(body, 20_000);
    body.end();
    body.cut();
    elsewhere.remove().run();
    assertThat(whole.join()).hasSize(20_000);
    assertThat(budget.held()).as("until the request gives it back").isEqualTo(20_000);
  }
}

package io.tallystick.node.launch;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.node.NodeExit;
import io.tallystick.node.RunningNode;
import io.tallystick.storage.lifecycle.NodeFutures;
import java.net.URI;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A replica that has to restart within its process, and is stopped in the meantime. */
@Tag("ci")
class ReplicaNodeTest {
  private static final int PATIENCE_S = 30;

  /** Ends with a given result, or when it is closed. */
  private static final class Running implements RunningNode {
    private final CompletableFuture<Integer> stopped = new CompletableFuture<>();

    @Override
    public URI url() {
      return URI.create("http://127.0.0.1:1");
    }

    @Override
    public int awaitStop() {
      return stopped.join();
    }

    @Override
    public void close() {
      stopped.complete(NodeExit.STOPPED);
    }
  }

  private final Running first = new Running();
  private final CountDownLatch starting = new CountDownLatch(1);
  private final AtomicBoolean interruptedAfter = new AtomicBoolean();

  private FutureTask<Integer> run(ReplicaNode node) {
    FutureTask<Integer> code =
        new FutureTask<>(
            () -> {
              int exit = node.awaitStop();
              interruptedAfter.set(Thread.currentThread().isInterrupted());
              return exit;
            });
    new Thread(code, "replica").start();
    return code;
  }

  @Test
  void stoppingEndsAStartThatWouldWaitForEver() throws Exception {
    ReplicaNode node =
        new ReplicaNode(
            first,
            behind -> {
              starting.countDown();
              NodeFutures.await(new CompletableFuture<Void>(), Integer.MAX_VALUE, "a leader");
              throw new AssertionError("never");
            },
            () -> {});
    FutureTask<Integer> code = run(node);
    first.stopped.complete(NodeEnd.CATCH_UP);
    assertThat(starting.await(PATIENCE_S, TimeUnit.SECONDS)).isTrue();
    CompletableFuture.runAsync(node::close).get(PATIENCE_S, TimeUnit.SECONDS);
    assertThat(code.get(PATIENCE_S, TimeUnit.SECONDS)).isEqualTo(NodeExit.STOPPED);
    assertThat(interruptedAfter).isFalse();
  }

  @Test
  void itGoesOnWithTheNodeThatWasStartedAgainUntilThatIsStopped() throws Exception {
    Running second = new Running();
    ReplicaNode node =
        new ReplicaNode(
            first,
            behind -> {
              assertThat(behind).isFalse();
              starting.countDown();
              return second;
            },
            () -> {});
    FutureTask<Integer> code = run(node);
    first.stopped.complete(NodeExit.DOWNED);
    assertThat(starting.await(PATIENCE_S, TimeUnit.SECONDS)).isTrue();
    node.close();
    assertThat(code.get(PATIENCE_S, TimeUnit.SECONDS)).isEqualTo(NodeExit.STOPPED);
    assertThat(second.stopped).isCompletedWithValue(NodeExit.STOPPED);
  }

  @Test
  void aStartThatFailsByItselfSaysHowTheProcessEnds() throws Exception {
    ReplicaNode node =
        new ReplicaNode(
            first,
            behind -> {
              throw TallystickException.of(ErrorKind.DAMAGED, "segments_damaged", "as it happens");
            },
            () -> {});
    first.stopped.complete(NodeEnd.CATCH_UP);
    assertThat(run(node).get(PATIENCE_S, TimeUnit.SECONDS)).isEqualTo(NodeExit.DAMAGED);
  }

  /** A supervisor restarts a node after 16, but not after 11 or 13. */
  @ParameterizedTest
  @CsvSource({
    "UNAVAILABLE, not_ready,           16",
    "DAMAGED,     segments_damaged,    11",
    "CONFLICT,    history_newer_epoch, 13"
  })
  void aDownedNodeThatCannotRejoinSaysWhetherToStartItAgain(ErrorKind kind, String code, int exit)
      throws Exception {
    ReplicaNode node =
        new ReplicaNode(
            first,
            behind -> {
              throw TallystickException.of(kind, code, "the start is refused");
            },
            () -> {});
    first.stopped.complete(NodeExit.DOWNED);
    assertThat(run(node).get(PATIENCE_S, TimeUnit.SECONDS)).isEqualTo(exit);
  }
}

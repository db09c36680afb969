package io.tallystick.e2e.proofs;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.FreePorts;
import io.tallystick.system.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node keeps signing whatever its witness does, and obtains the witness's signature later. */
@Tag("cluster")
final class WitnessedLogTest extends PublicLogCase {
  @TempDir Path folder;
  private TestWitness witness;
  private TestNode node;

  @BeforeEach
  void start() throws Exception {
    witness = new TestWitness(FreePorts.next());
    Path policy = Files.writeString(folder.resolve("witnesses.txt"), witness.policy());
    node =
        TestNode.in(folder.resolve("data")).set(Map.of("log.witnesses", policy.toString())).embed();
    witness.trust(keys(node));
    begin(node);
    transfer(node);
    await(() -> isSignedBy(node, witness.verifier()));
  }

  @AfterEach
  void stop() {
    node.close();
    witness.close();
  }

  @Test
  void awayAndBack() throws Exception {
    witness.goAway();
    transfer(node);
    awaitSigned(node, 2);
    assertThat(isSignedBy(node, witness.verifier())).isFalse();

    witness.comeBack();
    await(() -> isSignedBy(node, witness.verifier()));
    awaitSigned(node, 2);
  }

  @Test
  void lateSignatureIsAddedAndDelaysNoCheckpoint() throws Exception {
    CountDownLatch held = new CountDownLatch(1);
    var answers = Executors.newCachedThreadPool();
    witness.answerIn(
        work ->
            answers.execute(
                () -> {
                  try {
                    held.await();
                  } catch (InterruptedException stopped) {
                    Thread.currentThread().interrupt();
                  }
                  work.run();
                }));
    transfer(node);
    awaitSigned(node, 2);
    transfer(node);
    awaitSigned(node, 3);
    assertThat(isSignedBy(node, witness.verifier())).isFalse();

    held.countDown();
    await(() -> isSignedBy(node, witness.verifier()));
    awaitSigned(node, 3);
    answers.shutdown();
  }
}

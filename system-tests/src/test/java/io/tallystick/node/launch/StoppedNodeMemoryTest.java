package io.tallystick.node.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tallystick.pipeline.Pipelines;
import io.tallystick.system.TestCluster;
import io.tallystick.system.TestNode;
import java.lang.management.ManagementFactory;
import java.lang.ref.Reference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica restarts within its process, whose heap may have room for only one ledger. */
@Tag("cluster")
class StoppedNodeMemoryTest {
  /** The row of the rings, which hold the ledger, in the output of GC.class_histogram. */
  private static final Pattern ROW =
      Pattern.compile("(?m): +(\\d+) +\\d+ +" + Pattern.quote(Pipelines.class.getName()) + "$");

  @TempDir Path folder;

  /** Collects garbage, and counts the ledgers that are left in this JVM. */
  private static int ledgersInHeap() throws JMException {
    Object histogram =
        ManagementFactory.getPlatformMBeanServer()
            .invoke(
                new ObjectName("com.sun.management:type=DiagnosticCommand"),
                "gcClassHistogram",
                new Object[] {new String[0]},
                new String[] {String[].class.getName()});
    Matcher row = ROW.matcher(histogram.toString());
    return row.find() ? Integer.parseInt(row.group(1)) : 0;
  }

  @Test
  void aStoppedReplicaFreesItsLedgerWhileItsStarterLivesOn() throws Exception {
    int ofOtherTests = ledgersInHeap();
    try (TestCluster group = TestCluster.embed(folder, 3)) {
      int follower = group.awaitLeader() % 3 + 1;
      group.stop(follower);
      TestNode replica = group.start(follower);
      replica.create("/v1/ledgers", "{\"code\":\"EUR\"}");
      group.stop(follower);

      await()
          .pollInSameThread()
          .pollInterval(Duration.ofSeconds(1))
          .untilAsserted(() -> assertThat(ledgersInHeap()).isBetween(2, ofOtherTests + 2));
      // During a restart, the stopped node stays referenced until the new one has started.
      Reference.reachabilityFence(replica);
    }
  }
}

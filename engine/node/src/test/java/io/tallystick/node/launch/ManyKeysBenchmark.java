package io.tallystick.node.launch;

import static io.tallystick.node.launch.ReplicaUnderTest.join;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import com.sun.management.OperatingSystemMXBean;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.settlement.Body;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes to a participant's many keys do not delay other participants' payments. */
class ManyKeysBenchmark {
  @TempDir Path folder;

  @Test
  void aBodyOfManyKeysTakesTheTimeOfItsRows() {
    OperatingSystemMXBean process =
        (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    ActorSystem<Void> system =
        NodeSystem.start(NodeOptions.Place.SINGLE, NodeConfiguration.defaults());
    try (ReplicaUnderTest replica = new ReplicaUnderTest(system, folder, order -> order)) {
      long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
      join(replica.pipelines().intake().submit(ManyKeysTest.participant(), deadline));
      Body keys = ManyKeysTest.keys();
      long before = process.getProcessCpuTime();
      assertThat(join(replica.pipelines().intake().submit(keys, deadline)).results())
          .containsOnly(0);
      assertThat(TimeUnit.NANOSECONDS.toMillis(process.getProcessCpuTime() - before))
          .isLessThan(2_000);
    } finally {
      NodeSystem.stop(system);
    }
  }
}

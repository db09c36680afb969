package io.tallystick.e2e.stages;

import io.tallystick.system.TestNode;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stage times on {@code /metrics} of a node's process, checked from outside. */
@Tag("ci")
class StagesOfOneNodeTest {
  /** Far more than a busy machine adds to a mean. */
  private static final long DISK_MS = 250;

  @TempDir Path folder;

  @Test
  void theStagesAddUpShowASlowDiskAndAreHiddenFromMembers() throws Exception {
    SlowDisks disks = SlowDisks.in(folder.resolve("disks"));
    try (TestNode node =
        TestNode.in(folder.resolve("data")).signed().environment(disks.environment()).launch()) {
      TimedMember member = new TimedMember(node.operator(), List.of(node.url()));
      Means usual = member.measure(30);
      usual.assertStagesAddUpToTheServersTime();

      disks.delay(node.process().handle().pid(), DISK_MS);
      Means slow = member.measure(10);
      disks.delay(node.process().handle().pid(), 0);

      slow.assertStagesAddUpToTheServersTime();
      slow.assertStagesAddUpToTheCallersTime();
      slow.assertDelayShowsOnlyIn(Map.of("log_fsync", 0.9 * DISK_MS), usual, 0.1 * DISK_MS);
      member.assertSeesNoStageTimes();
    }
  }
}

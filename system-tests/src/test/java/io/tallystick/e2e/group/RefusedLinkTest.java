package io.tallystick.e2e.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.config.tls.DevCertificates;
import io.tallystick.system.TestCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two real nodes with TLS. Without a majority, the survivor never removes its peer, and keeps
 * connecting to it.
 */
@Tag("network")
final class RefusedLinkTest {

  private static final Pattern STREAM_ACTORS =
      Pattern.compile("(\\d+) +\\d+ +akka.stream.impl.fusing.ActorGraphInterpreter\\s");

  @TempDir Path folder;

  @Test
  void attemptsToReconnectLeaveNoStreamsBehind() throws Exception {
    DevCertificates.withShortKeys().make(folder.resolve("tls"), 1, List.of());
    Path config =
        Files.writeString(
            folder.resolve("node.conf"),
            """
            include classpath("tallystick-tls.conf")
            tallystick-tls.folder = "%s"
            tallystick.http.tls.enabled = false
            akka.remote.artery.advanced.outbound-restart-backoff = 20ms
            """
                .formatted(folder.resolve("tls/node-1")));
    try (TestCluster cluster =
        TestCluster.launch(folder, 2, (number, node) -> node.config(config))) {
      cluster.awaitLeader();
      long pid = cluster.node(1).process().handle().pid();
      int connected = streamActors(pid);

      cluster.kill(2);

      Awaitility.await()
          .pollDelay(Duration.ofMinutes(1))
          .pollInterval(Duration.ofMillis(200))
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(() -> assertThat(streamActors(pid)).isLessThan(connected + 10));
    }
  }

  private static int streamActors(long pid) throws IOException {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    Process histogram =
        new ProcessBuilder(jcmd, Long.toString(pid), "GC.class_histogram")
            .redirectErrorStream(true)
            .start();
    String text = new String(histogram.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    Matcher row = STREAM_ACTORS.matcher(text);
    assertThat(row.find()).as(text).isTrue();
    return Integer.parseInt(row.group(1));
  }
}

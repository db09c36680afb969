package io.tallystick.load.driver;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.system.Launcher;
import io.tallystick.system.Ran;
import io.tallystick.system.Running;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("packages")
@Tag("elections")
class ProductionScenarioTest {
  /** A run fails if nothing settles, so it must outlast a stall of a busy machine. */
  private static final String SHORT =
      " --seconds 4 --warm-up 0 --accounts 20 --connections 4 --json";

  @TempDir Path folder;

  @Test
  void itsNodesTakeSignaturesAndCertificatesOverTls() throws Exception {
    try (Running nodes = start("--scenario production-single --without-cassandra --serve")) {
      String reach = nodes.awaitOutput("Options for gatling: (--url https:.*)\n").group(1);
      assertThat(run(reach + " --scenario json-single").path("signed").asBoolean()).isTrue();
      String withoutKey = reach.replaceFirst(" --key \\S+", "");
      JsonNode certified = run(withoutKey + " --scenario client-combining --by-certificate");
      assertThat(certified.path("signed").asBoolean(true)).isFalse();
      nodes.stop();
    }
    assertThat(folder.toFile().list()).noneMatch(name -> name.startsWith("load-"));
  }

  private Running start(String arguments) {
    return Launcher.in(folder).start((Object[]) ("load-test " + arguments).split(" "));
  }

  private JsonNode run(String arguments) throws Exception {
    try (Running load = start(arguments + SHORT)) {
      Ran ran = load.awaitEnd().ok();
      JsonNode figures = new ObjectMapper().readTree(ran.out());
      assertThat(figures.path("created").asLong()).isPositive();
      return figures;
    }
  }
}

package io.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.Launcher;
import io.tallystick.system.Ran;
import io.tallystick.system.Running;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The heap and collector that a real JVM has when the package's launchers start it. */
@Tag("packages")
final class JavaOptionsTest {
  private static final Path SOURCES = Launcher.ROOT.resolve("dist/src/main/launcher");
  private static final Pattern COLLECTOR =
      Pattern.compile("Use(G1|Serial|Parallel|Z|Epsilon)GC += true");
  private static final Map<String, String> VARIABLES =
      Map.of(
          "OPTS", "TALLYSTICK_JAVA_OPTS",
          "CLUSTER", "TALLYSTICK_CLUSTER_HEAP",
          "TOOL", "JAVA_TOOL_OPTIONS",
          "JDK", "JDK_JAVA_OPTIONS",
          "LAST", "_JAVA_OPTIONS");

  @TempDir Path folder;

  /**
   * With {@code -version}, Java exits before it loads a main class. The memory is fixed, so Java's
   * own sizes are 16 MiB at the start and 256 MiB at most on every machine.
   */
  @BeforeEach
  void install() throws IOException {
    for (String file : List.of("bin/tallystick", "bin/tallystick-gatling", "lib/commands.sh")) {
      Path copy = folder.resolve(file);
      Files.createDirectories(copy.getParent());
      Files.copy(SOURCES.resolve(copy.getFileName()), copy, StandardCopyOption.COPY_ATTRIBUTES);
    }
    Path realHome = Path.of(System.getProperty("java.home"));
    Files.copy(realHome.resolve("release"), folder.resolve("release"));
    String script =
        """
        #!/bin/sh
        for word in "$@"; do
          shift
          [ "$word" != -cp ] || set -- "$@" -XX:-AlwaysPreTouch -XX:+PrintFlagsFinal -version
          set -- "$@" "$word"
        done
        echo "inherited: $JAVA_TOOL_OPTIONS|$JDK_JAVA_OPTIONS|$_JAVA_OPTIONS|"
        exec '%s/bin/java' -XX:MaxRAM=1g "$@"
        """;
    Path java = Files.writeString(folder.resolve("bin/java"), script.formatted(realHome));
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
  }

  @ParameterizedTest(name = "{0} with {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # command         | variables                                          | initial | maximum | collector
          start             | OPTS=                                              | 512  | 2048  | G1
          start             | OPTS=-Xmx6g                                        | 512  | 6144  | G1
          start             | OPTS=-Xmx400m                                      | 16   | 400   | G1
          start             | OPTS=-XX:MaxHeapSize=419430400                     | 16   | 400   | G1
          start             | OPTS=-Xms1g                                        | 1024 | 2048  | G1
          start             | OPTS=-Xms3g                                        | 3072 | 3072  | G1
          start             | OPTS=-Xms3g -Xmx4g                                 | 3072 | 4096  | G1
          start             | OPTS=-Xmn64m                                       | 512  | 2048  | G1
          start             | OPTS=-XX:MaxRAM=16g -XX:MaxRAMPercentage=75        | 256  | 12288 | G1
          start             | OPTS=-XX:MaxRAMPercentage=25                       | 16   | 256   | G1
          start             | OPTS=-XX:InitialRAMPercentage=12.5                 | 128  | 256   | G1
          start             | OPTS=-XX:+UseParallelGC                            | 512  | 2048  | Parallel
          start             | OPTS=-XX:-UseG1GC                                  | 512  | 2048  | Serial
          start             | OPTS=-XX:-UseSerialGC                              | 512  | 2048  | G1
          start             | OPTS=-XX:MaxGCPauseMillis=50                       | 512  | 2048  | G1
          start             | CLUSTER=-Xms256m -Xmx1g                            | 256  | 1024  | G1
          start             | CLUSTER=-Xms256m -Xmx200m                          | 16   | 200   | G1
          start             | CLUSTER=-Xms256m -Xmx1g; OPTS=-Xms2g               | 2048 | 2048  | G1
          start             | CLUSTER=-Xms256m -Xmx1g; OPTS=-XX:MaxRAM=8g        | 128  | 2048  | G1
          start             | TOOL=-Xmx8g -XX:+UseSerialGC                       | 512  | 2048  | G1
          start             | LAST=-Xmx8g                                        | 512  | 8192  | G1
          start             | LAST=-Xmx8g -XX:+UseZGC; OPTS=-Xmx1g -XX:+UseG1GC  | 512  | 1024  | G1
          --version         | OPTS=-Xms1g                                        | 1024 | 1024  | Serial
          --version         | OPTS=-Xmx4g -XX:+UseG1GC                           | 16   | 4096  | G1
          --version         | OPTS=-XX:+UseZGC                                   | 16   | 128   | Z
          --version         | OPTS=-XX:-UseSerialGC                              | 16   | 128   | G1
          --version         | OPTS=-XX:+UseMaximumCompactionOnSystemGC           | 16   | 128   | Serial
          --version         | TOOL=-Xms1g -XX:+UseG1GC; JDK=-XX:+UseParallelGC   | 16   | 128   | Serial
          --version         | LAST=-Xms1g -XX:+UseG1GC                           | 1024 | 1024  | G1
          verify            | OPTS=-XX:+UseG1GC                                  | 16   | 2048  | G1
          cards file import | OPTS=-XX:MaxGCPauseMillis=50                       | 384  | 512   | Serial
          cards file import | OPTS=-Xmx128m                                      | 16   | 128   | Serial
          fx serve          | OPTS=-XX:-UseG1GC                                  | 16   | 512   | Serial
          load-test         | OPTS=-Xmx128m -XX:+UseG1GC                         | 16   | 128   | G1
          gatling           | OPTS=-Xms2g -XX:+UseSerialGC                       | 2048 | 2048  | Serial
          cluster keep-cassandra | OPTS=-Xmx4g; LAST=-XX:+UseG1GC                | 16   | 64    | Serial
          """)
  void anOptionDisplacesTheDefaultsThatItReplacesOrContradicts(
      String command, String variables, long initialMib, long maximumMib, String collector) {
    String flags = run(command, variables).out();

    assertThat(mib(flags, "InitialHeapSize")).isEqualTo(initialMib);
    assertThat(mib(flags, "MaxHeapSize")).isEqualTo(maximumMib);
    assertThat(COLLECTOR.matcher(flags).results().map(found -> found.group(1)))
        .containsExactly(collector);
  }

  @ParameterizedTest(name = "{0} with {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          start         | TOOL=-Xmx8g -Da=b            | -Xmx8g in JAVA_TOOL_OPTIONS
          cluster start | JDK=-XX:MaxRAMPercentage=75  | -XX:MaxRAMPercentage=75 in JDK_JAVA_OPTIONS
          start         | LAST=-Xmx8g; OPTS=-Xmx1g     | -Xmx8g in _JAVA_OPTIONS
          start         | LAST=-Xmx8g                  |
          start         | TOOL=-Da=b                   |
          status        | TOOL=-Xmx8g                  |
          """)
  void aNodeNamesTheOptionsThatItIgnores(String command, String variables, String ignored) {
    String errors = run(command, variables).err();

    if (ignored == null) {
      assertThat(errors).doesNotContain("ignoring");
    } else {
      assertThat(errors).contains("ignoring " + ignored + ":");
    }
  }

  /** The child Cassandra has the environment of its node. */
  @Test
  void childProcessesInheritNoHeapOrCollector() {
    String variables = "TOOL=-Xmn1g -Da=\"b -Xmx1g\"; JDK=-XX:+UseZGC; LAST=-Dc=d -Xmx8g";

    assertThat(run("start", variables).out()).contains("inherited: -Da=\"b -Xmx1g\"||-Dc=d|");
  }

  private Ran run(String command, String variables) {
    String script = command.equals("gatling") ? "bin/tallystick-gatling" : "bin/tallystick";
    List<String> words = new ArrayList<>(List.of("sh", folder.resolve(script).toString()));
    words.addAll(List.of(command.split(" ", -1)));
    ProcessBuilder builder = new ProcessBuilder(words).directory(folder.toFile());
    Map<String, String> environment = builder.environment();
    environment.keySet().removeAll(VARIABLES.values());
    environment.put("JAVA_HOME", folder.toString());
    environment.put("TMPDIR", folder.toString());
    for (String assignment : variables.split("; ", -1)) {
      String[] parts = assignment.split("=", 2);
      environment.put(VARIABLES.get(parts[0]), parts[1]);
    }
    try (Running launcher = Running.start(builder)) {
      return launcher.awaitEnd().ok();
    }
  }

  private static long mib(String flags, String name) {
    Matcher value = Pattern.compile(" " + name + " += (\\d+)").matcher(flags);
    assertThat(value.find()).as(name).isTrue();
    return Long.parseLong(value.group(1)) >> 20;
  }
}

package io.tallystick.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After an {@link Error} the state of the process is unknown, so nothing may carry on. */
@Tag("ci")
class CaughtErrorsTest {
  /** A block ends at the first brace with the indentation of its catch. */
  private static final Pattern CATCH =
      Pattern.compile(
          "(?ms)^( +)} catch \\([^)]*\\b(?:Throwable|(?:Assertion|Linkage|NoClassDefFound|OutOfMemory"
              + "|StackOverflow|UnsatisfiedLink|VirtualMachine)?Error)\\b[^)]*\\) \\{(.*?)^\\1}");

  private static final Pattern ENDS = Pattern.compile("\\bthrow |DaemonThreads\\.escalate\\(");

  /** These report the error to an owner that stops the node or the load run. */
  private static final List<String> STOPPING =
      List.of(
          "CheckpointScheduler",
          "CommitFeeder",
          "Driver",
          "GroupCommitter",
          "IdIndex",
          "JournalFollower",
          "OrderingActor",
          "OrderingNode",
          "Pipelines");

  /** These pass it to the thread that waits for the work, which throws it. */
  private static final List<String> PASSING_ON =
      List.of("CheckpointWriter", "ClientThreads", "CombinedRequest", "LoadingLogView");

  /** These catch only the linkage error of an optional library, or of a mistyped class name. */
  private static final List<String> PROBING = List.of("CpSat", "NativeCrypto", "Simulations");

  @Test
  void aCaughtErrorIsThrownAgainOrStopsTheProcess() throws IOException {
    Set<String> keeping = new TreeSet<>();
    for (Path file : mainSources(new File("..")).toList()) {
      if (CATCH
          .matcher(Files.readString(file))
          .results()
          .anyMatch(block -> !ENDS.matcher(block.group(2)).find())) {
        keeping.add(file.getFileName().toString().replace(".java", ""));
      }
    }
    assertThat(keeping)
        .containsExactlyInAnyOrderElementsOf(
            Stream.of(STOPPING, PASSING_ON, PROBING).flatMap(List::stream).toList());
  }

  /** Skips build output, which changes while the tests of other modules run. */
  private static Stream<Path> mainSources(File folder) {
    return Stream.of(Objects.requireNonNull(folder.listFiles()))
        .filter(file -> !file.getName().matches("target|data|node_modules|\\..*"))
        .flatMap(file -> file.isDirectory() ? mainSources(file) : Stream.of(file.toPath()))
        .filter(file -> file.toString().matches(".*/src/main/java/.*\\.java"));
  }
}

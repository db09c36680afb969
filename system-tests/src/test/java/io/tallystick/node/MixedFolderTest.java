package io.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tallystick.base.TallystickException;
import io.tallystick.config.NodeSettings;
import io.tallystick.persistence.file.FileTree;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Parts of a data folder that do not belong together, for example after a partial restore. The node
 * names them, and neither continues with them nor overwrites settled data.
 */
@Tag("ci")
class MixedFolderTest {
  private static final NodeSettings SETTINGS = NodeFixture.settings(1_024);
  private static final NodeSettings OTHER_NAME =
      NodeFixture.settings(1_024, "group.name = another");

  /** Ledger, accounts, then one transfer each. */
  private static final int BATCHES = 5;

  @TempDir static Path originals;
  private static Path data;

  /** A copy from before the first transfer, in which other transfers were settled since. */
  private static Path sibling;

  @TempDir Path temporary;

  /** A change of a data folder. */
  private interface Change {
    void to(Path folder) throws Exception;
  }

  @BeforeAll
  static void settle() throws Exception {
    data = originals.resolve("data");
    sibling = originals.resolve("sibling");
    try (TestNode node = NodeFixture.start(data, SETTINGS)) {
      NodeFixture.begin(node.url());
    }
    NodeFixture.copyTree(data, sibling);
    settle(data, 3);
    settle(sibling, 300);
  }

  private static void settle(Path folder, int firstId) throws Exception {
    try (TestNode node = NodeFixture.start(folder, SETTINGS)) {
      for (int i = 3; i <= BATCHES; i++) {
        NodeFixture.transfers(node.url(), firstId + i, 1);
      }
    }
  }

  private static Change without(String part) {
    return folder -> FileTree.remove(folder.resolve(part));
  }

  private static Change siblings(String part) {
    return folder -> {
      FileTree.remove(folder.resolve(part));
      NodeFixture.copyTree(sibling.resolve(part), folder.resolve(part));
    };
  }

  static Stream<Arguments> mixtures() {
    return Stream.of(
        Arguments.of(
            "batches older than the checkpoint",
            (Change)
                folder -> {
                  NodeFixture.checkpoint(folder, SETTINGS, 2 + BATCHES);
                  NodeFixture.cutSegments(folder, BATCHES - 1);
                },
            SETTINGS,
            "segments_behind_checkpoint"),
        Arguments.of("no group file", without("group"), SETTINGS, "group_file_missing"),
        Arguments.of(
            "a group of another name", without("columns"), OTHER_NAME, "group_name_differs"),
        Arguments.of(
            "no note of what is durable",
            without("segments/forced-height"),
            SETTINGS,
            "forced_height_missing"));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("mixtures")
  void isRefusedAndLeftAsItIs(String name, Change change, NodeSettings settings, String code)
      throws Exception {
    Path folder = temporary.resolve("data");
    NodeFixture.copyTree(data, folder);
    change.to(folder);
    List<String> before = batches(folder);
    for (String start : List.of("the first start", "the next one")) {
      TallystickException refused =
          catchThrowableOfType(
              TallystickException.class, () -> NodeFixture.start(folder, settings).close());
      assertThat(refused).as(start).isNotNull();
      assertThat(refused.code()).as(start).isEqualTo(code);
    }
    assertThat(batches(folder)).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"segments", "log"})
  @Timeout(60)
  void ofTwoHistoriesNeitherGoesOn(String part) throws Exception {
    Path folder = temporary.resolve("data");
    NodeFixture.copyTree(data, folder);
    siblings(part).to(folder);
    List<String> before = batches(folder);
    int code;
    // Batches are compared in the background, which may end after the start.
    try (TestNode node = NodeFixture.start(folder, SETTINGS)) {
      code = node.awaitStop();
    } catch (TallystickException refused) {
      // If one history has a batch more, the log also ends early, and either check can be first.
      assertThat(refused.code()).isIn("replay_differs", "log_ends_early");
      code = NodeExit.of(refused);
    }
    assertThat(code).isEqualTo(NodeExit.DAMAGED);
    assertThat(batches(folder)).isEqualTo(before);
  }

  /** Every file of sealed batches with a hash of its bytes. */
  private static List<String> batches(Path folder) throws IOException {
    List<String> found = new ArrayList<>();
    try (Stream<Path> all = Files.walk(folder.resolve("segments"))) {
      for (Path each : all.filter(file -> file.toString().endsWith(".seg")).sorted().toList()) {
        found.add(folder.relativize(each) + " " + Arrays.hashCode(Files.readAllBytes(each)));
      }
    }
    return found;
  }
}

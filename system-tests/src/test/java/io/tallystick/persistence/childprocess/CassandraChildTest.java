package io.tallystick.persistence.childprocess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.tallystick.base.TallystickException;
import io.tallystick.system.Launcher;
import io.tallystick.system.Running;
import io.tallystick.system.SharedCassandra;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

@Tag("recovery")
class CassandraChildTest {
  @TempDir(cleanup = CleanupMode.ALWAYS)
  Path folder;

  private final List<Running> parents = new ArrayList<>();

  @BeforeAll
  static void requireJava() {
    SharedCassandra.assumeJava();
  }

  @Test
  void aChildAnswersEndsCleanlyAndKeepsItsPorts() throws Exception {
    CassandraChildSettings settings = settings(folder.resolve("a folder"));
    List<StartProgress.Phase> phases = new ArrayList<>();
    int port;
    long pid;
    try (CassandraChild child =
        CassandraChild.start(settings, (phase, elapsedMs) -> phases.add(phase))) {
      port = child.contactPoint().getPort();
      pid = child.pid();
      assertThat(CqlProbe.answers(port)).isTrue();
      assertThat(phases).endsWith(StartProgress.Phase.READY);
    }
    assertThat(ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false)).isFalse();
    aChildThatIsBegunWaitsForItsFolder(settings, port);
    CassandraChild.removeFolder(settings.folder());
    assertThat(settings.folder()).doesNotExist();
  }

  /** A small heap. */
  static CassandraChildSettings settings(Path folder) {
    return CassandraChildSettings.in(folder).withHeapMb(128, 640);
  }

  private static void aChildThatIsBegunWaitsForItsFolder(
      CassandraChildSettings settings, int formerPort) throws Exception {
    Path held = settings.folder().resolve("run/child.lock");

    try (FileChannel channel =
            FileChannel.open(held, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = channel.lock()) {
      try (CassandraChild child = CassandraChild.begin(settings, StartProgress.SILENT)) {
        assertThat(child.awaitUp(200)).isFalse();
        assertThat(child.trouble()).isEqualTo("is starting");
        assertThatThrownBy(child::contactPoint)
            .isInstanceOfSatisfying(
                TallystickException.class,
                e -> assertThat(e.code()).isEqualTo("cassandra_unreachable"));
        lock.release();
        assertThat(child.awaitUp(180_000)).isTrue();
        assertThat(child.contactPoint().getPort()).isEqualTo(formerPort);
        assertThat(CqlProbe.answers(formerPort)).isTrue();
        assertThat(child.trouble()).isEmpty();
      }
    }
    try (CassandraChild closedAtOnce = CassandraChild.begin(settings, StartProgress.SILENT)) {
      assertThat(closedAtOnce.awaitUp(1)).isFalse();
    }
    assertThat(
            OrphanProcess.find(
                settings.folder().resolve("run/child.properties"), settings.folder()))
        .isEmpty();
  }

  @Test
  void aChildEndsWithItsParentEvenAfterKill9AndTwoRunSideBySide() throws Exception {
    Path one = folder.resolve("one");
    Path two = folder.resolve("two");
    Running firstParent = startParent(one);
    Running secondParent = startParent(two);
    ProcessHandle first = childOf(one);
    ProcessHandle second = childOf(two);
    firstParent.kill();
    await().until(() -> !first.isAlive());
    assertThat(second.isAlive()).isTrue();

    // A suspended child cannot detect that its parent has exited, so the next start must end it.
    new ProcessBuilder("kill", "-STOP", Long.toString(second.pid())).start().waitFor();
    secondParent.kill();
    assertThat(second.isAlive()).isTrue();
    List<StartProgress.Phase> phases = new ArrayList<>();
    try (CassandraChild next =
        CassandraChild.start(settings(two), (phase, elapsedMs) -> phases.add(phase))) {
      assertThat(second.isAlive()).isFalse();
      assertThat(next.isAlive()).isTrue();
      assertThat(phases).startsWith(StartProgress.Phase.ENDING_ORPHAN);

      assertThatThrownBy(() -> CassandraChild.start(settings(two), StartProgress.SILENT))
          .isInstanceOfSatisfying(
              TallystickException.class,
              e -> assertThat(e.code()).isEqualTo("cassandra_folder_in_use"));
      assertThatThrownBy(() -> CassandraChild.removeFolder(two))
          .isInstanceOfSatisfying(
              TallystickException.class,
              e -> assertThat(e.code()).isEqualTo("cassandra_folder_in_use"));
    }
  }

  private Running startParent(Path child) {
    Running parent = Launcher.in(folder).startMain(ChildStarter.class, child, child + ".pid");
    parents.add(parent);
    return parent;
  }

  @AfterEach
  void killParents() {
    parents.forEach(Running::close);
  }

  private static ProcessHandle childOf(Path child) throws IOException {
    Path file = Path.of(child + ".pid");
    await().atMost(Duration.ofMinutes(3)).until(() -> Files.exists(file));
    return ProcessHandle.of(Long.parseLong(Files.readString(file))).orElseThrow();
  }

  @Test
  void aFixedPortInUseIsNamed() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      CassandraChildSettings settings =
          settings(folder.resolve("c")).withPorts(taken.getLocalPort(), 0);
      assertThatThrownBy(() -> CassandraChild.start(settings, StartProgress.SILENT))
          .isInstanceOfSatisfying(
              TallystickException.class,
              e -> assertThat(e.code()).isEqualTo("cassandra_port_in_use"))
          .hasMessageContaining(Integer.toString(taken.getLocalPort()));
    }
  }

  @Test
  void aFailedStartSaysWhereTheLogIsAndItsLastLines() throws IOException {
    Path jars = Files.createDirectories(folder.resolve("jars"));
    Path server =
        CassandraJars.find(java.util.Optional.empty()).stream()
            .filter(jar -> jar.getFileName().toString().startsWith("cassandra-all-"))
            .findFirst()
            .orElseThrow();
    Files.copy(server, jars.resolve(server.getFileName()));
    CassandraChildSettings settings = settings(folder.resolve("c")).withJars(jars);
    assertThatThrownBy(() -> CassandraChild.start(settings, StartProgress.SILENT))
        .isInstanceOfSatisfying(
            TallystickException.class,
            e -> assertThat(e.code()).isEqualTo("cassandra_start_failed"))
        .hasMessageContaining(settings.folder().resolve("log/console.log").toString())
        .hasMessageContaining("NoClassDefFoundError");
  }

  @Test
  void aFolderOfAnotherReleaseAStrangersFolderAndAFolderThatCannotBeMadeAreRefused()
      throws IOException {
    Path other = folder.resolve("other");
    ChildFolder.open(other).close();
    Files.writeString(other.resolve("version"), "3.11");
    assertRefused(other, "cassandra_folder_version");

    Path strangers = Files.createDirectories(folder.resolve("strangers"));
    Files.writeString(strangers.resolve("letter.txt"), "dear");
    assertRefused(strangers, "cassandra_folder_foreign");
    assertThatThrownBy(() -> CassandraChild.removeFolder(strangers))
        .isInstanceOf(TallystickException.class);
    assertThat(strangers.resolve("letter.txt")).exists();

    assertRefused(strangers.resolve("letter.txt/below"), "cassandra_folder_unusable");
  }

  private static void assertRefused(Path path, String code) {
    assertThatThrownBy(() -> CassandraChild.start(settings(path), StartProgress.SILENT))
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo(code));
  }
}

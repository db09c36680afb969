package io.tallystick.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.node.NodeFixture;
import io.tallystick.system.Launcher;
import io.tallystick.system.Ran;
import io.tallystick.system.Running;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The .deb, installed into a scratch root: nothing on this machine changes. */
@Tag("packages")
class DebianPackageTest {
  @TempDir Path root;
  private Path deb;

  private Ran run(Object... command) {
    try (Running program = Launcher.in(root).startProgram(command)) {
      return program.awaitEnd();
    }
  }

  private void dpkg(Object action, Object what) {
    run(
            "dpkg",
            "--root",
            root,
            "--log",
            root.resolve("dpkg.log"),
            "--force-script-chrootless",
            "--force-depends",
            action,
            what)
        .ok();
  }

  private void assertOnlyTheServiceReadsTheSecrets() throws IOException {
    Path settings = root.resolve("etc/tallystick/node.conf");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(settings)))
        .isEqualTo("rw-r-----");
    assertThat(Files.getAttribute(settings, "unix:gid"))
        .isEqualTo(Files.getAttribute(root.resolve("var/lib/tallystick"), "unix:gid"));
    assertThat(
            PosixFilePermissions.toString(
                Files.getPosixFilePermissions(root.resolve("etc/default/tallystick"))))
        .endsWith("---");
  }

  @BeforeEach
  void install() throws IOException {
    Optional<Path> found;
    try (Stream<Path> built = Files.list(Launcher.PACKAGE.getParent())) {
      found = built.filter(file -> file.toString().endsWith(".deb")).findFirst();
    }
    Assumptions.assumeTrue(
        found.isPresent(), "no .deb in dist/target: this build did not make one");
    Assumptions.assumeTrue(
        Files.exists(Path.of("/usr/bin/dpkg")) && System.getProperty("user.name").equals("root"),
        "requires dpkg, and root to give files to the package's user");
    Files.createDirectories(root.resolve("var/lib/dpkg"));
    for (String file : List.of("passwd", "group", "shadow", "gshadow")) {
      Files.createFile(Files.createDirectories(root.resolve("etc")).resolve(file));
    }

    deb = found.orElseThrow();
    dpkg("--install", deb);
  }

  @Test
  void itBringsAUserAndAUnitAndNeverDeletesData() throws Exception {
    Path data = root.resolve("var/lib/tallystick");
    assertThat(root.resolve("etc/passwd"))
        .content()
        .startsWith("tallystick:x:" + Files.getAttribute(data, "unix:uid") + ":");
    assertThat(root.resolve("lib/systemd/system/tallystick.service"))
        .content()
        .contains("User=tallystick", "SuccessExitStatus=143")
        .contains("RestartPreventExitStatus=2 11 12 13 14 15");
    assertOnlyTheServiceReadsTheSecrets();
    Path ledger = Files.writeString(data.resolve("group"), "a ledger");
    Path settings = Files.writeString(root.resolve("etc/tallystick/node.conf"), "# edited");
    Path options = Files.writeString(root.resolve("etc/default/tallystick"), "# edited");
    // As earlier releases installed them.
    run("chown", "0:0", settings, options).ok();
    run("chmod", "644", settings, options).ok();

    dpkg("--install", deb);
    assertOnlyTheServiceReadsTheSecrets();
    assertThat(List.of(settings, options))
        .allSatisfy(file -> assertThat(file).hasContent("# edited"));

    dpkg("--purge", "tallystick");
    assertThat(root.resolve("opt/tallystick/bin/tallystick")).doesNotExist();
    assertThat(ledger).hasContent("a ledger");
    assertThat(root.resolve("etc/passwd")).content().startsWith("tallystick:");
  }

  @Test
  void theProgramsRunFromLinkedJars() throws IOException {
    Path home = root.resolve("opt/tallystick");
    try (Stream<Path> jars = Files.list(home.resolve("lib/fx"))) {
      assertThat(jars.toList()).anyMatch(Files::isSymbolicLink).allMatch(Files::isRegularFile);
    }
    Launcher installed = Launcher.in(root).of(home.resolve("bin/tallystick"));
    assertThat(installed.line("fx calendar show 2026-11-10 EUR/USD").ok().out())
        .contains("2026-11-12");
  }

  @Test
  void systemdAcceptsEveryUnit() throws IOException {
    Assumptions.assumeTrue(
        Files.exists(Path.of("/usr/bin/systemd-analyze")), "requires systemd-analyze");
    Path units = root.resolve("lib/systemd/system");
    Files.writeString(units.resolve("sysinit.target"), "[Unit]\n");
    for (String program : List.of("", "-acceptor", "-cards", "-fx")) {
      Path unit = units.resolve("tallystick" + program + ".service");
      assertThat(run("systemd-analyze", "verify", "--root", root, unit).ok().err()).isEmpty();
    }
  }

  /** The package's user exists only in the scratch root, so {@code nobody} takes its place. */
  private Launcher service(String variables) throws IOException {
    Files.writeString(
        root.resolve("etc/default/tallystick"),
"""
JAVA_HOME=%s
TALLYSTICK_WARM_UP=off
TALLYSTICK_OPTIONS="--port 0 --without-cassandra --archive %s"
%s
"""
            .formatted(
                System.getProperty("java.home"),
                Files.createDirectory(root.resolve("archive")),
                variables));
    run("sed", "-i", "s/^User=.*/User=nobody/", "lib/systemd/system/tallystick.service").ok();
    run("chown", "nobody:", "var/lib/tallystick", "etc/tallystick/node.conf", "archive").ok();
    run("chmod", "755", root).ok();
    return Launcher.in(root).of(root.resolve("usr/sbin/tallystick-service"));
  }

  private Running start(Launcher service) throws IOException {
    Files.writeString(
        root.resolve("etc/tallystick/node.conf"), "tallystick.security.mode = development");
    return startAsConfigured(service);
  }

  private Running startAsConfigured(Launcher service) {
    return service.start(
        "start",
        "--port",
        0,
        "--without-cassandra",
        "--data",
        ".",
        "--archive",
        root.resolve("archive"),
        "--config",
        root.resolve("etc/tallystick/node.conf"));
  }

  @Test
  void theServiceCreatesNoLedgerUntilTheModeIsStatedButOpensAnExistingOne() throws Exception {
    Launcher service = service("");
    Path settings = root.resolve("etc/tallystick/node.conf");
    String shipped = Files.readString(settings);
    try (Running node = startAsConfigured(service)) {
      assertThat(node.awaitEnd().exits(1).err()).contains("tallystick.security.mode = signed");
    }
    assertThat(root.resolve("var/lib/tallystick/group")).doesNotExist();

    try (Running node = start(service)) {
      node.awaitUrl();
      node.stop();
    }
    Files.writeString(settings, shipped);
    try (Running node = startAsConfigured(service)) {
      NodeFixture.begin(node.awaitUrl());
    }
  }

  @Test
  void aCommandGetsTheServicesUserAndItsVariablesUnexpanded() throws Exception {
    Launcher service =
        service(
"""
#COMMENT=1
 PLAIN = a$b c'd\\\\e#\s
SINGLE='a\\ "$b"'
DOUBLE="a\\"\\n \\
b"
""");
    try (Running node = start(service.with("CALLERS", "1"))) {
      node.awaitUrl();

      assertThat(node.handle().info().user()).contains("nobody");
      String environment =
          run("runuser", "-u", "nobody", "cat", "/proc/" + node.handle().pid() + "/environ")
              .ok()
              .out();
      assertThat(environment.split("\0"))
          .contains("PLAIN=a$b c'd\\e#", "SINGLE=a\\ \"$b\"", "DOUBLE=a\"\\n b")
          .doesNotContain("COMMENT=1", "CALLERS=1");
    }
  }

  @Test
  void theServiceContinuesAfterARecoveryByRoot() throws Exception {
    Launcher service = service("");
    Path data = root.resolve("var/lib/tallystick");
    try (Running node = start(service)) {
      NodeFixture.begin(node.awaitUrl());
      NodeFixture.transfers(node.awaitUrl(), 0, 1);
      node.stop();
    }
    run("find", data, "-mindepth", 1, "-delete").ok();
    assertThat(service.run("recover").ok().out()).contains("from archive");

    Launcher.in(root)
        .line(
            "recover --without-cassandra --data var/lib/tallystick --archive archive --until 2 --apply")
        .ok();

    assertThat(root.resolve("archive/epoch-1000")).exists();
    assertThat(run("find", data, "archive", "-not", "-user", "nobody").ok().out()).isEmpty();
    try (Running node = start(service)) {
      assertThat(NodeFixture.transfers(node.awaitUrl(), 0, 1)).contains("created");
      node.stop();
    }
    assertThat(service.run("verify").ok().out()).contains("Intact");
    service.run("verify", "--archive", root.resolve("archive/epoch-1000")).ok();

    run("chown", "root", data.resolve("checkpoints")).ok();
    try (Running node = start(service)) {
      assertThat(node.awaitEnd().exits(10).err())
          .contains("checkpoints is read-only", "chown -R nobody:");
    }
  }
}

package io.tallystick.operations;

import static org.assertj.core.api.Assertions.assertThat;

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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The .deb, installed into a scratch root: nothing on this machine changes. */
@Tag("packages")
class DebianPackageTest {
  @TempDir Path root;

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

  @Test
  void itBringsAUserAndAUnitAndNeverDeletesData() throws Exception {
    Optional<Path> deb;
    try (Stream<Path> built = Files.list(Launcher.PACKAGE.getParent())) {
      deb = built.filter(file -> file.toString().endsWith(".deb")).findFirst();
    }
    Assumptions.assumeTrue(deb.isPresent(), "no .deb in dist/target: this build did not make one");
    Assumptions.assumeTrue(
        Files.exists(Path.of("/usr/bin/dpkg")) && System.getProperty("user.name").equals("root"),
        "requires dpkg, and root to give files to the package's user");
    Files.createDirectories(root.resolve("var/lib/dpkg"));
    for (String file : List.of("passwd", "group", "shadow", "gshadow")) {
      Files.createFile(Files.createDirectories(root.resolve("etc")).resolve(file));
    }

    dpkg("--install", deb.get());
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

    dpkg("--install", deb.get());
    assertOnlyTheServiceReadsTheSecrets();
    assertThat(List.of(settings, options))
        .allSatisfy(file -> assertThat(file).hasContent("# edited"));

    dpkg("--purge", "tallystick");
    assertThat(root.resolve("opt/tallystick/bin/tallystick")).doesNotExist();
    assertThat(ledger).hasContent("a ledger");
    assertThat(root.resolve("etc/passwd")).content().startsWith("tallystick:");
  }
}

package io.tallystick.dist;

import io.tallystick.system.Launcher;
import io.tallystick.system.Ran;
import io.tallystick.system.Running;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The Gatling archive, unpacked outside the checkout, with {@code tallystick} on the PATH. */
final class GatlingArchive {
  private final Path home;

  private GatlingArchive(Path home) {
    this.home = home;
  }

  static GatlingArchive unpackInto(Path home) {
    String archive =
        System.getProperty("package").replaceFirst("tallystick-([^/]*)$", "tallystick-gatling-$1");
    try (Running tar =
        Launcher.in(home).startProgram("tar", "-xzf", archive, "--strip-components=1")) {
      tar.awaitEnd().ok();
    }
    return new GatlingArchive(home);
  }

  /** Runs {@code tallystick-gatling} in a folder. The arguments are separated by spaces. */
  Ran run(Path folder, String arguments) {
    Object[] command =
        Stream.concat(
                Stream.of(home.resolve("bin/tallystick-gatling")),
                Stream.of(arguments.split(" ", -1)))
            .toArray();
    try (Running running = Launcher.in(folder).startProgram(command)) {
      return running.awaitEnd();
    }
  }
}

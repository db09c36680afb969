package io.tallystick.load.compare;

import io.tallystick.load.error.LoadError;
import io.tallystick.load.process.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * PostgreSQL's programs, and the user that runs them, since its server refuses to run as root.
 *
 * @param bin the folder of the programs
 * @param user empty for the current user
 */
record PostgresPrograms(Path bin, String user) {
  /** Location of Debian's packages, with one folder per major version. */
  static final Path DEBIAN = Path.of("/usr/lib/postgresql");

  private static final String USER = "postgres";
  private static final List<String> NEEDED = List.of("initdb", "postgres", "psql", "pgbench");

  /** The newest version in a folder; empty if no version is complete. */
  static Optional<PostgresPrograms> find(Path versions) {
    try (Stream<Path> folders = Files.list(versions)) {
      return folders
          .map(version -> version.resolve("bin"))
          .filter(bin -> NEEDED.stream().allMatch(name -> Files.isExecutable(bin.resolve(name))))
          .max(Comparator.comparingDouble(PostgresPrograms::version))
          .map(bin -> new PostgresPrograms(bin, isRoot() ? USER : ""));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Debian's programs; fails with instructions if they are missing. */
  static PostgresPrograms require() {
    return find(DEBIAN)
        .orElseThrow(
            () ->
                LoadError.POSTGRESQL_MISSING.error(
                    "no PostgreSQL under " + DEBIAN + ": apt-get install postgresql"));
  }

  private static double version(Path bin) {
    String name = bin.getParent().getFileName().toString();
    return name.matches("[0-9]+(\\.[0-9]+)?") ? Double.parseDouble(name) : 0;
  }

  private static boolean isRoot() {
    return "root".equals(System.getProperty("user.name"));
  }

  /** The command line for one of the programs. */
  List<String> command(String program, List<String> arguments) {
    List<String> words = new ArrayList<>();
    if (!user.isEmpty()) {
      // That user may not be allowed into the working folder, and the programs warn about it.
      words.addAll(List.of("env", "--chdir=/"));
      words.addAll(
          List.of("setpriv", "--reuid=" + user, "--regid=" + user, "--clear-groups", "--"));
    }
    words.add(bin.resolve(program).toString());
    words.addAll(arguments);
    return words;
  }

  /** Runs one of the programs, and returns its output. */
  String run(String program, List<String> arguments) throws IOException {
    return Programs.run(command(program, arguments).toArray(new String[0]));
  }

  /** Creates a folder owned by the programs' user. */
  void makeFolder(Path folder) throws IOException {
    Files.createDirectories(folder);
    own(folder);
  }

  /** Gives a folder and its contents to the programs' user. */
  void own(Path folder) throws IOException {
    if (user.isEmpty()) {
      return;
    }
    UserPrincipal owner =
        folder.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(user);
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.toList()) {
        Files.setOwner(file, owner);
      }
    }
  }

  /** The name of the version's folder, such as 15. */
  String version() {
    return bin.getParent().getFileName().toString();
  }
}

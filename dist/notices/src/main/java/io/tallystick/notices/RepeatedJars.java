package io.tallystick.notices;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Replaces each further copy of a jar with a relative symbolic link, so that every folder remains a
 * complete class path. Run by dist/pom.xml.
 */
public final class RepeatedJars {
  private RepeatedJars() {}

  /**
   * @param arguments the package's folder {@code lib}
   */
  public static void main(String[] arguments) throws IOException {
    Path lib = Path.of(arguments[0]);
    // Windows requires a privilege for symbolic links.
    if (!lib.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      return;
    }
    Map<Path, Path> keptByName = new HashMap<>();
    for (Path jar : topmostFirst(lib)) {
      Path kept = keptByName.putIfAbsent(jar.getFileName(), jar);
      if (kept != null && Files.mismatch(kept, jar) < 0) {
        Files.delete(jar);
        Files.createSymbolicLink(jar, jar.getParent().relativize(kept));
      }
    }
  }

  /** The engine's jars stay files: it finds Cassandra's folder beside their real path. */
  private static List<Path> topmostFirst(Path lib) throws IOException {
    try (Stream<Path> files = Files.walk(lib)) {
      return files
          .filter(file -> file.toString().endsWith(".jar"))
          .filter(file -> Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS))
          .sorted(Comparator.comparingInt(Path::getNameCount).thenComparing(Path::toString))
          .toList();
    }
  }
}

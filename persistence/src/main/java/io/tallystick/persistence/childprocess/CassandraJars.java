package io.tallystick.persistence.childprocess;

import io.tallystick.persistence.error.PersistenceError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the folder with Cassandra's jars.
 *
 * <p>Search order: the setting; {@code cassandra-child/} and {@code cassandra-child/lib/} beside
 * the jar (or class folder) that contains this class; {@code
 * persistence/cassandra-child/target/lib} in the working folder, in its parents, and in the parents
 * of that jar.
 */
public final class CassandraJars {
  private static final String IN_BUILD = "persistence/cassandra-child/target/lib";
  private static final String SERVER = "cassandra-all-";

  private CassandraJars() {}

  /** The jars, sorted by name; fails with {@code cassandra_jars_missing}. */
  public static List<Path> find(Optional<Path> setting) {
    List<Path> candidates =
        setting.isPresent() ? List.of(setting.get()) : candidates(Path.of("").toAbsolutePath());
    for (Path candidate : candidates) {
      List<Path> jars = jarsIn(candidate);
      if (jars.stream().anyMatch(jar -> jar.getFileName().toString().startsWith(SERVER))) {
        return jars;
      }
    }
    throw PersistenceError.CASSANDRA_JARS_MISSING.error(
        "No folder with "
            + SERVER
            + "*.jar among "
            + candidates
            + ". Build it with ./mvnw -pl persistence/cassandra-child generate-resources, set its path,"
            + " or run --without-cassandra");
  }

  private static List<Path> candidates(Path workingFolder) {
    List<Path> found = new ArrayList<>();
    Optional<Path> own = ownFolder();
    own.ifPresent(
        folder -> {
          found.add(folder.resolve("cassandra-child"));
          found.add(folder.resolve("cassandra-child/lib"));
        });
    addAbove(workingFolder, found);
    own.ifPresent(folder -> addAbove(folder, found));
    return found;
  }

  private static void addAbove(Path start, List<Path> found) {
    for (Path folder = start; folder != null; folder = folder.getParent()) {
      Path candidate = folder.resolve(IN_BUILD);
      if (!found.contains(candidate)) {
        found.add(candidate);
      }
    }
  }

  private static Optional<Path> ownFolder() {
    try {
      Path source =
          Path.of(CassandraJars.class.getProtectionDomain().getCodeSource().getLocation().toURI());
      return Optional.ofNullable(source.toAbsolutePath().getParent());
    } catch (URISyntaxException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private static List<Path> jarsIn(Path folder) {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(folder)) {
      return entries
          .filter(entry -> entry.getFileName().toString().endsWith(".jar"))
          .map(Path::toAbsolutePath)
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package io.tallystick.persistence.childprocess;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Stream;

/**
 * The class-data archive, which makes the child's start a third faster. It is stored beside
 * Cassandra's jars, where all data folders share it, or in the child's own folder if that place is
 * not writable.
 *
 * <p>The first clean stop writes it; a fingerprint of the JVM and the jars tells whether it is
 * still valid. A lock ensures that only one child writes it; others run without. An interrupted
 * stop leaves no archive.
 */
final class ClassArchive implements AutoCloseable {
  private final Path home;
  private final Path mainJar;
  private final Path archive;
  private final Path unfinished;
  private final Path fingerprintFile;
  private final String fingerprint;

  /** Whether the runtime has an archive of its own. Without one, Java cannot create others. */
  private final boolean possible;

  /** Open and locked while this child writes the archive; else null. */
  private FileChannel writersLock;

  ClassArchive(ChildFolder folder, Path java, List<Path> jars) throws IOException {
    this.home = home(folder, jars);
    this.mainJar = home.resolve("child-main.jar");
    ChildMainJar.write(mainJar);
    this.archive = home.resolve("classes.jsa");
    this.unfinished = home.resolve("classes.jsa.unfinished");
    this.fingerprintFile = home.resolve("classes.fingerprint");
    this.fingerprint = fingerprint(java, Stream.concat(Stream.of(mainJar), jars.stream()).toList());
    this.possible = hasBaseArchive(java.toRealPath());
  }

  private static Path home(ChildFolder folder, List<Path> jars) {
    if (!jars.isEmpty()) {
      Path shared = jars.get(0).resolveSibling("../cassandra-classes").normalize();
      try {
        Files.createDirectories(shared);
        if (Files.isWritable(shared)) {
          return shared;
        }
      } catch (IOException e) {
        // Use the data folder instead.
      }
    }
    return folder.run("");
  }

  /** Runtimes made by jlink have none. */
  private static boolean hasBaseArchive(Path java) {
    Path home = java.getParent().resolveSibling("lib");
    return Files.exists(home.resolve("server/classes.jsa"))
        || Files.exists(java.resolveSibling("server/classes.jsa"));
  }

  private static String fingerprint(Path java, List<Path> jars) throws IOException {
    StringBuilder text = new StringBuilder();
    text.append(java.toRealPath()).append(' ').append(Files.getLastModifiedTime(java.toRealPath()));
    for (Path jar : jars) {
      text.append('\n').append(jar).append(' ').append(Files.size(jar));
      text.append(' ').append(Files.getLastModifiedTime(jar).toMillis());
    }
    return text.toString();
  }

  private boolean fits() throws IOException {
    return Files.isRegularFile(archive)
        && Files.isRegularFile(fingerprintFile)
        && Files.readString(fingerprintFile, StandardCharsets.UTF_8).equals(fingerprint);
  }

  /**
   * The jar with the child's main class. It is part of the class path, on which an archive depends.
   */
  Path mainJar() {
    return mainJar;
  }

  /** The JVM option that uses the archive, or creates it if missing. */
  String option(boolean wanted) throws IOException {
    if (wanted && possible && fits()) {
      return "-XX:SharedArchiveFile=\"" + ChildConfiguration.slashed(archive) + "\"";
    }
    if (wanted && possible && mayWrite()) {
      Files.deleteIfExists(unfinished);
      return "-XX:ArchiveClassesAtExit=\"" + ChildConfiguration.slashed(unfinished) + "\"";
    }
    return "-Xshare:auto";
  }

  private boolean mayWrite() throws IOException {
    if (writersLock == null) {
      writersLock = ChildFolder.tryLock(home.resolve("classes.lock"));
    }
    return writersLock != null;
  }

  /** Keeps the archive written by a clean stop. */
  void keep() throws IOException {
    if (writersLock != null && Files.isRegularFile(unfinished)) {
      Files.deleteIfExists(fingerprintFile);
      Files.move(unfinished, archive, StandardCopyOption.REPLACE_EXISTING);
      Files.writeString(fingerprintFile, fingerprint, StandardCharsets.UTF_8);
    }
  }

  @Override
  public void close() {
    try {
      if (writersLock != null) {
        writersLock.close();
        writersLock = null;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package io.tallystick.campaign.bench;

import io.tallystick.load.process.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Selects and copies the files of a data folder. */
public final class StoreFiles {
  private static final List<String> FOLDERS =
      List.of("log", "segments", "checkpoints", "index", "columns");

  private StoreFiles() {}

  /** The last file by name in every folder of the store. */
  public static List<Path> newest(Path data) throws IOException {
    Map<Path, Path> newest = new TreeMap<>();
    for (String name : FOLDERS) {
      Path folder = data.resolve(name);
      if (!Files.isDirectory(folder)) {
        continue;
      }
      try (Stream<Path> files = Files.walk(folder)) {
        files.filter(Files::isRegularFile).sorted().forEach(file -> newest.put(kind(file), file));
      }
    }
    return List.copyOf(newest.values());
  }

  /** Copies a folder with {@code cp}, which keeps the holes of preallocated files. */
  public static void copy(Path from, Path to) throws IOException {
    Programs.run("cp", "-a", "--sparse=auto", from.toString(), to.toString());
  }

  /** Files whose names differ only in digits are of the same kind. */
  private static Path kind(Path file) {
    return file.resolveSibling(file.getFileName().toString().replaceAll("[0-9a-f]{4,}", "N"));
  }
}

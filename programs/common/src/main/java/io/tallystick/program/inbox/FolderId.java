package io.tallystick.program.inbox;

import io.tallystick.base.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * A random number that identifies a program's folder under any path and on any machine. It is the
 * name of the only file in the subfolder {@code .id}: a rename cannot replace a folder that has a
 * file, so servers that start together get the same number.
 */
public final class FolderId {
  /** Stands for the number of a folder that has none. */
  public static final int NONE = 0;

  private static final int OF_DEMOS = 1;
  private static final String NAME = ".id";

  private FolderId() {}

  /** Creates the folder and its number if they are missing, and may be created. */
  public static int of(Path folder) {
    return of(folder, new SecureRandom().nextInt());
  }

  /** All demonstrations share a number, so that each can pay out from its own temporary folder. */
  public static void markAsDemo(Path folder) {
    of(folder, OF_DEMOS);
  }

  private static int of(Path folder, int ifMissing) {
    Path marker = folder.resolve(NAME);
    try {
      if (!Files.isDirectory(marker)) {
        create(Files.createDirectories(folder), marker, ifMissing);
      }
      return read(marker);
    } catch (IOException unwritable) { // A server needs to write only in the subfolders.
      return NONE;
    }
  }

  /** Whether it is a program's folder. */
  public static boolean exists(Path folder) {
    return Files.isDirectory(folder.resolve(NAME));
  }

  /** Creates nothing. */
  public static int find(Path folder) {
    return exists(folder) ? of(folder) : NONE;
  }

  private static int read(Path marker) throws IOException {
    try (Stream<Path> files = Files.list(marker)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.matches("[0-9a-f]{8}"))
          .findFirst()
          .map(HexFormat::fromHexDigits)
          .orElse(NONE);
    }
  }

  private static void create(Path folder, Path marker, int id) throws IOException {
    String number = HexFormat.of().toHexDigits(id);
    Path draft = Files.createDirectory(folder.resolve(NAME + '-' + UUID.randomUUID()));
    Files.createFile(draft.resolve(number));
    WholeFile.force(draft);
    try {
      Files.move(draft, marker, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException failed) {
      Files.delete(draft.resolve(number));
      Files.delete(draft);
      if (!Files.isDirectory(marker)) {
        throw failed;
      }
    }
    WholeFile.force(folder);
  }
}

package io.tallystick.system;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Data folders that released versions wrote; the README beside them lists their names. */
public final class StoredFolders {
  private static final Path FOLDER = Path.of("src/test/resources/stored");

  private StoredFolders() {}

  /** Unpacks one into a data folder, and returns that. */
  public static Path unpack(String name, Path data) throws IOException {
    try (ZipInputStream zip =
        new ZipInputStream(Files.newInputStream(FOLDER.resolve(name + ".zip")))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path target = data.resolve(entry.getName());
        Files.createDirectories(entry.isDirectory() ? target : target.getParent());
        if (!entry.isDirectory()) {
          Files.copy(zip, target);
        }
      }
    }
    return data;
  }

  /** That version's answers: {@code status}, and {@code accounts} and {@code transfers} by id. */
  public static JsonNode answers(String name) throws IOException {
    return new ObjectMapper().readTree(FOLDER.resolve(name + ".json").toFile());
  }
}

package io.tallystick.recovery;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.config.NodeSettings;
import io.tallystick.persistence.file.StorageFailure;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.journal.DataFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The ordering logs of all folders, and the damage of those that cannot be read. */
final class Logs implements AutoCloseable {
  private final Map<FolderSource, SurvivingLog> logs = new LinkedHashMap<>();
  private final Map<FolderSource, TallystickException> damage = new LinkedHashMap<>();
  private final Path scratch;

  /**
   * @param data the data folder, if no other process can use it
   */
  Logs(Optional<NodeFolder> data) {
    // The folder's own disk has room for a log; the one for temporary files may not.
    this.scratch =
        data.map(NodeFolder::root)
            .filter(Files::isWritable)
            .map(root -> root.resolve("log-copies"))
            .orElseGet(Logs::temporary);
    DataFolders.remove(scratch);
  }

  private static Path temporary() {
    try {
      return Files.createTempDirectory("tallystick-logs");
    } catch (IOException e) {
      throw StorageFailure.writing(Path.of(System.getProperty("java.io.tmpdir")), e);
    }
  }

  void add(FolderSource folder, NodeSettings settings) {
    Path copy = scratch.resolve(Integer.toString(logs.size() + damage.size()));
    try {
      SurvivingLog.open(folder, settings, copy).ifPresent(log -> logs.put(folder, log));
    } catch (TallystickException problem) {
      if (problem.kind() != ErrorKind.DAMAGED) {
        throw problem;
      }
      damage.put(folder, problem);
    }
  }

  List<SurvivingLog> all() {
    return List.copyOf(logs.values());
  }

  Optional<SurvivingLog> of(Source folder) {
    return Optional.ofNullable(logs.get(folder));
  }

  Optional<TallystickException> damage(Source folder) {
    return Optional.ofNullable(damage.get(folder));
  }

  @Override
  public void close() {
    logs.values().forEach(SurvivingLog::close);
    DataFolders.remove(scratch);
  }
}

package io.tallystick.recovery;

import io.tallystick.config.NodeSettings;
import io.tallystick.persistence.file.NewFiles;
import io.tallystick.storage.archive.EpochArchives;
import io.tallystick.storage.folder.NodeFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** Keeps a node's folders usable for its service when root runs a command on them. */
public final class Ownership {
  private Ownership() {}

  /**
   * Runs the command. Even if it fails, its new files get the owner of their data folder, and those
   * in the archive get the owner of {@code data}.
   *
   * @param others further data folders, in which it may write a fence or start the child Cassandra
   */
  public static <T> T keep(
      Path data, List<Path> others, NodeSettings settings, Supplier<T> command) {
    List<NewFiles> watched = new ArrayList<>();
    boolean isRepeated = Files.exists(new NodeFolder(data).recoveryMark());
    watched.add(isRepeated ? NewFiles.includingEarlier(data) : NewFiles.in(data, data));
    // A later epoch's archive lies beside the current one, within the first.
    settings
        .archive()
        .folder()
        .map(archive -> Path.of(EpochArchives.first(archive.toString())))
        .ifPresent(archives -> watched.add(NewFiles.in(data, archives)));
    others.forEach(other -> watched.add(NewFiles.in(other, other)));
    try {
      return command.get();
    } finally {
      watched.forEach(NewFiles::close);
    }
  }
}

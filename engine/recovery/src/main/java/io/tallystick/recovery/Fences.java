package io.tallystick.recovery;

import io.tallystick.base.TallystickException;
import io.tallystick.storage.folder.EpochFiles;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Fences the other nodes' folders among the sources, since a majority of them could settle a second
 * history. A further folder of the recovered node is left unchanged: it may be a backup.
 */
final class Fences {
  private final List<FolderSource> folders;
  private final List<FolderSource> unwritable = new ArrayList<>();

  /**
   * @param node the recovered one
   */
  Fences(List<FolderSource> sources, UUID group, int node) {
    this.folders =
        sources.stream()
            .filter(folder -> !folder.isOwn() && !folder.isFenced())
            .filter(folder -> folder.identity().filter(its -> its.id().equals(group)).isPresent())
            .filter(folder -> folder.node().filter(its -> its != node).isPresent())
            .toList();
    folders.stream()
        .filter(folder -> !Files.isWritable(folder.folder().root()))
        .forEach(unwritable::add);
  }

  /** Requires that the new epoch is durable. */
  void write() {
    for (FolderSource folder : writable()) {
      try {
        new EpochFiles(folder.folder()).fence(folder.identity().orElseThrow());
      } catch (TallystickException failed) {
        unwritable.add(folder);
      }
    }
  }

  private List<FolderSource> writable() {
    return folders.stream().filter(folder -> !unwritable.contains(folder)).toList();
  }

  /** For the plan; after {@link #write}, what it has done. */
  List<String> changes() {
    return writable().stream()
        .map(
            folder ->
                "%s is fenced: node %d cannot start on it again."
                    .formatted(folder.place(), folder.node().orElseThrow()))
        .toList();
  }

  List<String> warnings() {
    return unwritable.stream()
        .map(
            folder ->
                "%s cannot be written, so it is not fenced. Never start node %d on it again."
                    .formatted(folder.place(), folder.node().orElseThrow()))
        .toList();
  }
}

package io.tallystick.storage.folder;

import io.tallystick.persistence.file.ChecksummedFile;
import io.tallystick.persistence.file.FileAccess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A checksummed file in which each line has a node's number, a space and a value. */
final class NodeNumbers {
  record Line(int node, long value) {}

  private NodeNumbers() {}

  /**
   * Returns no lines if the file is missing.
   *
   * @throws io.tallystick.base.TallystickException if it is damaged
   */
  static List<Line> read(Path file) {
    return ChecksummedFile.read(FileAccess.standard(), file).stream()
        .flatMap(payload -> new String(payload, StandardCharsets.UTF_8).lines())
        .map(line -> line.split(" ", 2))
        .map(words -> new Line(Integer.parseInt(words[0]), Long.parseLong(words[1])))
        .toList();
  }

  static void write(Path file, Stream<Line> lines) {
    String text = lines.map(line -> line.node + " " + line.value).collect(Collectors.joining("\n"));
    ChecksummedFile.write(FileAccess.standard(), file, text.getBytes(StandardCharsets.UTF_8));
  }
}

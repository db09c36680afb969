package io.tallystick.base;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WholeFileTest {
  @TempDir Path folder;

  @Test
  void aFileGetsItsNameWhenItIsComplete() throws IOException {
    Path file = folder.resolve("out/A/day.csv");
    WholeFile.write(
        file,
        out -> {
          out.write("first".getBytes(UTF_8));
          assertThat(file).doesNotExist();
        });
    WholeFile.write(file, out -> out.write("second".getBytes(UTF_8)));

    assertThat(file).hasContent("second");
    assertThat(names(file.getParent())).containsExactly("day.csv");
  }

  @Test
  void aFailureLeavesTheEarlierFileAndNothingElse() throws IOException {
    Path file = folder.resolve("day.csv");
    WholeFile.write(file, out -> out.write("before".getBytes(UTF_8)));

    assertThatIOException()
        .isThrownBy(
            () ->
                WholeFile.write(
                    file,
                    out -> {
                      out.write("half".getBytes(UTF_8));
                      throw new IOException("No space left on device");
                    }))
        .withMessage(file + ": No space left on device");
    assertThat(file).hasContent("before");
    assertThat(names(folder)).containsExactly("day.csv");
  }

  @Test
  void aFailureNamesTheFileOrItsObstacleAndNeverTheUnfinishedFile() throws IOException {
    Path obstacle = Files.writeString(folder.resolve("payments"), "");
    Path taken = Files.createDirectory(folder.resolve("day.csv"));
    Path removed = folder.resolve("removed/day.csv");

    assertThatIOException()
        .isThrownBy(() -> WholeFile.write(obstacle.resolve("order.xml"), out -> out.write(1)))
        .isInstanceOf(FileAlreadyExistsException.class)
        .withMessage(obstacle.toString());
    assertThatIOException()
        .isThrownBy(() -> WholeFile.write(taken, out -> out.write(1)))
        .withMessage(taken + ": Is a directory");
    assertThatIOException()
        .isThrownBy(
            () ->
                WholeFile.write(
                    removed, out -> Files.move(removed.getParent(), folder.resolve("moved"))))
        .isInstanceOf(NoSuchFileException.class)
        .withMessage(removed.toString());
    assertThat(names(folder)).containsExactlyInAnyOrder("payments", "day.csv", "moved");
  }

  /** Writes to /dev/full fail as on a full disk. */
  @Test
  void aFullDiskIsToldByTheStream() throws IOException {
    OutputStream out =
        new WholeFile.Forced(FileChannel.open(Path.of("/dev/full"), StandardOpenOption.WRITE));
    out.write(1);

    assertThatIOException().isThrownBy(out::close).withMessageContaining("No space left");
  }

  @Test
  void twoWritersOfOneFileEachPublishTheirOwnWholeContent() throws IOException {
    Path file = folder.resolve("payment.xml");
    WholeFile first = new WholeFile(file);
    WholeFile second = new WholeFile(file);
    try (OutputStream out = first.open()) {
      out.write("first".getBytes(UTF_8));
    }
    try (OutputStream out = second.open()) {
      out.write("sec".getBytes(UTF_8));
      first.finish();
      assertThat(file).hasContent("first");
      out.write("ond".getBytes(UTF_8));
    }
    second.finish();

    assertThat(file).hasContent("second");
    assertThat(names(folder)).containsExactly("payment.xml");
  }

  @Test
  void aLinkUnderTheNameIsReplacedAndNotFollowed() throws IOException {
    Path other = Files.writeString(folder.resolve("other"), "other");
    Files.createSymbolicLink(folder.resolve("day.csv"), other);
    WholeFile.write(folder.resolve("day.csv"), out -> out.write("day".getBytes(UTF_8)));

    assertThat(other).hasContent("other");
    assertThat(names(folder)).containsExactlyInAnyOrder("other", "day.csv");
  }

  private static List<String> names(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }
}

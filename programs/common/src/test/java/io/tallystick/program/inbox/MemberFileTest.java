package io.tallystick.program.inbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a member can do to its files and folder while a program reads them. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class MemberFileTest {
  private static final int MIB = 1 << 20;
  private static final int BLOCK = 1 << 18;

  @TempDir Path folder;

  private static byte[] random(int length) {
    byte[] bytes = new byte[length];
    new Random(length).nextBytes(bytes);
    return bytes;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, BLOCK - 1, BLOCK, BLOCK + 1, MIB})
  void everyReadingEndsWhereTheFileEndedWhenItWasOpened(int length) throws IOException {
    Path file = Files.write(folder.resolve("file"), random(length));
    try (MemberFile opened = MemberFile.open(file, MIB)) {
      assertThat(opened.isUnchanged()).isTrue();
      for (int reading = 0; reading < 2; reading++) {
        Files.write(file, random(10), StandardOpenOption.APPEND);
        assertThat(opened.read().readAllBytes()).isEqualTo(random(length));
      }
      assertThat(opened.isUnchanged()).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noByteIsReturnedThatDiffersFromTheFirstReading(boolean isCut) throws IOException {
    Path file = Files.write(folder.resolve("file"), random(MIB));
    try (MemberFile opened = MemberFile.open(file, MIB);
        RandomAccessFile sender = new RandomAccessFile(file.toFile(), "rw")) {
      opened.read().readAllBytes();
      if (isCut) {
        sender.setLength(BLOCK + 5);
      } else {
        sender.seek(BLOCK + 5);
        sender.write(~random(MIB)[BLOCK + 5]);
      }
      ByteArrayOutputStream returned = new ByteArrayOutputStream();
      assertThatThrownBy(() -> opened.read().transferTo(returned))
          .isInstanceOf(MemberFile.Changed.class);
      assertThat(returned.toByteArray()).isEqualTo(Arrays.copyOf(random(MIB), BLOCK));
    }
  }

  @Test
  void linksPipesAndLargeFilesAreRefused() throws Exception {
    Path large = Files.write(folder.resolve("large"), new byte[MIB + 1]);
    assertThatThrownBy(() -> MemberFile.open(large, MIB)).hasMessageContaining("at most 1 MiB");
    for (Path special : List.of(Files.createSymbolicLink(folder.resolve("link"), large), pipe())) {
      assertThatThrownBy(() -> MemberFile.open(special, MIB))
          .hasMessageContaining("send the file itself");
    }
  }

  @Test
  void aLinkOrPipeThatReplacesAFileAfterTheCheckIsNeitherFollowedNorAwaited() throws Exception {
    Path file = Files.write(folder.resolve("file"), random(1));
    Path link = Files.createSymbolicLink(folder.resolve("link"), file);
    assertThatThrownBy(() -> MemberFile.channel(link, Duration.ofMinutes(1)))
        .isInstanceOf(IOException.class);
    Path pipe = pipe();
    assertThatThrownBy(() -> MemberFile.channel(pipe, Duration.ofMillis(50)))
        .hasMessageContaining("could not be opened in time");
    // Ends the thread that waits for a writer.
    Files.newOutputStream(pipe, StandardOpenOption.WRITE).close();
  }

  private Path pipe() throws Exception {
    Path pipe = folder.resolve("pipe");
    assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor()).isZero();
    return pipe;
  }

  @Test
  void aFolderWithTooManyEntriesIsNotListed() throws IOException {
    Path hidden = Files.createFile(folder.resolve(".a"));
    Path file = Files.createFile(folder.resolve("b"));
    assertThat(MemberFolders.entries(folder, 2)).containsExactly(hidden, file);
    assertThatThrownBy(() -> MemberFolders.entries(folder, 1))
        .hasMessageContaining("more than 1 entries");
  }

  @Test
  void whatTakesThePlaceOfOneFolderDoesNotKeepOthersFromBeingCreated() throws IOException {
    Files.createFile(folder.resolve("A"));
    Files.createSymbolicLink(folder.resolve("B"), folder.resolve("missing"));
    MemberFolders.create(folder, List.of("A", "B", "C"));
    assertThat(MemberFolders.members(folder)).containsExactly("C");
  }
}

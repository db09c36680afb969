package io.tallystick.program.projection;

import static io.tallystick.program.projection.DigestedFile.BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.program.ledger.KeyedIds;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DigestedFileTest {
  @TempDir Path folder;

  private static byte[] content(int length) {
    byte[] content = new byte[length];
    new Random(length).nextBytes(content);
    return content;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, BLOCK_BYTES - 1, BLOCK_BYTES, BLOCK_BYTES + 1, 3 * BLOCK_BYTES})
  void anUnchangedFileIsReadWholeAndHasItsSha256(int length) throws IOException {
    byte[] content = content(length);
    DigestedFile file = new DigestedFile(Files.write(folder.resolve("file"), content));

    assertThat(file.digest()).isEqualTo(KeyedIds.ofDigest(KeyedIds.sha256().digest(content)));
    try (InputStream in = file.open()) {
      assertThat(in.readAllBytes()).isEqualTo(content);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"edited", "cut", "extended"})
  void noByteOfABlockIsReturnedThatChangedAfterTheDigest(String change) throws IOException {
    byte[] content = content(BLOCK_BYTES + 100);
    Path path = Files.write(folder.resolve("file"), content);
    DigestedFile file = new DigestedFile(path);
    byte[] changed = content.clone();
    switch (change) {
      case "cut" -> changed = Arrays.copyOf(content, BLOCK_BYTES);
      case "extended" -> changed = Arrays.copyOf(content, content.length + 1);
      default -> changed[content.length - 1] ^= 1;
    }
    Files.write(path, changed);

    try (InputStream in = file.open()) {
      assertThat(in.readNBytes(BLOCK_BYTES)).isEqualTo(Arrays.copyOf(content, BLOCK_BYTES));
      assertThatThrownBy(in::read).hasMessageContaining("the file has changed");
    }
  }
}

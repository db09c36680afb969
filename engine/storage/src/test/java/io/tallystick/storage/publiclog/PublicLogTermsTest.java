package io.tallystick.storage.publiclog;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.transparency.note.NoteKey;
import io.tallystick.transparency.note.SignatureType;
import io.tallystick.transparency.note.VerifierKey;
import io.tallystick.transparency.receipt.TrustPolicy.Witness;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The file that {@code log.witnesses} names. */
final class PublicLogTermsTest {
  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({"'', UTF-8", "quorum w, UTF-8", "'', UTF-16"})
  void needsNoQuorum(String lastLine, String encoding) throws IOException {
    VerifierKey key =
        NoteKey.create("w", SignatureType.COSIGNATURE_ED25519, new SecureRandom()).verifier();
    String text = "witness w " + key + " https://w.example\r\n" + lastLine;
    Path file = Files.writeString(folder.resolve("w.txt"), text, Charset.forName(encoding));
    assertThat(PublicLogTerms.witnesses(file))
        .containsExactly(new Witness("w", key, "https://w.example"));
  }

  @ParameterizedTest
  @CsvSource({"'', witness NAME KEY URL", "witness w, line 1"})
  void aRefusalNamesSettingAndFile(String text, String cause) throws IOException {
    Path file = Files.writeString(folder.resolve("w.txt"), text);
    assertThatThrownBy(() -> PublicLogTerms.witnesses(file))
        .hasMessageContainingAll("log.witnesses", file.toString(), cause);
  }
}

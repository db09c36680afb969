package io.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeSettings.Publication;
import io.tallystick.options.ExitCode;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.storage.publiclog.LogKeys;
import io.tallystick.toolkit.receipt.WitnessFiles;
import io.tallystick.transparency.note.CheckpointText;
import io.tallystick.transparency.note.NoteKey;
import io.tallystick.transparency.note.SignatureType;
import io.tallystick.transparency.note.SignedNote;
import io.tallystick.transparency.witness.Witness;
import io.tallystick.transparency.witness.WitnessPaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The key files of logs and witnesses. */
final class LogKeysTest {
  @TempDir Path folder;

  private CliRun create(String origin) {
    return CliRun.of("log", "key", "create", folder.resolve("keys").toString(), "--origin", origin);
  }

  /** The settings of a node that includes a folder's file. */
  private Publication settings(String keys) throws IOException {
    String include = "include required(file(\"%s/log.conf\"))".formatted(folder.resolve(keys));
    Path config = Files.writeString(folder.resolve("node.conf"), include);
    return NodeConfiguration.ofFile(config).settings().log().publication();
  }

  private String signingKeys(String keys) throws IOException {
    Publication log = settings(keys);
    StringBuilder lines = new StringBuilder();
    LogKeys.read(log.keys(), log.origin())
        .forEach(key -> lines.append(key.verifier()).append('\n'));
    return lines.toString();
  }

  @Test
  void keysAreCreatedRotatedAndReplacedByThoseOfANewOrigin() throws IOException {
    String first = create("ledger.example/\"ä\"${x}").out();
    assertThat(signingKeys("keys")).isEqualTo(first).hasLineCount(2);
    List<Path> old = settings("keys").keys();
    assertThat(Files.getPosixFilePermissions(old.get(0)))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));

    String second = CliRun.of("log", "key", "create", folder.resolve("keys").toString()).out();
    assertThat(signingKeys("keys")).isEqualTo(first + second).hasLineCount(4);

    Path file = folder.resolve("keys/log.conf");
    List<String> lines = Files.readAllLines(file);
    old.forEach(key -> lines.removeIf(line -> line.contains(key.getFileName().toString())));
    Files.write(file, lines);
    assertThat(signingKeys("keys")).isEqualTo(second);

    String third = create("ledger.example/second").out();
    Files.move(folder.resolve("keys"), folder.resolve("moved"));
    assertThat(signingKeys("moved")).isEqualTo(third).startsWith("ledger.example/second+");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "two words", "a+b", "line\nbreak", "€€€€€€€€€€€€€€€€€€€€€€€€€€€€€€€€€€"})
  void anUnusableOriginCreatesNothing(String origin) {
    assertThat(create(origin).exitCode()).isIn(ExitCode.REFUSED, ExitCode.USAGE);
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void theFirstKeysRequireAnOrigin() {
    CliRun run = CliRun.of("log", "key", "create", folder.toString());
    assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).contains("--origin");
  }

  @Test
  void aWitnessKeepsTheTypeOfItsKey() throws IOException {
    WitnessFiles files = new WitnessFiles(folder);
    Optional<SignatureType> ed25519 = Optional.of(SignatureType.COSIGNATURE_ED25519);
    NoteKey chosen = files.key(folder.resolve("a.key"), "w", ed25519);
    assertThat(chosen.verifier().type()).isEqualTo(SignatureType.COSIGNATURE_ED25519);
    assertThat(files.key(folder.resolve("a.key"), null, Optional.empty()).verifier())
        .isEqualTo(chosen.verifier());
    assertThat(files.key(folder.resolve("b.key"), "w", Optional.empty()).verifier().type())
        .isEqualTo(SignatureType.COSIGNATURE_ML_DSA_44);
    assertThatThrownBy(() -> files.key(folder.resolve("b.key"), "w", ed25519))
        .hasMessageContaining("omit --algorithm");
  }

  @ParameterizedTest
  @CsvSource({
    "Ed25519, 1, omit --algorithm",
    "ml-dsa-44, 1, host and port",
    "rsa, 2, neither ed25519"
  })
  void theAlgorithmIsCheckedBeforeAWitnessListens(String algorithm, int exitCode, String message)
      throws IOException {
    Path key = folder.resolve("w.key");
    NoteKey own = new WitnessFiles(folder).key(key, "w", Optional.empty());
    CliRun run =
        CliRun.of(
            "log",
            "witness",
            "--log-key=" + own.verifier(),
            "--witness-key=" + key,
            "--data=" + folder,
            "--listen=nowhere",
            "--algorithm=" + algorithm);
    assertThat(run.exitCode()).isEqualTo(exitCode);
    assertThat(run.err()).contains(message);
  }

  /** Release b8628f67 stored the text without signatures, in a file named by base64. */
  @Test
  void aWitnessContinuesFromABareCheckpoint() throws IOException {
    NoteKey log = NoteKey.create("log", SignatureType.ED25519, new SecureRandom());
    CheckpointText known = new CheckpointText("log", 3, Hash.ZERO);
    Files.writeString(folder.resolve("bG9n"), known.write());
    WitnessFiles files = new WitnessFiles(folder);
    NoteKey own = files.key(folder.resolve("w.key"), "w", Optional.empty());
    Witness witness = new Witness(List.of(log.verifier()), List.of(own), files, () -> 1);
    String note = new SignedNote(known.write(), List.of(log.sign(known, 1))).write();

    assertThat(witness.get(WitnessPaths.checkpoint("log")).status()).isEqualTo(404);
    assertThat(witness.add(("old 0\n\n" + note).getBytes(StandardCharsets.UTF_8)).body())
        .isEqualTo("3\n");
    assertThat(witness.add(("old 3\n\n" + note).getBytes(StandardCharsets.UTF_8)).status())
        .isEqualTo(200);
    assertThat(witness.get(WitnessPaths.checkpoint("log")).body()).startsWith(note + "— w ");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "log\n3\n",
        "log\n\n\u2014 log",
        "other\n3\nAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA=\n"
      })
  void aWitnessWithDamagedStateNeitherSignsNorStarts(String stored) throws IOException {
    NoteKey log = NoteKey.create("log", SignatureType.ED25519, new SecureRandom());
    Path file = Files.writeString(folder.resolve("bG9n"), stored);
    WitnessFiles files = new WitnessFiles(folder);
    Path key = folder.resolve("w.key");
    NoteKey own = files.key(key, "w", Optional.of(SignatureType.COSIGNATURE_ED25519));
    Witness witness = new Witness(List.of(log.verifier()), List.of(own), files, () -> 1);
    CheckpointText next = new CheckpointText("log", 3, Hash.ZERO);
    String note = new SignedNote(next.write(), List.of(log.sign(next, 1))).write();

    assertThat(witness.add(("old 0\n\n" + note).getBytes(StandardCharsets.UTF_8)).status())
        .isEqualTo(500);
    assertThat(witness.get(WitnessPaths.checkpoint("log")).status()).isEqualTo(500);
    CliRun run =
        CliRun.of(
            "log",
            "witness",
            "--log-key=" + log.verifier(),
            "--witness-key=" + key,
            "--data=" + folder,
            "--listen=nowhere");
    assertThat(run.exitCode()).isEqualTo(ExitCode.REFUSED);
    assertThat(run.err()).contains(file + " is damaged", "Restore the file");
  }
}

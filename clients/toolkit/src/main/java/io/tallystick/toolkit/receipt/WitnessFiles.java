package io.tallystick.toolkit.receipt;

import io.tallystick.base.TallystickException;
import io.tallystick.base.WholeFile;
import io.tallystick.toolkit.error.ToolkitError;
import io.tallystick.transparency.note.CheckpointText;
import io.tallystick.transparency.note.NoteKey;
import io.tallystick.transparency.note.SignatureType;
import io.tallystick.transparency.note.SignedNote;
import io.tallystick.transparency.witness.Witness;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** The files of a witness: its key, and one checkpoint per log. */
public final class WitnessFiles implements Witness.State {
  private final Path folder;

  public WitnessFiles(Path folder) throws IOException {
    this.folder = Files.createDirectories(folder);
  }

  /**
   * Reads the key, or creates one if the file does not exist.
   *
   * @param type required type; if empty, any existing key is used, and a new one is ML-DSA-44
   */
  public NoteKey key(Path file, String name, Optional<SignatureType> type) throws IOException {
    if (Files.exists(file)) {
      NoteKey key = NoteKey.parse(Files.readString(file));
      if (type.isPresent() && type.get() != key.verifier().type()) {
        throw ToolkitError.WITNESS_ALGORITHM_DIFFERS.error(
            file + " holds a key of another type: omit --algorithm, or name a new file with --key");
      }
      return key;
    }
    if (name == null) {
      throw ToolkitError.WITNESS_NAME_MISSING.error(
          file + " does not exist: use --name to create a key with that name");
    }
    NoteKey key =
        NoteKey.create(name, type.orElse(SignatureType.COSIGNATURE_ML_DSA_44), new SecureRandom());
    if (Files.getFileStore(file.toAbsolutePath().getParent()).supportsFileAttributeView("posix")) {
      Files.createFile(
          file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }
    Files.writeString(file, key.write() + '\n');
    return key;
  }

  /** Origins may contain characters that are not allowed in file names. */
  private Path file(String origin) {
    byte[] name = origin.getBytes(StandardCharsets.UTF_8);
    return folder.resolve(Base64.getUrlEncoder().withoutPadding().encodeToString(name));
  }

  @Override
  public Optional<SignedNote> newest(String origin) {
    try {
      Path file = file(origin);
      if (!Files.exists(file)) {
        return Optional.empty();
      }
      return Optional.of(parse(file, origin));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static SignedNote parse(Path file, String origin) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    String text = new String(bytes, StandardCharsets.UTF_8);
    TallystickException cause = null;
    try {
      // A file may hold a checkpoint's bare text, which has no empty line.
      SignedNote note =
          text.contains("\n\n") ? SignedNote.read(bytes) : new SignedNote(text, List.of());
      if (CheckpointText.read(note.text()).origin().equals(origin)) {
        return note;
      }
    } catch (TallystickException malformed) {
      cause = malformed;
    }
    throw ToolkitError.WITNESS_STATE_DAMAGED.error(
        file + " is damaged: it must hold the last checkpoint of " + origin + ".", cause);
  }

  @Override
  public void store(String origin, SignedNote checkpoint) {
    Path file = file(origin);
    Path next = file.resolveSibling(file.getFileName() + ".next");
    try {
      WholeFile.replace(file, next, checkpoint.write().getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package io.tallystick.storage.publiclog;

import io.tallystick.transparency.note.CheckpointText;
import io.tallystick.transparency.note.NoteSignature;
import io.tallystick.transparency.note.SignedNote;
import io.tallystick.transparency.note.VerifierKey;
import java.util.List;

/** A checkpoint with its signatures. */
record SignedCheckpoint(SignedNote note, CheckpointText text) {
  static SignedCheckpoint of(SignedNote note) {
    return new SignedCheckpoint(note, CheckpointText.read(note.text()));
  }

  /**
   * Whether one of a log's keys signed it as a checkpoint of that log. Nodes may have different
   * keys while these are being replaced.
   */
  boolean isSignedBy(List<VerifierKey> log) {
    return log.stream()
        .filter(key -> key.name().equals(text.origin()))
        .anyMatch(
            key -> note.signatures().stream().anyMatch(one -> key.verify(text, one).isPresent()));
  }

  /** Whether it has a signature line of a key, valid or not. */
  boolean hasSignatureOf(VerifierKey key) {
    return note.signatures().stream().anyMatch(key::isOf);
  }

  /** Returns a copy with additional signatures, except those of keys that have already signed. */
  SignedCheckpoint with(List<NoteSignature> more) {
    List<NoteSignature> added =
        more.stream()
            .filter(
                one ->
                    note.signatures().stream()
                        .noneMatch(
                            known ->
                                known.keyId() == one.keyId() && known.name().equals(one.name())))
            .toList();
    return new SignedCheckpoint(note.with(added), text);
  }
}

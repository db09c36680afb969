package io.tallystick.storage.publiclog;

import io.tallystick.transparency.note.CheckpointText;
import io.tallystick.transparency.note.SignedNote;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The log that this ledger published under its previous origin: the last checkpoint, and the first
 * record that the ledger has lost since. Written at the first start under the new origin.
 */
final class FormerLog {
  private static final String LOST = "first lost record: ";
  private static final String NONE = "none";

  /** Records were lost, and others have replaced them. */
  static final String UNKNOWN = "unknown";

  private final String origin;
  private final DurableFile file;

  /** A checkpoint reported as partly lost, although this replica may merely lag; or null. */
  private SignedCheckpoint beyondReplica;

  /**
   * @param origin of the log as published now
   */
  FormerLog(Path folder, String origin) {
    this.origin = origin;
    this.file = new DurableFile(folder.resolve("former-log"));
  }

  /**
   * The file's content: what was lost, an empty line, and the signed checkpoint. Empty if the log
   * never had another origin.
   */
  Optional<String> text() {
    return kept().filter(text -> !last(text).origin().equals(origin));
  }

  private Optional<String> kept() {
    return file.read().map(bytes -> new String(bytes, StandardCharsets.UTF_8));
  }

  private static CheckpointText last(String kept) {
    String note = kept.substring(kept.indexOf("\n\n") + 2);
    return CheckpointText.read(SignedNote.read(note.getBytes(StandardCharsets.UTF_8)).text());
  }

  /** The number of a checkpoint's first record that the history lacks, "none" or "unknown". */
  static String firstLost(CheckpointText signed, StoredTree tree) {
    if (signed.size() > tree.size()) {
      return Long.toString(tree.size());
    }
    return tree.differsFrom(signed) ? UNKNOWN : NONE;
  }

  /**
   * Stores the end of the previous origin, unless it is stored already.
   *
   * @param last this node's last checkpoint under that origin
   * @param fork what stopped that origin, if anything; it was found before new records replaced the
   *     lost ones
   */
  void keep(SignedCheckpoint last, Optional<Fork> fork, StoredTree tree) {
    SignedCheckpoint end = fork.flatMap(Fork::proof).orElse(last);
    if (!holds(end.note())) {
      write(end, fork.map(Fork::firstLost).orElseGet(() -> firstLost(last.text(), tree)));
      beyondReplica = fork.isEmpty() && last.text().size() > tree.size() ? last : null;
    }
  }

  /** Withdraws the report of a loss if this replica has caught up with the same records. */
  void review(StoredTree tree) {
    if (beyondReplica != null && beyondReplica.text().size() <= tree.size()) {
      if (!tree.differsFrom(beyondReplica.text())) {
        write(beyondReplica, NONE);
      }
      beyondReplica = null;
    }
  }

  private void write(SignedCheckpoint last, String lost) {
    String text = LOST + lost + "\n\n" + last.note().write();
    file.write(text.getBytes(StandardCharsets.UTF_8));
  }

  private boolean holds(SignedNote note) {
    return kept().filter(kept -> kept.contains("\n\n" + note.text() + '\n')).isPresent();
  }

  /** Description for the status; empty if the log never had another origin. */
  String state() {
    return text()
        .map(
            kept -> {
              String lost = kept.substring(LOST.length(), kept.indexOf('\n'));
              CheckpointText last = last(kept);
              return "; before as "
                  + last.origin()
                  + ", which signed "
                  + StoredTree.describe(last)
                  + switch (lost) {
                    case NONE -> "";
                    case UNKNOWN -> "; records were lost";
                    default -> "; records from number " + lost + " on were lost";
                  };
            })
        .orElse("");
  }
}

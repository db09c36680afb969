package io.tallystick.cards.app.mailbox;

import io.tallystick.base.WholeFile;
import io.tallystick.program.inbox.MemberFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Delivers files to issuers. An issuer can make its folder unusable, which must not stop the member
 * whose presentments it receives: they then wait in a folder of the program's own.
 */
final class Outboxes {
  private static final String UNDELIVERED = ".undelivered";

  private final Path out;

  /**
   * @param out contains a folder for each member
   */
  Outboxes(Path out) {
    this.out = out;
  }

  /** Puts a file where an issuer receives it. Its content may be requested twice. */
  interface Delivery {
    void deliver(String issuer, String name, WholeFile.Content content) throws IOException;
  }

  /** Writes a file to a member's folder, or fails. */
  void deliver(String member, String name, WholeFile.Content content) throws IOException {
    WholeFile.write(MemberFolders.of(out, member).resolve(name), content);
  }

  /** Writes a file to a member's folder, or keeps it for {@link #deliverKept}. */
  void deliverOrKeep(String member, String name, WholeFile.Content content) throws IOException {
    try {
      deliver(member, name, content);
    } catch (IOException reportedInTheMembersTurn) {
      WholeFile.write(kept(member).resolve(name), content);
    }
  }

  /** Delivers the files that were kept for a member, up to the first that fails again. */
  void deliverKept(String member) throws IOException {
    for (Path file : MemberFolders.visible(kept(member))) {
      deliver(member, file.getFileName().toString(), stream -> Files.copy(file, stream));
      Files.delete(file);
    }
  }

  /** Contains a folder for each member, with the files that were kept for it. */
  Path kept() {
    return out.resolve(UNDELIVERED);
  }

  private Path kept(String member) {
    return kept().resolve(member);
  }
}

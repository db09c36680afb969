package io.tallystick.fx.formats.file;

import io.tallystick.fx.formats.file.CapturedFile.Counts;
import io.tallystick.program.inbox.MemberFolders;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Captures files from {@code in/BANK} and writes the results to {@code out/BANK}. A file moves to
 * {@code done/BANK} once its result is on disk, so an interrupted one is captured again. Banks take
 * turns, and a failing file does not delay others.
 */
public final class BankFolders implements Closeable {
  private final MemberFolders<BankInbox> folders;

  /** Results to be returned. They outlast an outage of the ledger in a later bank's turn. */
  private final List<Taken> taken = new ArrayList<>();

  private boolean hasMore;

  /**
   * The folders of a desk.
   *
   * @param folder holds {@code in}, {@code out} and {@code done}
   * @param clock determines the age of files and the end of turns
   */
  public BankFolders(Path folder, FileCapture capture, InstantSource clock) throws IOException {
    Path in = folder.resolve("in");

    folders =
        new MemberFolders<>(
            in, clock, bank -> new BankInbox(folder, bank, capture, clock, taken::add));
    MemberFolders.create(in, capture.banks());
  }

  /**
   * Result of one file.
   *
   * @param counts empty if the whole file was refused, or is unfinished
   * @param refusal why the file was refused or is unfinished; otherwise empty
   * @param isRetried whether the file stays for another attempt; its trades may be captured already
   */
  public record Taken(Path file, Optional<Counts> counts, String refusal, boolean isRetried) {}

  /**
   * Captures files of each bank in turn.
   *
   * @throws io.tallystick.base.TallystickException if the ledger does not answer
   */
  public List<Taken> take() throws IOException {
    hasMore = false;
    hasMore = folders.run();
    List<Taken> results = List.copyOf(taken);
    taken.clear();
    return results;
  }

  /** Whether the latest turns ended with files left. */
  public boolean hasMore() {
    return hasMore;
  }

  /** Abandons captures in progress. Their files are captured again. */
  @Override
  public void close() throws IOException {
    for (BankInbox inbox : folders.inboxes()) {
      inbox.close();
    }
  }
}

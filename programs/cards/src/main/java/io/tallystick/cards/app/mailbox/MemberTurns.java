package io.tallystick.cards.app.mailbox;

import io.tallystick.program.cli.Attempts;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.inbox.Retries;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Consumer;

/** Clears the files of all members in turns. A member's failure does not delay others. */
public final class MemberTurns implements Attempts.Work {
  private final Exchange exchange;
  private final Consumer<ClearedFile> cleared;
  private final Consumer<String> failed;
  private final Retries<String> retries;
  private final MemberFolders<MemberFolders.Inbox> folders;

  /**
   * Turns of all members that have a folder.
   *
   * @param cleared receives the result of each file at once
   * @param failed receives the failure that stopped a member's files, in one line
   */
  public MemberTurns(
      Exchange exchange,
      InstantSource clock,
      Consumer<ClearedFile> cleared,
      Consumer<String> failed) {
    this.exchange = exchange;
    this.cleared = cleared;
    this.failed = failed;
    this.retries = new Retries<>(clock);
    this.folders = exchange.folders(member -> until -> clear(member, until));
  }

  private boolean clear(String member, Instant until) {
    if (!retries.isDue(member)) {
      return false;
    }
    try {
      boolean hasMore = exchange.clearArrived(member, until, cleared);
      retries.succeeded(member);
      return hasMore;
    } catch (RuntimeException e) {
      String reason = Failures.line(e);
      if (retries.failed(member, reason)) {
        failed.accept(member + ": " + reason);
      }
      return false;
    }
  }

  /** Goes on until no member has files that can be cleared now. */
  @Override
  public void run() throws IOException {
    boolean hasMore = true;
    while (hasMore) {
      hasMore = folders.run();
    }
  }
}

package io.tallystick.cards.mailbox;

import io.tallystick.cards.file.CardRanges;
import io.tallystick.cards.mailbox.Statements.Written;
import io.tallystick.cards.statement.StatementHead;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The statements of a window while they are written. One that fails does not stop the others. */
final class OpenStatements implements AutoCloseable {
  private final Path out;
  private final CardRanges ranges;
  private final boolean spreadsheet;
  private final Map<String, StatementFiles> byAccount = new TreeMap<>();

  /** The first failure; null if none. */
  private IOException failure;

  OpenStatements(Path out, CardRanges ranges, boolean spreadsheet) {
    this.ranges = ranges;
    this.out = out;
    this.spreadsheet = spreadsheet;
  }

  private interface Step {
    void run(StatementFiles files) throws IOException;
  }

  /** Begins the statement of a position. */
  void begin(String account, StatementHead head) {
    try {
      byAccount.put(
          account,
          new StatementFiles(MemberFolders.of(out, head.member()), head, ranges, spreadsheet));
    } catch (IOException e) {
      failed(e);
    }
  }

  boolean isEmpty() {
    return byAccount.isEmpty();
  }

  void add(Settled settled) {
    add(settled.movement().debit(), settled);
    add(settled.movement().credit(), settled);
  }

  /** The positions whose statements are being written. */
  List<String> accounts() {
    return List.copyOf(byAccount.keySet());
  }

  /** Adds a transfer to the statement of one of its two accounts. */
  void add(String account, Settled settled) {
    attempt(account, files -> files.add(settled));
  }

  /** Publishes all statements that it can, and then throws the first failure. */
  List<Written> finish() throws IOException {
    List<Written> written = new ArrayList<>();
    for (String account : accounts()) {
      attempt(
          account,
          files -> written.add(new Written(files.head(), files.entries(), files.finish())));
    }
    if (failure != null) {
      throw failure;
    }
    return written;
  }

  private void attempt(String account, Step step) {
    StatementFiles files = byAccount.get(account);
    try {
      if (files != null) {
        step.run(files);
      }
    } catch (IOException e) {
      failed(e);
      close(byAccount.remove(account));
    }
  }

  private void failed(IOException e) {
    failure = failure == null ? e : failure;
  }

  private void close(StatementFiles files) {
    try {
      files.close();
    } catch (IOException e) {
      failed(e);
    }
  }

  @Override
  public void close() {
    byAccount.values().forEach(this::close);
  }
}

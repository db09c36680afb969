package io.tallystick.cards.app.mailbox;

import io.tallystick.base.WholeFile;
import io.tallystick.cards.scheme.event.settlement.WindowClosed;
import io.tallystick.cards.scheme.file.CardRanges;
import io.tallystick.cards.settlement.statement.Camt053;
import io.tallystick.cards.settlement.statement.EntrySums;
import io.tallystick.cards.settlement.statement.RecordTable;
import io.tallystick.cards.settlement.statement.SourceFile;
import io.tallystick.cards.settlement.statement.StatementHead;
import io.tallystick.program.ledger.Settled;
import io.tallystick.tables.TableWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The two files of one statement, written while its transfers are read. A failure shows only at the
 * end, so that it stops no other statement.
 */
final class StatementFiles {
  private final StatementHead head;
  private final List<Path> files;
  private final WholeFile tableFile;
  private final TableWriter rows;
  private final RecordTable records;
  private final EntrySums sums;
  private Optional<IOException> failure = Optional.empty();

  /**
   * Begins them in a member's folder.
   *
   * @param mark the close of the window
   * @param spreadsheet whether the table is for a spreadsheet
   */
  StatementFiles(
      Path folder,
      StatementHead head,
      CardRanges ranges,
      Function<Settled, Optional<SourceFile>> sources,
      Settled mark,
      boolean spreadsheet)
      throws IOException {
    this.head = head;
    this.files = names(head).stream().map(folder::resolve).toList();
    this.tableFile = new WholeFile(files.get(0));
    this.rows =
        TableWriter.of(
            new OutputStreamWriter(tableFile.open(), StandardCharsets.UTF_8), spreadsheet);
    this.records =
        new RecordTable(rows, head, ranges, sources, WindowClosed.namesCorrections(mark));
    this.sums = new EntrySums(head);
  }

  /** The names of the table and of the message. */
  static List<String> names(StatementHead head) {
    String name = head.member() + '-' + head.currency() + '-' + head.period().window();
    return List.of(name + ".csv", name + ".camt053.xml");
  }

  /** Adds a transfer that debited or credited the position. */
  void add(Settled settled) {
    try {
      if (failure.isEmpty()) {
        records.add(settled, sums.add(settled));
      }
    } catch (IOException e) {
      failure = Optional.of(e);
    }
  }

  /** Publishes both files under their names. */
  Statements.Written finish() throws IOException {
    if (failure.isPresent()) {
      throw failure.get();
    }
    rows.close();
    tableFile.finish();
    WholeFile.write(files.get(1), stream -> Camt053.write(stream, head, sums.entries()));
    return new Statements.Written(head, sums.entries(), files);
  }

  /** Removes the table unless it was published. */
  void drop() {
    try (Closeable unfinished = tableFile::drop) {
      rows.close();
    } catch (IOException reportedByFinish) {
      // At worst a hidden file stays, as after a kill.
    }
  }
}

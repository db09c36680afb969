package io.tallystick.cards.mailbox;

import io.tallystick.base.WholeFile;
import io.tallystick.cards.file.CardRanges;
import io.tallystick.cards.statement.Camt053;
import io.tallystick.cards.statement.Entry;
import io.tallystick.cards.statement.EntrySums;
import io.tallystick.cards.statement.RecordTable;
import io.tallystick.cards.statement.StatementHead;
import io.tallystick.program.ledger.Settled;
import io.tallystick.tables.TableWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** The two files of one statement, written while its transfers are read. */
final class StatementFiles implements AutoCloseable {
  private final StatementHead head;
  private final Path table;
  private final Path message;
  private final WholeFile tableFile;
  private final TableWriter rows;
  private final RecordTable records;
  private final EntrySums sums;
  private boolean finished;

  /**
   * Begins them in a member's folder.
   *
   * @param spreadsheet whether the table is for a spreadsheet
   */
  StatementFiles(Path folder, StatementHead head, CardRanges ranges, boolean spreadsheet)
      throws IOException {
    this.head = head;
    this.table = folder.resolve(names(head).get(0));
    this.message = folder.resolve(names(head).get(1));
    this.tableFile = new WholeFile(table);
    this.rows =
        TableWriter.of(
            new OutputStreamWriter(tableFile.open(), StandardCharsets.UTF_8), spreadsheet);
    this.records = new RecordTable(rows, head, ranges);
    this.sums = new EntrySums(head);
  }

  /** The names of the table and of the message. */
  static List<String> names(StatementHead head) {
    String name = head.member() + '-' + head.currency() + '-' + head.window();
    return List.of(name + ".csv", name + ".camt053.xml");
  }

  /** Adds a transfer that debited or credited the position. */
  void add(Settled settled) throws IOException {
    sums.add(settled);
    records.add(settled);
  }

  /** Publishes both files under their names. */
  List<Path> finish() throws IOException {
    rows.close();
    tableFile.finish();
    WholeFile messageFile = new WholeFile(message);
    try (OutputStream stream = messageFile.open()) {
      Camt053.write(stream, head, sums.entries());
    }
    messageFile.finish();
    finished = true;
    return List.of(table, message);
  }

  StatementHead head() {
    return head;
  }

  List<Entry> entries() {
    return sums.entries();
  }

  @Override
  public void close() throws IOException {
    if (!finished) {
      rows.close();
      tableFile.drop();
    }
  }
}

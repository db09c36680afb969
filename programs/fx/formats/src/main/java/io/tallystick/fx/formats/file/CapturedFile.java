package io.tallystick.fx.formats.file;

import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.program.file.TableFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Result of a file of trades, with one entry per row, in file order. Entries are kept on disk until
 * it is closed, since a file may have millions.
 */
public final class CapturedFile implements Closeable {
  /** Refusals shown to operators. The result has all of them. */
  private static final int REFUSALS_SHOWN = 20;

  private final RowSpool rows;
  private Counts counts;
  private final List<Row> firstRefused = new ArrayList<>();

  /**
   * @param known number of captured trades that the desk already had
   */
  CapturedFile(RowSpool rows, long known) throws IOException {
    this.rows = rows;
    this.counts = new Counts(0, 0, 0, known);
    rows.read(this::count);
  }

  private void count(Row row) {
    counts = counts.with(row);
    if (!row.isTaken() && firstRefused.size() < REFUSALS_SHOWN) {
      firstRefused.add(row);
    }
  }

  /**
   * Result of one row.
   *
   * @param number line of the row; in JSON the position of the trade
   * @param trade its label; empty if the row has none
   * @param state of the trade; empty if it was refused
   * @param match the other bank's trade; empty if there is none
   * @param code of the refusal; empty if there is none
   * @param message why it was refused, and what to do; or the change that is pending or has
   *     replaced it
   */
  public record Row(
      long number,
      String trade,
      Optional<TradeState> state,
      String match,
      String code,
      String message) {
    /** Whether the trade was captured, now or before. */
    public boolean isTaken() {
      return state.isPresent();
    }
  }

  /**
   * Numbers of rows by result.
   *
   * @param taken captured trades
   * @param matched captured trades that are matched
   * @param refused rejected rows
   * @param known captured trades that the desk already had
   */
  public record Counts(long taken, long matched, long refused, long known) {
    private Counts with(Row row) {
      return row.isTaken()
          ? new Counts(
              taken + 1, matched + (row.state.get() == TradeState.MATCHED ? 1 : 0), refused, known)
          : new Counts(taken, matched, refused + 1, known);
    }

    /** Whether all trades of the file had been captured before. */
    public boolean isRepeated() {
      return taken > 0 && known == taken;
    }
  }

  /** Receives rows in order. */
  public interface Sink {
    void accept(Row row) throws IOException;
  }

  /** Numbers of rows by result. */
  public Counts counts() {
    return counts;
  }

  /** The first refused rows, up to {@link #REFUSALS_SHOWN}. */
  public List<Row> firstRefused() {
    return List.copyOf(firstRefused);
  }

  /** Passes all rows to a consumer. */
  public void forEach(Sink each) throws IOException {
    rows.read(each);
  }

  /** Writes the result as a CSV file for spreadsheets. */
  public void write(Path file) throws IOException {
    TableFile.write(
        file,
        out -> {
          out.row("line", "trade", "state", "match", "code", "message");
          forEach(
              row ->
                  out.row(
                      Long.toString(row.number()),
                      row.trade(),
                      row.state().map(TradeState::name).orElse("REFUSED"),
                      row.match(),
                      row.code(),
                      row.message()));
        });
  }

  @Override
  public void close() throws IOException {
    rows.close();
  }
}

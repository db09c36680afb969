package io.tallystick.fx.app.demo;

import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeRow;
import io.tallystick.fx.trades.report.TradeCells;
import io.tallystick.tables.TableWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes the file of trades that each bank submits. */
final class DemoFiles {
  private final Path folder;
  private final TradeCells cells;

  DemoFiles(Path folder, TradeCells cells) {
    this.folder = folder;
    this.cells = cells;
  }

  Path write(String bank, List<Trade> trades) throws IOException {
    Files.createDirectories(folder);
    Path file = folder.resolve("trades-" + bank + ".csv");
    try (TableWriter out = TableWriter.plain(Files.newBufferedWriter(file))) {
      out.row(TradeRow.COLUMNS.toArray(String[]::new));
      for (Trade trade : trades) {
        if (trade.party().equals(bank)) {
          out.row(cells.of(trade).values().toArray(String[]::new));
        }
      }
    }
    return file;
  }
}

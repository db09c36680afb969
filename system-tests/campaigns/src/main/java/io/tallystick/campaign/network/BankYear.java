package io.tallystick.campaign.network;

import io.tallystick.base.process.LogEnd;
import io.tallystick.base.process.Waiting;
import io.tallystick.client.Balances;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Imports a year of a real bank's transfers with {@code import}, one slice during each fault. */
final class BankYear {
  private static final long IMPORT_MS_MAX = 180_000;
  private static final String SLICE = "slice.csv";
  private static final String LOG = "import.log";

  private final RoutedCluster cluster;
  private final Path data;
  private final List<String> lines;
  private final int sliceRows;
  private int nextLine = 1;
  private Process running;

  /** Opens the bank's accounts. */
  BankYear(RoutedCluster cluster, Path data, int slices) throws IOException {
    this.cluster = cluster;
    this.data = data;
    this.lines = Files.readAllLines(data.resolve("transfers.csv"));
    this.sliceRows = lines.size() / slices + 1;
    cluster.run("import", "--accounts-file=" + data.resolve("accounts.csv"));
  }

  void beginSlice(int firstNode) throws IOException {
    int end = Math.min(lines.size(), nextLine + sliceRows);
    List<String> slice = new ArrayList<>(List.of(lines.get(0)));
    slice.addAll(lines.subList(nextLine, end));
    nextLine = end;
    Files.write(cluster.file(SLICE), slice);
    running =
        cluster
            .commands(firstNode)
            .start(cluster.file(LOG), List.of("import", "--transfers-file=" + SLICE));
  }

  /** A failed import is a finding. It is repeated, so that the balances can still be compared. */
  void finishSlice(Consumer<String> findings) {
    if (!Waiting.forExit(running, IMPORT_MS_MAX).equals(OptionalInt.of(0))) {
      running.destroyForcibly();
      findings.accept("the import failed: " + LogEnd.lastLine(cluster.file(LOG)));
      cluster.run("import", "--transfers-file=" + SLICE);
    }
  }

  /** After the last slice. They were computed without Tallystick. */
  Map<String, Balances> balances() throws IOException {
    return Files.readAllLines(data.resolve("expected-balances.csv")).stream()
        .skip(1)
        .map(line -> line.split(",", -1))
        .collect(
            Collectors.toMap(
                row -> row[0], row -> new Balances(0, minorUnits(row[1]), 0, minorUnits(row[2]))));
  }

  private static long minorUnits(String crowns) {
    return new BigDecimal(crowns).movePointRight(2).longValueExact();
  }
}

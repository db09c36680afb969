package io.tallystick.program.projection;

import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Transfers by code, oldest first. Searches return the newest first, so a period with more
 * transfers than fit into memory is divided by samples first, and then read part by part.
 */
final class CodeFeed implements Feed {
  /** Of each code in memory: about 30 MB. */
  static final int PART_ROWS = 50_000;

  /** A part is as long as so many samples. They fill half of it, since the rate varies. */
  private static final int SAMPLES_A_PART = 25;

  private final int partRows;
  private final int[] codes;

  CodeFeed(int partRows, int... codes) {
    this.partRows = partRows;
    this.codes = codes.clone();
  }

  @Override
  public Progress read(Ledger ledger, long fromNs, long toNs, Consumer<Settled> each) {
    long endNs = Math.min(toNs, ledger.newestNs());
    if (fromNs <= endNs) {
      readPart(ledger, fromNs, endNs, each);
    }
    return new Progress(endNs, 0);
  }

  private void readPart(Ledger ledger, long fromNs, long toNs, Consumer<Settled> each) {
    List<Settled> all = new ArrayList<>();
    NavigableSet<Long> partEndsNs = new TreeSet<>();
    for (int code : codes) {
      List<Settled> rows = ledger.latest(Query.of(code).between(fromNs, toNs), partRows + 1);
      if (rows.size() > partRows) {
        divide(ledger, code, fromNs, rows.get(partRows).timestampNs(), partEndsNs);
        break;
      }
      all.addAll(rows);
    }
    if (partEndsNs.isEmpty()) {
      all.sort(Comparator.comparingLong(Settled::timestampNs));
      all.forEach(each);
      return;
    }
    all.clear();
    partEndsNs.add(toNs);
    long startNs = fromNs;
    for (long endNs : partEndsNs) {
      readPart(ledger, startNs, endNs, each);
      startNs = endNs + 1;
    }
  }

  /**
   * Adds the ends of parts that probably fit. One that does not is divided again when it is read.
   */
  private void divide(Ledger ledger, int code, long fromNs, long toNs, Set<Long> partEndsNs) {
    int sampleRows = Math.max(2, partRows / (2 * SAMPLES_A_PART));
    for (long endNs = toNs; endNs >= fromNs; ) {
      partEndsNs.add(endNs);
      List<Settled> sample = ledger.latest(Query.of(code).between(fromNs, endNs), sampleRows);
      if (sample.size() < sampleRows) {
        return;
      }
      long newestNs = sample.get(0).timestampNs();
      endNs = newestNs - SAMPLES_A_PART * (newestNs - sample.get(sampleRows - 1).timestampNs());
    }
  }
}

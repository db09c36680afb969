package io.tallystick.cards.clearing.refund;

import io.tallystick.cards.scheme.event.clearing.RecordCleared;
import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.cards.scheme.file.RecordLine;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.presentment.Original;
import io.tallystick.cards.scheme.presentment.Originals;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Lookup;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Reads how much of sales is refunded, thousands in one request. Not thread-safe.
 *
 * <p>Earlier releases stored no totals. The first read on a ledger therefore counts all refunds up
 * to a mark, once. It does so in parts that depend only on the history, so that several programs
 * can count at once, and any can continue after a crash.
 */
public final class RefundTotals {
  private static final String FORMER = "former-refunds/";
  private static final int PART_ROWS = 2_000;

  private final Ledger ledger;
  private final Ids ids = new Ids();
  private boolean isCounted;

  public RefundTotals(Ledger ledger) {
    this.ledger = ledger;
  }

  public Map<NamedSale, RefundTotal> read(Collection<NamedSale> sales) {
    if (!sales.isEmpty() && !isCounted) {
      countFormer();
      isCounted = true;
    }
    return stored(sales);
  }

  /** Each request asks for twice as many numbers as the one before. */
  private Map<NamedSale, RefundTotal> stored(Collection<NamedSale> sales) {
    Map<NamedSale, RefundTotal> totals = new HashMap<>();
    sales.forEach(sale -> totals.put(sale, RefundTotal.none(sale)));
    List<NamedSale> open = List.copyOf(totals.keySet());
    for (int first = 1; !open.isEmpty(); first *= 2) {
      List<Id> wanted = new ArrayList<>();
      for (NamedSale sale : open) {
        IntStream.range(first, 2 * first).forEach(number -> wanted.add(sale.totalId(number, ids)));
      }
      Iterator<Lookup> found = ledger.findAll(wanted).iterator();
      for (NamedSale sale : open) {
        for (int number = first; number < 2 * first; number++) {
          Optional<Settled> row = found.next().transfer();
          if (row.isPresent() && totals.get(sale).number() == number - 1) {
            totals.put(sale, totals.get(sale).followedBy(row.get()));
          }
        }
      }
      int last = 2 * first - 1;
      open = open.stream().filter(sale -> totals.get(sale).number() == last).toList();
    }
    return totals;
  }

  private void countFormer() {
    if (ledger.find(ids.of(FORMER + "counted")).isPresent()) {
      return;
    }
    submit("until", List.of());
    long untilNs = ledger.find(ids.of(FORMER + "until")).orElseThrow().timestampNs();
    List<Settled> part = new ArrayList<>();
    Feed.ofCodes(Kind.REFUND.code())
        .where(row -> RecordCleared.read(row).isPresent())
        .read(
            ledger,
            0,
            untilNs,
            row -> {
              part.add(row);
              if (part.size() == PART_ROWS) {
                count(part);
                part.clear();
              }
            });
    count(part);
    submit("counted", List.of());
  }

  private void count(List<Settled> part) {
    List<String> reversedArns =
        part.stream()
            .map(row -> RecordCleared.of(row).line())
            .filter(RecordLine::isReversal)
            .map(RecordLine::keyArn)
            .toList();
    Map<String, Original> reversed = new Originals(ledger).find(reversedArns);
    Map<NamedSale, Long> changes = new LinkedHashMap<>();
    for (Settled row : part) {
      RecordLine line = RecordCleared.of(row).line();
      boolean isReversal = line.isReversal();
      long amount = isReversal ? -row.movement().amount() : row.movement().amount();
      Optional<Settled> refund =
          isReversal
              ? Optional.ofNullable(reversed.get(line.keyArn())).map(Original::principal)
              : Optional.of(row);
      refund.flatMap(NamedSale::by).ifPresent(sale -> changes.merge(sale, amount, Long::sum));
    }
    if (!changes.isEmpty()) {
      submit(
          "from/" + part.get(0).timestampNs(),
          stored(changes.keySet()).values().stream()
              .map(total -> total.change(changes.get(total.sale()), ids))
              .toList());
    }
  }

  /** Submits rows behind a mark, which lets them settle once. */
  private void submit(String mark, List<Posting> rows) {
    List<Posting> chain = new ArrayList<>(List.of(RefundMarks.mark(ids.of(FORMER + mark))));
    chain.addAll(rows);
    List<RowResult> results = ledger.submit(Ops.chain(chain)).join();
    if (!results.get(0).isSettled()) {
      throw Answers.refused(results);
    }
  }
}

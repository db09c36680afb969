package io.tallystick.cards.clearing.booking;

import io.tallystick.cards.authorisation.link.Issuing;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.HistoryRead;
import io.tallystick.program.ledger.Posting;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A file of many authorised sales on one card, and the work that it takes to clear it. */
final class BusyCard extends ForwardingLedger {
  private final Issuing issuing;
  private final List<RecordDraft> records = new ArrayList<>();
  int submissions;
  int historyRows;

  /** A sale's request and its record as lines of a script; {@code #} is the sale's number. */
  enum Shape {
    BY_NETWORK_ID("h# 0100 2 -> 00", "present # 1 id=h#"),
    BY_CODE("h# 0100 2 -> 00", "present # 1 code=h#"),
    WITH_MORE("h# 0100 2 -> 00", "present # 1 id=h# more"),
    PARTS_OF_ONE_ORDER("h1 0100 9000 -> 00", "present # 1 id=h1 more");

    private final String request;
    private final String record;

    Shape(String request, String record) {
      this.request = request;
      this.record = record;
    }
  }

  /**
   * Authorises the sales.
   *
   * @param gap the number of records on another card after each sale
   */
  BusyCard(Issuing issuing, Shape shape, int sales, int gap) throws IOException {
    super(issuing.ledger);
    this.issuing = issuing;
    for (int sale = 1; sale <= sales; sale++) {
      if (sale == 1 || shape != Shape.PARTS_OF_ONE_ORDER) {
        issuing.play(shape.request.replace("#", Integer.toString(sale)));
      }
      records.add(issuing.record(shape.record.replace("#", Integer.toString(sale))));
      for (int other = 0; other < gap; other++) {
        records.add(
            Samples.sale((long) sales + records.size(), "1").set(Field.CARD, Samples.CARD_15));
      }
    }
  }

  void reverseOrder() {
    Collections.reverse(records);
  }

  /** Returns the marks. */
  List<String> clear() {
    return Issuing.clear(this, issuing.file(records.toArray(RecordDraft[]::new)));
  }

  @Override
  public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
    submissions++;
    return super.submit(rows);
  }

  @Override
  public void histories(List<HistoryRead> reads) {
    super.histories(reads.stream().map(this::counted).toList());
  }

  private HistoryRead counted(HistoryRead read) {
    return new HistoryRead(
        read.account(),
        read.fromNs(),
        row -> {
          historyRows++;
          return read.wantsMore().test(row);
        });
  }
}

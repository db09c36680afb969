package io.tallystick.client;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.error.ProtocolError;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Splits any number of transfers into lists without splitting chains, and keeps several lists in
 * flight, which limits memory. Not thread-safe.
 */
final class BulkSubmitter {
  private final Function<List<Transfer>, CompletableFuture<List<RowResult>>> send;
  private final int inFlightMax;
  private final Consumer<BulkRow> others;
  private final Deque<Sent> inFlight = new ArrayDeque<>();
  private List<Transfer> list = new ArrayList<>();
  private List<Transfer> chain = new ArrayList<>();
  private long textBytes;
  private long answered;
  private long created;

  private record Sent(List<Transfer> rows, CompletableFuture<List<RowResult>> answer) {}

  /**
   * @param send submits one list
   * @param others receives each row that was not created, in order
   */
  BulkSubmitter(
      Function<List<Transfer>, CompletableFuture<List<RowResult>>> send,
      int inFlightMax,
      Consumer<BulkRow> others) {
    this.send = send;
    this.inFlightMax = inFlightMax;
    this.others = others;
  }

  /** Submits all transfers. Returns the number of created ones. */
  long run(Iterator<Transfer> transfers) {
    while (transfers.hasNext()) {
      Transfer next = transfers.next();
      chain.add(next);
      if (chain.size() > LedgerClient.ROWS_MAX) {
        throw ProtocolError.ROWS_TOO_MANY.error(
            "A chain has at most " + LedgerClient.ROWS_MAX + " rows.");
      }
      if (!next.isLinked()) {
        addChain();
      }
    }
    // The ledger refuses a chain without an end.
    addChain();
    sendList();
    while (!inFlight.isEmpty()) {
      takeOldest();
    }
    return created;
  }

  private void addChain() {
    long bytes = chain.stream().mapToLong(Transfer::textBytes).sum();
    if (list.size() + chain.size() > LedgerClient.ROWS_MAX
        || textBytes + bytes > LedgerClient.TEXT_BYTES_MAX) {
      sendList();
    }
    list.addAll(chain);
    textBytes += bytes;
    chain = new ArrayList<>();
  }

  private void sendList() {
    if (list.isEmpty()) {
      return;
    }
    if (inFlight.size() >= inFlightMax) {
      takeOldest();
    }
    inFlight.add(new Sent(list, send.apply(list)));
    list = new ArrayList<>();
    textBytes = 0;
  }

  /**
   * Converts the failure of one list to that of the whole submission, whose other lists may have
   * settled.
   */
  private TallystickException ofAll(TallystickException failure) {
    if (answered == 0 && inFlight.isEmpty()) {
      return failure;
    }
    return TallystickException.field(
        ErrorKind.OUTCOME_UNKNOWN,
        failure.code(),
        failure.field(),
        failure.value(),
        failure.row(),
        failure.getMessage() + " Other lists may have settled.");
  }

  private void takeOldest() {
    Sent sent = inFlight.remove();
    List<RowResult> results;
    try {
      results = sent.answer().join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof TallystickException known ? ofAll(known) : e;
    }
    for (int row = 0; row < results.size(); row++) {
      RowResult result = results.get(row);
      if (result.result().equals(RowResult.CREATED)) {
        created++;
      } else {
        others.accept(new BulkRow(answered + row, sent.rows().get(row), result));
      }
    }
    answered += results.size();
  }
}

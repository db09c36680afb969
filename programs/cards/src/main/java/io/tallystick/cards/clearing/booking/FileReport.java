package io.tallystick.cards.clearing.booking;

import io.tallystick.base.Checks;
import io.tallystick.cards.clearing.dispute.DisputeChains;
import io.tallystick.cards.clearing.fee.SchemeFees;
import io.tallystick.cards.scheme.event.clearing.DisputeStep;
import io.tallystick.cards.scheme.event.clearing.FileFinished;
import io.tallystick.cards.scheme.file.CurrencyTotal;
import io.tallystick.cards.scheme.file.Judged;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.cards.scheme.presentment.RecordTransfers;
import io.tallystick.cards.scheme.presentment.TakenFile;
import io.tallystick.cards.scheme.window.WindowClock;
import io.tallystick.program.ledger.LedgerLookups;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Passes on the results of a file's records in their order, however they arrive, and adds up what
 * has cleared. Not thread-safe.
 */
final class FileReport {
  /** Each report reads whether a window was closed, so results are passed on in thousands. */
  private static final int TOGETHER = 4_096;

  private final LedgerLookups ledger;
  private final WindowClock windows;
  private final SchemeFees fees;
  private final ClearedRecords out;
  private final DisputeChains chains = new DisputeChains();
  private final Deque<Integer> lines = new ArrayDeque<>();
  private final Map<Integer, Judged> results = new HashMap<>();
  private final SortedMap<String, CurrencyTotal> cleared = new TreeMap<>();
  private long accepted;
  private long rejected;

  /**
   * @param fees receives each presentment that has cleared
   */
  FileReport(LedgerLookups ledger, WindowClock windows, SchemeFees fees, ClearedRecords out) {
    this.ledger = ledger;
    this.windows = windows;
    this.fees = fees;
    this.out = out;
  }

  /** Takes the next lines. Those that are rejected have their result already. */
  void expect(List<Judged> next) throws IOException {
    next.forEach(line -> lines.add(line.line()));
    add(Judged.only(Rejection.class, next));
  }

  /** The number of lines that were expected and are not passed on yet. */
  int waiting() {
    return lines.size();
  }

  void add(List<? extends Judged> some) throws IOException {
    some.forEach(result -> results.put(result.line(), result));
    if (results.size() >= TOGETHER) {
      flush();
    }
  }

  /** Passes on the results up to the first line that has none. */
  private void flush() throws IOException {
    List<Judged> ready = new ArrayList<>();
    while (!lines.isEmpty() && results.containsKey(lines.peek())) {
      ready.add(results.remove(lines.remove()));
    }
    // The latest first, so that the others require no request.
    ready.stream()
        .mapToLong(FileReport::settledNs)
        .filter(ns -> ns > 0)
        .max()
        .ifPresent(windows::windowOf);
    for (Judged result : ready) {
      if (result instanceof Booking booking) {
        report(booking);
      } else if (result instanceof DisputeBooking.Booked booked) {
        report(booked);
      } else {
        rejected++;
        out.rejected((Rejection) result);
      }
    }
  }

  /** In nanoseconds since 1970; 0 for a rejection. */
  private static long settledNs(Judged result) {
    if (result instanceof Booking booking) {
      return booking.cleared().principal().timestampNs();
    }
    return result instanceof DisputeBooking.Booked booked ? booked.state().bookedNs() : 0;
  }

  private void report(Booking booking) throws IOException {
    RecordTransfers transfers = booking.transfers;
    Presentment record = booking.record();
    BookingState.Cleared result = booking.cleared();
    boolean isDebit = record.kind().isDebit() != record.reversal();
    accepted++;
    cleared.merge(
        record.currency(),
        CurrencyTotal.of(record.currency(), isDebit, record.amount()),
        CurrencyTotal::plus);
    transfers
        .transaction()
        .ifPresent(one -> fees.add(one, record.amount(), transfers.issuer(), transfers.acquirer()));
    // The issuer ends its own hold by the network id, so it gets only one that was verified.
    OptionalLong networkId =
        booking.isRoutedSale ? OptionalLong.of(result.note().networkId()) : booking.refundId;
    out.accepted(
        networkId.isPresent()
            ? transfers.with(record.withNetworkId(networkId.getAsLong()))
            : transfers,
        ledger.publicId(result.principal().id()),
        windows.windowOf(result.principal().timestampNs()));
    if (result.mode() == CardSide.Mode.KEPT || booking.isRoutedSale) {
      out.matched(transfers, result.note());
    }
    if (result.exemption().isPresent()) {
      out.exempted(transfers, result.exemption().get());
    }
    for (DisputeStep step : result.openCases()) {
      out.refundedInDispute(record, step);
    }
  }

  /** A step is in no total of a currency. */
  private void report(DisputeBooking.Booked booked) throws IOException {
    DisputeStep step = booked.state().step();
    accepted++;
    out.disputed(
        step,
        ledger.publicId(chains.amountId(step)),
        windows.windowOf(settledNs(booked)),
        booked.sale().feesOfSender(step));
    if (booked.unbooked().isPresent()) {
      out.unbooked(step, booked.unbooked().get());
    }
  }

  /** Passes on the remaining results, and returns the file's totals. */
  FileFinished finish(TakenFile file) throws IOException {
    flush();
    Checks.that(lines.isEmpty(), "every line has a result");
    return new FileFinished(
        file.member(), file.sequence(), accepted, rejected, List.copyOf(cleared.values()));
  }
}

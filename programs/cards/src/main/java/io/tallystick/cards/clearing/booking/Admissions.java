package io.tallystick.cards.clearing.booking;

import io.tallystick.cards.scheme.error.ClearingError;
import io.tallystick.cards.scheme.event.clearing.FileReferred;
import io.tallystick.cards.scheme.event.clearing.SaleReferred;
import io.tallystick.cards.scheme.event.clearing.SalesAdmitted;
import io.tallystick.cards.scheme.file.CurrencyTotal;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.ledger.Lookups;
import io.tallystick.cards.scheme.presentment.TakenFile;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.window.FourEyes;
import io.tallystick.cards.scheme.window.OpenWindows;
import io.tallystick.program.currency.Money;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.RequestState;
import io.tallystick.program.treasury.Treasury;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Lets two people admit the sales of a file that a suspension has stopped. The file keeps its
 * result, so the acquirer sends them again in a new one. Not thread-safe.
 */
public final class Admissions {
  private final Ledger ledger;
  private final Ids ids = new Ids();

  /** How far the admission of a file's sales has come. */
  public enum State {
    /** It was not requested, or the request has expired. */
    OPEN,
    WAITING,
    DECLINED,
    ADMITTED
  }

  public Admissions(Ledger ledger) {
    this.ledger = ledger;
  }

  /** Adds up what all runs of a file have referred, once each of its lines has a result. */
  void storeTotals(TakenFile file) {
    if (!referred(List.of(file.name())).isEmpty()) {
      return;
    }
    Map<String, CurrencyTotal> totals = new TreeMap<>();
    forEachSale(
        file.id(),
        file.takenNs(),
        sale -> totals.merge(sale.currency(), sale.total(), CurrencyTotal::plus));
    long count = totals.values().stream().mapToLong(CurrencyTotal::count).sum();
    if (count > 0) {
      FileReferred referred =
          new FileReferred(
              file.member(), file.sequence(), file.takenNs(), count, List.copyOf(totals.values()));
      Answers.allSettled(ledger.submit(List.of(referred.posting(ids))).join());
    }
  }

  private void forEachSale(Id file, long takenNs, Consumer<SaleReferred> each) {
    ledger.forEach(
        Query.of(Code.SALE_REFERRED).with(file).between(takenNs, Long.MAX_VALUE),
        row -> SaleReferred.read(row).ifPresent(each));
  }

  /**
   * The files whose sales a file may repeat. Later approvals do not count, so every run has the
   * same result.
   */
  List<FileReferred> inForce(TakenFile file) {
    long fromNs = file.takenNs() - SalesAdmitted.VALID.toNanos();
    return ledger.find(Query.of(Code.SALES_ADMITTED).between(fromNs, file.takenNs())).stream()
        .flatMap(row -> SalesAdmitted.read(row).stream())
        .map(SalesAdmitted::file)
        .filter(earlier -> earlier.member().equals(file.member()))
        .toList();
  }

  /**
   * Those of some files that have referred sales.
   *
   * @param files names such as {@code A/1}
   */
  public List<FileReferred> referred(List<String> files) {
    return Lookups.settled(ledger, files, name -> FileReferred.id(name, ids)).values().stream()
        .flatMap(row -> FileReferred.read(row).stream())
        .toList();
  }

  public State state(FileReferred file) {
    if (ledger.awaitingApproval().stream()
        .flatMap(row -> SalesAdmitted.read(row).stream())
        .anyMatch(request -> request.file().equals(file))) {
      return State.WAITING;
    }
    Treasury.Booking booking = booking(file, "");
    if (new Treasury(ledger).isBooked(booking)) {
      return State.ADMITTED;
    }
    List<Posting> chain = FourEyes.typed(booking.row().apply(0), List.of(), ids);
    return ledger.requestState(chain) == RequestState.DECLINED ? State.DECLINED : State.OPEN;
  }

  /** Requests the admission. A second person approves it. */
  public PaymentOutcome request(FileReferred file, String who) {
    return switch (state(file)) {
      // A repeat would state other figures, and so be taken for another request.
      case WAITING -> PaymentOutcome.WAITING;
      case ADMITTED -> PaymentOutcome.DONE_BEFORE;
      case OPEN, DECLINED ->
          FourEyes.request(ledger, booking(file, who), evidence(file), row -> List.of());
    };
  }

  private Treasury.Booking booking(FileReferred file, String who) {
    return new Treasury.Booking(
        attempt -> new SalesAdmitted(file, who).posting(attempt, ids),
        () ->
            ClearingError.REQUEST_WAITING.error(
                "another request for " + file.name() + " waits: approve or decline that one first"),
        Answers::refused);
  }

  /** The totals by cause, and the standing of the suspended members. */
  private Evidence evidence(FileReferred file) {
    record Cause(String member, String currency, String text) {}
    Map<Cause, CurrencyTotal> totals = new LinkedHashMap<>();
    forEachSale(
        ids.file(file.member(), file.sequence()),
        file.takenNs(),
        sale ->
            totals.merge(
                new Cause(sale.suspended(), sale.currency(), sale.cause()),
                sale.total(),
                CurrencyTotal::plus));
    OpenWindows windows = new OpenWindows(ledger, new Catalogue(ledger));
    List<String> sentences = new ArrayList<>();
    Set<String> standings = new TreeSet<>();
    totals.forEach(
        (cause, total) -> {
          String currency = cause.currency();
          sentences.add(
              "%s (%s of the sales, for %s)."
                  .formatted(cause.text(), total.count(), Money.named(total.debits(), currency)));
          SecuredDebts standing = SecuredDebts.read(ledger, windows, cause.member(), currency);
          standings.add(
              "%s has collateral of %s, and owes %s."
                  .formatted(
                      cause.member(),
                      Money.named(standing.collateral(), currency),
                      Money.named(standing.owed(), currency)));
        });
    sentences.addAll(standings);
    return new Evidence(sentences);
  }
}

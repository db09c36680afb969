package io.tallystick.cards.clearing.booking;

import io.tallystick.base.Lazy;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.clearing.FileReferred;
import io.tallystick.cards.scheme.event.clearing.SaleExempted;
import io.tallystick.cards.scheme.event.clearing.SaleReferred;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.ledger.Lookups;
import io.tallystick.cards.scheme.presentment.Original;
import io.tallystick.cards.scheme.presentment.Originals;
import io.tallystick.cards.scheme.presentment.RecordTransfers;
import io.tallystick.cards.scheme.presentment.TakenFile;
import io.tallystick.cards.scheme.window.OpenWindows;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides on the sales of one file whose acquirer or issuer is suspended. Such a sale clears if it
 * has an {@linkplain Admissions admission}, is among the {@link EarlierSales}, or presents an
 * approval. Any other is rejected and referred to the operator. Not thread-safe.
 */
final class SuspendedSales {
  /** From an issuer's suspension to the acceptance of the last file with earlier sales. */
  private static final Duration GRACE = Duration.ofDays(7);

  private static final SaleExempted ADMITTED = new SaleExempted(SaleExempted.Basis.ADMITTED);

  private final Ledger ledger;
  private final OpenWindows windows;
  private final TakenFile file;
  private final Clearing rules;
  private final SuspensionTimes times;
  private final Admissions admissions;
  private final Lazy<List<FileReferred>> admitted;
  private final Ids ids = new Ids();

  private boolean mayHaveReferred;

  SuspendedSales(
      Ledger ledger, OpenWindows windows, TakenFile file, Clearing rules, SuspensionTimes times) {
    this.ledger = ledger;
    this.windows = windows;
    this.file = file;
    this.rules = rules;
    this.times = times;
    this.admissions = new Admissions(ledger);
    this.admitted = new Lazy<>(() -> admissions.inForce(file));
  }

  /**
   * Clears the earlier sales, and gives each other sale of a suspended member its exemption or its
   * rejection.
   *
   * @param bookings any records whose cards were sought
   */
  void decide(List<Booking> bookings) {
    List<Booking> sales =
        bookings.stream()
            .filter(one -> rules.suspendedParty(one.transfers).isPresent())
            .collect(Collectors.toCollection(ArrayList::new));
    if (sales.isEmpty()) {
      return;
    }
    mayHaveReferred = true;
    for (FileReferred earlier : admitted.get()) {
      Set<Booking> found =
          Lookups.settled(ledger, sales, sale -> referralId(earlier.takenNs(), sale)).keySet();
      found.forEach(sale -> sale.moveTo(sale.clearable().exempt(ADMITTED)));
      sales.removeAll(found);
    }
    sales.stream()
        .filter(sale -> whyNotEarlier(sale).isEmpty())
        .collect(Collectors.groupingBy(this::key, LinkedHashMap::new, Collectors.toList()))
        .forEach((key, some) -> new EarlierSales(ledger, windows, file, key).book(some));
    sales.removeIf(sale -> !sale.isClearable());
    Map<String, Original> cleared =
        new Originals(ledger).find(sales.stream().map(sale -> sale.record().arn()).toList());
    for (Booking sale : sales) {
      if (cleared.containsKey(sale.record().arn())) {
        // If it was this very line, the stored decision refuses the rejection.
        sale.moveTo(sale.clearable().unlessApproved(sale.duplicate()));
      } else {
        refer(sale, whyNotEarlier(sale).orElse(SaleReferred.Reason.COLLATERAL));
      }
    }
  }

  private Optional<SaleReferred.Reason> whyNotEarlier(Booking sale) {
    if (rules.suspendedParty(sale.transfers).orElseThrow().equals(file.member())) {
      return Optional.of(SaleReferred.Reason.ACQUIRER);
    }
    // The network knows every approval on these cards.
    if (sale.card().mode() == CardSide.Mode.KEPT || sale.isRoutedSale) {
      return Optional.of(SaleReferred.Reason.HOLD);
    }
    if (sale.record().fields().field(Field.AUTHORISATION).isBlank()) {
      return Optional.of(SaleReferred.Reason.CODE);
    }
    Instant since = Instant.ofEpochSecond(0, sinceNs(sale.transfers));
    if (file.taken().isAfter(since.plus(GRACE))) {
      return Optional.of(SaleReferred.Reason.LATE);
    }
    LocalDate day = LocalDate.ofInstant(since, ZoneOffset.UTC);
    return sale.record().date().isBefore(day)
        ? Optional.empty()
        : Optional.of(SaleReferred.Reason.DATE);
  }

  private EarlierSales.Key key(Booking sale) {
    String issuer = sale.transfers.issuer();
    return new EarlierSales.Key(issuer, times.sinceNs(issuer), sale.record().currency());
  }

  /** See {@link SuspensionTimes#sinceNs(RecordTransfers)}. */
  long sinceNs(RecordTransfers sale) {
    return times.sinceNs(sale);
  }

  private void refer(Booking sale, SaleReferred.Reason reason) {
    Presentment record = sale.record();
    SaleReferred referred =
        new SaleReferred(
            record.arn(),
            record.amount(),
            record.currency(),
            rules.suspendedParty(sale.transfers).orElseThrow(),
            reason);
    String why = referred.cause() + "; if the network admits the sale, send it again in a new file";
    Rejection rejection = Rejection.of(record, Field.CARD, CardError.MEMBER_SUSPENDED, why);
    Posting referral =
        referred.posting(referralId(file.takenNs(), sale)).with(file.userData(sale.line()));
    sale.moveTo(sale.clearable().referred(rejection, referral));
  }

  private Id referralId(long takenNs, Booking sale) {
    return SaleReferred.id(takenNs, sale.record().fields(), sale.transfers.issuer(), ids);
  }

  /** Follows the file's last record. */
  void finish() {
    if (mayHaveReferred) {
      admissions.storeTotals(file);
    }
  }
}

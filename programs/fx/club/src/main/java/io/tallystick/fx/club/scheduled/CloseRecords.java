package io.tallystick.fx.club.scheduled;

import io.tallystick.fx.club.day.DayClose;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.event.day.LongBalance;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.ledger.Ledger;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** The ledger's records of a scheduled or manual close, for its report and pay-outs. */
public final class CloseRecords {
  private final DayRecords records;

  public CloseRecords(Ledger ledger) {
    this.records = new DayRecords(ledger);
  }

  /** Closes a value date. Under the table {@code day}, a server then reports and pays out. */
  public DayClose close(ClubDesk desk, LocalDate valueDate) {

    boolean isOpen = desk.openDays().contains(valueDate);
    if (isOpen && desk.rules().hours().isPresent() && !records.isScheduled(valueDate)) {
      records.schedule(valueDate);
    }
    DayClose close = desk.closeDay(valueDate);
    if (isOpen) {
      keepBack(desk, valueDate);
    }
    return close;
  }

  /** Records what the latest close keeps back. The first record stands. */
  void keepBack(ClubDesk desk, LocalDate valueDate) {
    if (desk.defaults().lastEnded().equals(Optional.of(valueDate))) {
      List<LongBalance> kept =
          desk.defaults().payOuts().payable().stream()
              .filter(one -> one.keptBack() > 0)
              .map(one -> new LongBalance(one.bank(), one.currency(), one.keptBack()))
              .toList();
      if (!kept.isEmpty()) {
        records.keepBack(valueDate, kept);
      }
    }
  }

  /** Whether a server pays out after this close. Only the latest close has pay-outs. */
  public boolean hasPayOuts(ClubDesk desk, LocalDate valueDate) {
    return desk.defaults().lastEnded().equals(Optional.of(valueDate))
        && records.isScheduled(valueDate);
  }

  /** As of the first close of the value date that kept anything back. */
  public List<LongBalance> keptBack(LocalDate valueDate) {
    return records.keptBack(valueDate);
  }

  /**
   * The automatic pay-outs of a close, made or not.
   *
   * @param fixedNs when their amounts were fixed, in nanoseconds since 1970
   */
  public record Fixed(List<PayOut> payOuts, long fixedNs) {}

  /** Empty until a server has fixed the pay-outs of the latest close. */
  public Optional<Fixed> latestPayOuts(ClubDesk desk) {
    return desk.defaults()
        .lastEnded()
        .map(date -> records.lastRound(date, desk.isClosed(date)))
        .filter(records::isFixed)
        .map(round -> new Fixed(records.payOuts(round), records.fixedNs(round)));
  }
}

package io.tallystick.nostro.payout;

import io.tallystick.nostro.event.order.PayOutFileDue;
import io.tallystick.nostro.event.order.PayOutFileStep;
import io.tallystick.nostro.event.order.PayOutFileStep.Kind;
import io.tallystick.nostro.money.Approvals;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.KeptTransfers;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The pay-outs that are booked, but whose order or advice is not known to be written. The retry,
 * the alarm and the console's tasks all read this list. It follows from the ledger alone, so it
 * survives the loss of the booker's machine. Thread-safe.
 */
public final class UnwrittenFiles {
  /** After this time without a file, the process that booked a pay-out is taken to have ended. */
  public static final Duration BOOKERS_TIME = Duration.ofMinutes(1);

  /** Stands for the booker of a pay-out that a release up to 0.6 has booked. */
  private static final long FORMER_BOOKER = 0;

  private final MemberMoney money;
  private final Ledger ledger;

  /**
   * @param entry the transfer that has put it on the list
   */
  public record Unwritten(PayOutFileDue file, Settled entry) {
    public PayOut payOut() {
      return file.payOut();
    }

    boolean isLeftToBooker(Instant now) {
      return now.isBefore(entry.time().plus(BOOKERS_TIME));
    }
  }

  public UnwrittenFiles(MemberMoney money) {
    this.money = money;
    this.ledger = money.ledger();
  }

  /** Oldest first. */
  public List<Unwritten> all() {
    // Card clearing and the currency desk may share a ledger.
    String debited = money.none().debit();
    Feed feed =
        Feed.ofCodes(Codes.PAY_OUT_FILE).where(row -> row.movement().debit().equals(debited));
    KeptTransfers records =
        money
            .books()
            .kept(
                ledger,
                "unwritten-files-1/" + money.program(),
                feed,
                rows -> among(rows).stream().map(Unwritten::entry).toList());
    return among(records.between(0, Long.MAX_VALUE));
  }

  private static List<Unwritten> among(List<Settled> records) {
    Map<PayOut, Unwritten> open = new LinkedHashMap<>();
    for (Settled row : records) {
      PayOutFileDue.read(row).ifPresent(due -> open.put(due.payOut(), new Unwritten(due, row)));
      PayOutFileStep.read(row)
          .filter(step -> step.kind() == Kind.WRITTEN)
          .ifPresent(written -> open.remove(written.payOut()));
    }
    return List.copyOf(open.values());
  }

  /**
   * Whether only a person may write the file. A recovery may have lost the record that it was
   * written, and an advice cannot be marked as a possible duplicate.
   */
  public boolean leavesFileToOperator(Unwritten one) {
    return one.file().isAdvice() && isBeforeRecovery(one.entry());
  }

  boolean isBeforeRecovery(Settled transfer) {
    return ledger
        .lastRestore()
        .filter(restore -> restore.covers(transfer.timestampNs()))
        .isPresent();
  }

  /** Looks one pay-out up by its ids. A withdrawal may have taken the id of an advice's entry. */
  boolean contains(PayOut payOut) {
    return Stream.of(false, true)
            .map(isAdvice -> new PayOutFileDue(payOut, isAdvice, FORMER_BOOKER).id(money.ids()))
            .anyMatch(id -> ledger.find(id).flatMap(PayOutFileDue::read).isPresent())
        && ledger.find(new PayOutFileStep(Kind.WRITTEN, payOut).id(money.ids())).isEmpty();
  }

  boolean wasEntered(PayOut payOut, boolean isAdvice) {
    return ledger
        .find(new PayOutFileDue(payOut, isAdvice, FORMER_BOOKER).id(money.ids()))
        .isPresent();
  }

  /** Enters a pay-out that was booked without an entry. */
  void enter(PayOut payOut, boolean isAdvice) {
    Posting row =
        new PayOutFileDue(payOut, isAdvice, FORMER_BOOKER).posting(money.ids(), money.none());
    Approvals.record(money, row, "the record of an unwritten file");
  }

  /** Whether this call is the first to begin a file that its booker has left to the server. */
  boolean begin(Unwritten one) {
    if (!one.file().isLeftToServer() || isBeforeRecovery(one.entry())) {
      return false;
    }
    Posting row = new PayOutFileStep(Kind.BEGUN, one.payOut()).posting(money.ids(), money.none());
    return ledger.submit(List.of(row)).join().get(0).isCreated();
  }

  void remove(PayOut payOut) {
    Posting row = new PayOutFileStep(Kind.WRITTEN, payOut).posting(money.ids(), money.none());
    Approvals.record(money, row, "the record of a written file");
  }
}

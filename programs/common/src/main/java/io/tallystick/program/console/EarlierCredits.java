package io.tallystick.program.console;

import io.tallystick.program.console.action.Precedent;
import io.tallystick.program.event.Event;
import io.tallystick.program.event.EventReader;
import io.tallystick.program.event.ProgramEvents;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.LedgerSearches;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.program.ledger.WaitingRow;
import io.tallystick.program.treasury.EqualPayIns;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * The waiting and the recent transfers of one code, such as pay-ins. A suggested reference moves on
 * once it is used, so it cannot stop a repeat: the requester's dialog lists these instead.
 */
public final class EarlierCredits {
  private static final int ROWS_MAX = 5_000;
  private static final String WAITING = "awaits approval";

  private final List<WaitingRow> waiting;
  private final List<Settled> booked;
  private final PageClock clock;
  private final EventReader events;

  /**
   * @param state ends a sentence about it
   */
  private record Credit(long amount, Event event, String state) {
    String text(LongFunction<Cell> money) {
      return money.apply(amount).phrase() + ' ' + state + ". " + event.text();
    }
  }

  /**
   * Reads the booked pay-ins.
   *
   * @param waiting from {@link Ledger#awaitingApproval}. Read first, so that a request that is
   *     approved meanwhile is not missed
   */
  public EarlierCredits(
      LedgerSearches ledger, List<WaitingRow> waiting, int code, PageClock clock) {
    this(ledger, waiting, code, clock, ProgramEvents::read);
  }

  /** The same for credits of another kind, whose events this reader knows. */
  public EarlierCredits(
      LedgerSearches ledger,
      List<WaitingRow> waiting,
      int code,
      PageClock clock,
      EventReader events) {
    this.events = EventReader.tolerant(events);
    this.waiting = waiting.stream().filter(row -> row.code() == code).toList();
    long fromNs = Math.max(0, ledger.newestNs() - EqualPayIns.RECENT.toNanos());
    this.booked = ledger.latest(Query.of(code).between(fromNs, Long.MAX_VALUE), ROWS_MAX);
    this.clock = clock;
  }

  private Stream<Credit> credit(TransferRow row, String state) {
    return events
        .read(row)
        .map(event -> new Credit(row.movement().amount(), event, state))
        .stream();
  }

  /** Newest first. */
  private Stream<Credit> of(String account) {
    return Stream.concat(
        waiting.stream()
            .filter(row -> row.credit().equals(account))
            .flatMap(row -> credit(row, WAITING)),
        booked.stream()
            .filter(row -> row.movement().credit().equals(account))
            .flatMap(row -> credit(row, "was booked at " + clock.text(row.time()))));
  }

  /**
   * The credits to an account, for an action with the field {@code amount}.
   *
   * @param selection the values of other fields that select this account
   */
  public List<Precedent> precedents(
      String account, Map<String, String> selection, LongFunction<Cell> money) {
    return of(account)
        .map(
            credit -> {
              Map<String, String> values = new HashMap<>(selection);
              values.put("amount", money.apply(credit.amount).number().toPlainString());
              return new Precedent(credit.text(money), values);
            })
        .toList();
  }
}

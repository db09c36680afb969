package io.tallystick.program.console;

import io.tallystick.program.console.action.Precedent;
import io.tallystick.program.ledger.EqualPayIns;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.LedgerSearches;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.ledger.WaitingRow;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * The waiting and the recent transfers of one code, such as pay-ins. A suggested reference moves on
 * once it is used, so it cannot stop a repeat: these are shown to requester and approver instead.
 */
public final class EarlierCredits {
  private static final int ROWS_MAX = 5_000;
  private static final String WAITING = "awaits approval";

  private final List<WaitingRow> waiting;
  private final List<Settled> booked;
  private final PageClock clock;

  /**
   * @param state ends a sentence about it
   */
  private record Credit(long amount, String note, String state) {
    String text(LongFunction<Cell> money) {
      return money.apply(amount).phrase() + ' ' + state + " (" + note + ").";
    }
  }

  /**
   * Reads the booked ones.
   *
   * @param waiting from {@link Ledger#awaitingApproval}. Read first, so that a request that is
   *     approved meanwhile is not missed
   */
  public EarlierCredits(
      LedgerSearches ledger, List<WaitingRow> waiting, int code, PageClock clock) {
    this.waiting = waiting.stream().filter(row -> row.code() == code).toList();
    long fromNs = Math.max(0, ledger.newestNs() - EqualPayIns.RECENT.toNanos());
    this.booked = ledger.latest(Query.of(code).between(fromNs, Long.MAX_VALUE), ROWS_MAX);
    this.clock = clock;
  }

  private static boolean isReported(String note) {
    return note.startsWith("bank:");
  }

  /** Newest first. */
  private Stream<Credit> of(String account) {
    return Stream.concat(
        waiting.stream()
            .filter(row -> row.credit().equals(account))
            .map(row -> new Credit(row.amount(), row.note(), WAITING)),
        booked.stream()
            .filter(row -> row.movement().credit().equals(account))
            .map(
                row ->
                    new Credit(
                        row.movement().amount(),
                        row.note(),
                        "was booked at " + clock.text(row.time()))));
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

  /** A warning for each waiting credit that has a twin: another of its account and amount. */
  public List<RequestRemark> repeats() {
    return waiting.stream()
        .filter(row -> !row.note().isEmpty())
        .flatMap(row -> repeats(row, row.credit(), row.amount()).stream())
        .toList();
  }

  /** A warning if a request that will credit an amount to an account has a twin. */
  public List<RequestRemark> repeats(WaitingRow request, String account, long amount) {
    return of(account)
        .filter(other -> other.amount == amount && !other.note.equals(request.note()))
        // A decision on the bank's entry excludes a waiting pay-in, or its evidence warns of it.
        .filter(
            other ->
                !other.state.equals(WAITING)
                    || !(isReported(other.note) || isReported(request.note())))
        .limit(1)
        .map(
            twin ->
                new RequestRemark(
                    request,
                    RequestRemark.Kind.REPEAT,
                    "It may be a repeat: the same amount " + twin.state + " (" + twin.note + ")."))
        .toList();
  }
}

package io.tallystick.queue.settle;

import io.tallystick.base.Checks;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import io.tallystick.queue.settle.chain.QueueAccounts;
import io.tallystick.queue.settle.chain.QueueCode;
import io.tallystick.queue.settle.chain.QueueIds;
import io.tallystick.queue.settle.event.PaymentSettled;
import io.tallystick.queue.settle.payment.Entry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;

/**
 * The chain that settles a set of payments atomically.
 *
 * <p>The ledger checks rows in sequence, so a circle of payments between empty accounts would fail
 * at the first one. Each payer therefore starts with an advance of its total from {@code lsm:C} and
 * returns it at the end, which succeeds only if the set is covered. The flag {@code
 * credits_must_not_exceed_debits} lets {@code lsm:C} go negative, but never positive. The last row
 * proves that every advance was returned: it moves what {@code lsm:C} still lacks from an account
 * that is always empty, so it fails unless that is 0.
 */
final class SettlementChain {
  /** Rows other than payments: two per payer, and the last. */
  private static final int ROWS_A_PAYER = 2;

  private static final int LAST_ROWS = 1;

  private SettlementChain() {}

  /** Whether this many payments and payers fit into one chain. */
  static boolean fits(int payments, int payers) {
    return payments + ROWS_A_PAYER * payers + LAST_ROWS <= Ledger.ROWS_MAX;
  }

  /**
   * Builds the rows.
   *
   * @param set payments of one currency
   * @param steps the number of the step that settles each payment
   * @param attempt from 0; it rises after each refusal that burnt an id
   */
  static List<Posting> of(
      Collection<Entry> set, ToIntFunction<Entry> steps, int attempt, QueueIds ids) {
    TreeMap<String, Long> sums = new TreeMap<>();
    StringBuilder key = new StringBuilder();
    for (Entry entry : set) {
      sums.merge(entry.payer(), entry.payment().amount(), Math::addExact);
      key.append(KeyedIds.hex(entry.id())).append('/').append(steps.applyAsInt(entry)).append(' ');
    }
    Checks.that(fits(set.size(), sums.size()), "a chain's rows fit into one body");
    String currency = set.iterator().next().payment().currency();
    String advancing = QueueAccounts.advancing(currency);
    Id digest = ids.digest(key.toString());
    List<Posting> rows = new ArrayList<>(set.size() + ROWS_A_PAYER * sums.size() + LAST_ROWS);
    List<Posting> returns = new ArrayList<>();
    for (Map.Entry<String, Long> sum : sums.entrySet()) {
      String payer = sum.getKey();
      Movement advance =
          new Movement(advancing, QueueAccounts.paying(payer, currency), sum.getValue(), currency);
      rows.add(
          Posting.of(ids.row(digest, attempt, "advance/" + payer), QueueCode.ADVANCE, advance));
      Id back = ids.row(digest, attempt, "back/" + payer);
      returns.add(Posting.of(back, QueueCode.ADVANCE_BACK, advance.back()));
    }
    set.forEach(
        entry -> rows.add(PaymentSettled.posting(entry, steps.applyAsInt(entry), digest, ids)));
    rows.addAll(returns);
    Movement lacking = new Movement(QueueAccounts.empty(currency), advancing, 1, currency);
    rows.add(Posting.of(ids.row(digest, attempt, "level"), QueueCode.LEVEL, lacking).asProbe());
    return Ops.chain(rows);
  }
}

package io.tallystick.cards.settlement.audit;

import io.tallystick.cards.scheme.card.FileApproval;
import io.tallystick.cards.scheme.event.cardholder.CardFileApproved;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * What approved files of cards may still fund. Fundings of earlier releases name no file, so the
 * approvals of those releases share one budget, under {@link Id#ZERO}.
 */
final class FundingBudgets {
  /** Stands for the currencies whose totals an approval had no room for. They have no limit. */
  private static final String UNSTATED = "";

  /** By the file's digest and by currency, in minor units. */
  private final Map<Id, Map<String, Long>> budgets = new LinkedHashMap<>();

  void approve(Settled request) {
    FileApproval approval = FileApproval.of(request);
    Id file = approval.isNamed() ? approval.digest() : Id.ZERO;
    CardFileApproved.read(request).ifPresent(approved -> add(file, approved));
  }

  private void add(Id file, CardFileApproved approved) {
    approved.totals().forEach(total -> add(file, total.currency(), total.funded()));
    if (approved.hasMore()) {
      add(file, UNSTATED, 0);
    }
  }

  private void add(Id file, String currency, long amount) {
    budgets.computeIfAbsent(file, any -> new TreeMap<>()).merge(currency, amount, Long::sum);
  }

  void end(Id file) {
    budgets.remove(file);
  }

  /** Whether a file's budget covers a funding, which then uses it. */
  boolean take(Id file, Movement funding) {
    Map<String, Long> left = budgets.getOrDefault(file, Map.of());
    if (left.getOrDefault(funding.ledger(), 0L) >= funding.amount()) {
      add(file, funding.ledger(), -funding.amount());
      return true;
    }
    boolean mayBeUnstated = file.equals(Id.ZERO) || !left.containsKey(funding.ledger());
    return mayBeUnstated && left.containsKey(UNSTATED);
  }
}

package io.tallystick.cards.settlement.audit;

import io.tallystick.cards.scheme.card.FileApproval;
import io.tallystick.cards.scheme.event.clearing.AuditFinding;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.ChainRow;
import io.tallystick.program.ledger.ForeignTransfer;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Projection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The credits that nothing backs, and that no two people have resolved. It applies what {@link
 * #event}, {@link #events} and {@link #releases} return.
 */
public final class UnbackedCredits implements Projection.State {
  /** In {@code user_data_32} of the event of a funding; its file is in {@code user_data_128}. */
  private static final int FUNDING = 1;

  private final Map<PublicId, ForeignTransfer> found = new LinkedHashMap<>();
  private final FundingBudgets budgets = new FundingBudgets();

  /** The event of a credit that no record backs. */
  public static Settled event(ChainAudit.Credit credit) {
    UserData data =
        credit.funding().map(file -> new UserData(file, 0, FUNDING)).orElse(UserData.NONE);
    return AuditFinding.row(credit.row(), data);
  }

  /** A chain's voids of stray holds. Chains contain no expiries. */
  public static List<Settled> releases(List<ChainRow> chain) {
    return chain.stream()
        .filter(ChainAudit::isOfStrayHold)
        .map(ChainRow::transfer)
        .filter(UnbackedCredits::isRelease)
        .toList();
  }

  private static boolean isRelease(Settled row) {
    return row.phase().type() == Phase.Type.VOID;
  }

  /** A chain's approvals of files of cards, ends of those, and resolutions. */
  public static List<Settled> events(List<ChainRow> chain) {
    return chain.stream()
        .filter(row -> row.isOwn() && row.transfer().movement().ledger().equals(Ops.LEDGER))
        .map(ChainRow::transfer)
        .filter(
            row ->
                row.code() == Code.CARD_LOAD
                    || (row.code() == Code.RESOLVED && ChainAudit.isApproved(chain)))
        .toList();
  }

  @Override
  public void apply(Settled event) {
    Movement moved = event.movement();
    if (isRelease(event)) {
      found.remove(event.phase().hold());
    } else if (!moved.ledger().equals(Ops.LEDGER)) {
      if (event.data().data32() != FUNDING || !budgets.take(event.data().data128(), moved)) {
        add(AuditFinding.credit(event));
      }
    } else if (event.code() == Code.RESOLVED) {
      found.remove(new PublicId(event.data().data128()));
    } else if (moved.debit().equals(Ops.CONTROL) && moved.amount() > 0) {
      budgets.approve(event);
    } else if (FileApproval.of(event).isNamed()) {
      budgets.end(FileApproval.of(event).digest());
    }
  }

  private void add(ForeignTransfer credit) {
    found.put(credit.id(), credit);
  }

  /** Oldest first. */
  public List<ForeignTransfer> all() {
    return List.copyOf(found.values());
  }
}

package io.tallystick.cards.clearing.refund;

import io.tallystick.cards.scheme.card.KeptCards;
import io.tallystick.cards.scheme.table.Cap;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.cards.scheme.window.Exposure;
import io.tallystick.program.ledger.Ledger;
import java.util.Optional;

/**
 * A member's limit for pay-outs and its use, in minor units.
 *
 * @param unfunded what the member owes beyond its funds; negative if it has more
 */
public record PayOutLimit(long stopAt, long unfunded) {
  /**
   * Unbacked sales must not free the funds behind a refund that a kept card may have spent, so they
   * do not count while such a refund is unsettled. An unstated limit only keeps the funds behind
   * refunds and original credits, so that it stops no pay-out of a member that mainly issues.
   *
   * @return empty if the pay-out has no limit
   */
  public static Optional<PayOutLimit> read(
      Ledger ledger, Tables tables, String member, String currency) {
    Optional<Cap> cap = tables.caps().ofRefunds(member, currency);
    if (cap.isEmpty()) {
      return Optional.empty();
    }
    Exposure exposure = Exposure.read(ledger, cap.get(), Ledger.NOW);
    boolean isUnstated = tables.caps().isUnstated(member, currency);
    if (!isUnstated && KeptCards.issuerAccounts(ledger, tables.members().values()).isEmpty()) {
      return Optional.of(new PayOutLimit(cap.get().stopAt(), exposure.unfunded()));
    }
    UnbackedSales.Unsettled unsettled = new UnbackedSales(ledger).read(member, currency);
    boolean hasCreditedKeptCards = unsettled.toKeptCards() > 0;
    if (isUnstated && !hasCreditedKeptCards && exposure.credits() <= unsettled.unbacked()) {
      return Optional.empty();
    }
    long unbacked = hasCreditedKeptCards ? Math.max(0, unsettled.unbacked()) : 0;
    return Optional.of(new PayOutLimit(cap.get().stopAt(), exposure.unfunded() + unbacked));
  }
}

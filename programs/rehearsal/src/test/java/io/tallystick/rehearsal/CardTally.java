package io.tallystick.rehearsal;

import io.tallystick.cards.scheme.file.Stage;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** What members and cards are due, by the tariffs of {@link Scheme} and the accepted records. */
final class CardTally {
  private final Map<String, Long> members = new HashMap<>();
  private final Map<String, Long> cards = new HashMap<>();

  /** What a member has earned in a currency; negative for what it has to pay. */
  long ofMember(String member, String currency) {
    return members.getOrDefault(member + currency, 0L);
  }

  /** A card's balance less its debt. */
  long ofCard(String card) {
    return cards.getOrDefault(card, 0L);
  }

  void fund(String card, long amount) {
    cards.merge(card, amount, Long::sum);
  }

  void clear(Sale sale) {
    sale.isCleared = true;
    charge(sale, sale.amount);
    move(
        sale.acquirer,
        Scheme.NETWORK,
        sale.currency,
        sale.amount * Scheme.SCHEME_FEE_PERMILLE / 1_000);
  }

  void refund(Sale refund) {
    fund(refund.card, refund.amount);
    move(refund.acquirer, refund.issuer, refund.currency, refund.amount);
  }

  /**
   * A step of a dispute.
   *
   * @param party the sender; of a decision, the winner
   */
  void dispute(Sale sale, Stage stage, String party, long amount) {
    boolean isIssuer = party.equals(sale.issuer);
    long chargedBack =
        switch (stage) {
          case CHARGEBACK -> amount;
          case REPRESENTMENT -> 0;
          case PRE_ARBITRATION, ARBITRATION -> sale.chargedBack;
          case ACCEPTANCE -> isIssuer ? 0 : amount;
          case DECISION -> isIssuer ? amount : 0;
        };
    charge(sale, sale.chargedBack - chargedBack);
    sale.chargedBack = chargedBack;
    sale.contested = amount;
    sale.stage = Optional.of(stage);
    if (stage == Stage.DECISION) {
      String loser = isIssuer ? sale.acquirer : sale.issuer;
      move(loser, Scheme.NETWORK, sale.currency, Scheme.ARBITRATION_FEE);
    }
  }

  private void charge(Sale sale, long amount) {
    fund(sale.card, -amount);
    move(
        sale.issuer,
        sale.acquirer,
        sale.currency,
        amount - amount * Scheme.INTERCHANGE_PERMILLE / 1_000);
  }

  void move(String payer, String payee, String currency, long amount) {
    members.merge(payer + currency, -amount, Long::sum);
    members.merge(payee + currency, amount, Long::sum);
  }
}

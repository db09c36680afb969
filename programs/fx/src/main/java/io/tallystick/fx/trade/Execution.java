package io.tallystick.fx.trade;

import java.time.LocalDate;

/**
 * An ExecID, or a venue's TradeID, together with a bank's terms. Allocations and the legs of a swap
 * may share an id, but not the terms.
 */
public final class Execution {
  private static final int HASH_DIGITS = 32;

  /** Tells a TradeID from an equal ExecID, which never has a control character. */
  private static final String DEAL = "deal\t";

  private static final String PARTS = "parts\t";

  private final MatchKey terms;
  private final String execId;
  private final boolean isOnlyResent;

  private Execution(MatchKey terms, String execId, boolean isOnlyResent) {
    this.terms = terms;
    this.execId = execId;
    this.isOnlyResent = isOnlyResent;
  }

  public static Execution of(Trade trade) {
    return new Execution(MatchKey.of(trade), trade.execId(), false);
  }

  static Execution ofDeal(Trade trade) {
    String dealId = trade.venueIds().dealId();
    return new Execution(MatchKey.of(trade), dealId.isEmpty() ? "" : DEAL + dealId, false);
  }

  /**
   * Stands for the trades of one deal in one direction, whatever their amounts. It is never claimed
   * on the ledger, and is not {@linkplain #isKnown known} for a trade without ids.
   */
  public static Execution partsOf(Trade trade) {
    String dealId = trade.venueIds().dealId();
    String id = dealId.isEmpty() ? trade.execId().split(" ", 2)[0] : DEAL + dealId;
    return new Execution(
        MatchKey.of(trade).withoutAmounts(), id.isEmpty() ? "" : PARTS + id, false);
  }

  /** Stands for all trades with these terms, whatever their ExecIDs. */
  static Execution any(Trade trade) {
    return new Execution(MatchKey.of(trade), "", false);
  }

  /** Stands for those of them whose report was flagged as resent. */
  static Execution anyResent(Trade trade) {
    return new Execution(MatchKey.of(trade), "", true);
  }

  boolean isOnlyResent() {
    return isOnlyResent;
  }

  boolean isOfDeal() {
    return execId.startsWith(DEAL);
  }

  boolean isOfParts() {
    return execId.startsWith(PARTS);
  }

  public boolean isKnown() {
    return !execId.isEmpty();
  }

  public LocalDate valueDate() {
    return terms.valueDate();
  }

  /** Part of stored ids: it must not change between releases. */
  public String digest() {
    return TradeId.hash(
        String.join(
            "\n",
            terms.party(),
            terms.counterparty(),
            terms.side().name(),
            terms.pair().base(),
            terms.pair().quote(),
            Long.toString(terms.baseAmount()),
            Long.toString(terms.quoteAmount()),
            terms.tradeDate().toString(),
            terms.valueDate().toString(),
            execId),
        HASH_DIGITS);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Execution that
        && terms.equals(that.terms)
        && execId.equals(that.execId)
        && isOnlyResent == that.isOnlyResent;
  }

  @Override
  public int hashCode() {
    return 31 * terms.hashCode() + execId.hashCode();
  }
}

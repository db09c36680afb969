package io.tallystick.fx.trades.book;

import java.time.LocalDate;

/**
 * An ExecID, or a venue's TradeID, together with a bank's terms. Allocations and the legs of a swap
 * may share an id, but not the terms.
 *
 * @param id empty if the trade has none, and for the kinds that ignore ids
 */
public record Execution(Kind kind, MatchKey terms, String id) {
  private static final int HASH_DIGITS = 32;

  /** Which trades an execution stands for. */
  enum Kind {
    /** Those with these terms and this ExecID. */
    EXEC_ID,
    /** Those with these terms and this TradeID. */
    DEAL_ID,
    /** Those of one deal in one direction, whatever their amounts: a block and its allocations. */
    PARTS,
    /** All with these terms. */
    TERMS,
    /** Those of them whose report was flagged as resent, or was a drop copy. */
    RESENT_TERMS,
    /** All of the bank with this ExecID, whatever their terms. Only the book has these. */
    EXEC_ID_ALONE,
    /** Those of them that came as drop copies. */
    DROP_COPY,
    /** The legs of drop copies of whole swaps that have these terms, whatever their amounts. */
    WHOLE_SWAP,
    /** The same for drop copies that are marked as one leg. */
    SINGLE_LEG;

    /** An ExecID has no control character, so the prefixes tell the other ids from it. */
    private String id(VenueIds ids) {
      return switch (this) {
        case EXEC_ID -> ids.execId();
        case DEAL_ID -> prefixed("deal\t", ids.dealId());
        case PARTS ->
            prefixed(
                "parts\t",
                ids.dealId().isEmpty() ? ids.execId().split(" ", 2)[0] : DEAL_ID.id(ids));
        case TERMS, RESENT_TERMS, WHOLE_SWAP, SINGLE_LEG -> "";
        case EXEC_ID_ALONE, DROP_COPY -> ids.execId().split(" ", 2)[0];
      };
    }

    private static String prefixed(String prefix, String id) {
      return id.isEmpty() ? "" : prefix + id;
    }

    boolean includes(Trade trade) {
      return switch (this) {
        case TERMS -> true;
        case RESENT_TERMS -> trade.isResent() || trade.isDropCopy();
        case DROP_COPY -> trade.isDropCopy();
        case WHOLE_SWAP -> trade.hasForm(VenueReport.Form.SWAP);
        case SINGLE_LEG -> trade.hasForm(VenueReport.Form.LEG);
        default -> !id(trade.venueIds()).isEmpty();
      };
    }

    Execution of(Trade trade) {
      if (this == EXEC_ID_ALONE || this == DROP_COPY) {
        return of(trade.party(), trade.venueIds());
      }
      MatchKey terms = MatchKey.of(trade);
      boolean ignoresAmounts = this == PARTS || this == WHOLE_SWAP || this == SINGLE_LEG;
      return new Execution(
          this, ignoresAmounts ? terms.withoutAmounts() : terms, id(trade.venueIds()));
    }

    /** For the kinds that ignore terms. */
    Execution of(String bank, VenueIds ids) {
      return new Execution(this, MatchKey.anyOf(bank), id(ids));
    }
  }

  public boolean isKnown() {
    return !id.isEmpty();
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
            id),
        HASH_DIGITS);
  }
}

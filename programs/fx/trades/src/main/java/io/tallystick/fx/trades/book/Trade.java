package io.tallystick.fx.trades.book;

import io.tallystick.fx.trades.error.TradeError;
import java.time.LocalDate;
import java.util.Optional;

/** One side of a trade, as captured by its party. */
public record Trade(
    TradeId id, String counterparty, Side side, Terms terms, References references, Origin origin) {

  private static final int LIKE_DIGITS = 16;

  public Trade {
    TradeId.requireBank(counterparty, "counterparty");
    if (counterparty.equals(id.bank())) {
      throw TradeError.COUNTERPARTY_IS_PARTY.field(
          "counterparty", counterparty, "the other bank of the trade");
    }
  }

  public Trade(TradeId id, String counterparty, Side side, Terms terms, References references) {
    this(id, counterparty, side, terms, references, Origin.NONE);
  }

  /** The party's own reference: the id, or the text whose hash is the id. */
  public String reference() {
    return origin.reference().isEmpty() ? id.id() : origin.reference();
  }

  /** The reference as its sender stated it, without the number that tells it from other venues'. */
  public String statedReference() {
    return ReferenceUses.stated(reference(), origin.report().map(VenueReport::number).orElse(1));
  }

  /** Empty if no FIX report stated one. */
  public String execId() {
    return venueIds().execId();
  }

  VenueIds venueIds() {
    return origin.report().map(VenueReport::ids).orElse(VenueIds.NONE);
  }

  boolean isReplay() {
    return origin.report().filter(one -> one.resent() == VenueReport.Resent.REPLAYED).isPresent();
  }

  public boolean isResent() {
    return origin.report().filter(VenueReport::isResent).isPresent();
  }

  boolean isDropCopy() {
    return origin.report().filter(VenueReport::isDropCopy).isPresent();
  }

  boolean hasForm(VenueReport.Form form) {
    return origin.report().filter(one -> one.form() == form).isPresent();
  }

  Trade tradedOn(LocalDate date) {
    Terms dated =
        new Terms(
            terms.pair(),
            terms.baseAmount(),
            terms.quoteAmount(),
            terms.rate(),
            date,
            terms.valueDate());
    return new Trade(id, counterparty, side, dated, references, origin);
  }

  /** This new trade as it is stored for a report. */
  Trade stored(String stated, VenueReport report) {
    String reference = ReferenceUses.numbered(stated, report.number());
    TradeId own = TradeId.ofReference(party(), reference);
    return new Trade(
        own,
        counterparty,
        side,
        terms,
        references,
        Origin.of(own, reference, "", "", Optional.of(report)).settledIn(origin.system()));
  }

  Trade settledIn(SettlementSystem system) {
    return system == origin.system()
        ? this
        : new Trade(id, counterparty, side, terms, references, origin.settledIn(system));
  }

  /** An equal trade that takes less memory: it uses the parts that its match states alike. */
  Trade sharingWith(Trade match) {
    return new Trade(
        id,
        counterparty,
        side,
        terms.equals(match.terms) ? match.terms : terms,
        references.equals(match.references) ? match.references : references,
        origin);
  }

  /** This trade with another amount to receive, in minor units. */
  Trade receiving(long amount) {
    if (amount == receivedAmount()) {
      return this;
    }
    Terms settling =
        new Terms(
            terms.pair(),
            side == Side.BUY ? amount : terms.baseAmount(),
            side == Side.BUY ? terms.quoteAmount() : amount,
            terms.rate(),
            terms.tradeDate(),
            terms.valueDate());
    return new Trade(id, counterparty, side, settling, references, origin);
  }

  /**
   * The amendment that gives this trade the terms of a counterpart. Its reference follows from the
   * two ids, so a repeat is recognised.
   */
  public TradeMessage amendmentLike(Trade theirs) {
    String amended = "like-" + TradeId.hash(id + " " + theirs.id, LIKE_DIGITS);
    Trade stated =
        new Trade(
            new TradeId(party(), amended),
            theirs.party(),
            theirs.side.mirrored(),
            theirs.terms,
            References.NONE);
    return TradeMessage.of(Action.AMEND, amended, reference(), stated)
        .via(TradeMessage.Local.FOR_UNMATCHED);
  }

  /** Whether the two are the legs of a swap, which may share a UTI. Either may be the near leg. */
  public boolean isSwapWith(Trade other) {
    return counterparty.equals(other.counterparty)
        && paidCurrency().equals(other.receivedCurrency())
        && receivedCurrency().equals(other.paidCurrency())
        && !terms.valueDate().equals(other.terms.valueDate());
  }

  /** The name in results, such as {@code A/17} or {@code A/FX/26/001}. Commands accept it. */
  public String label() {
    return party() + '/' + reference();
  }

  /** The trade that this one replaces, or was meant to. */
  public Optional<TradeId> replaces() {
    return origin.replaces().isEmpty()
        ? Optional.empty()
        : Optional.of(new TradeId(party(), origin.replaces()));
  }

  /** Whether another capture states the same trade, however it came to the desk. */
  public boolean isRestatedBy(Trade other) {
    return id.equals(other.id)
        && counterparty.equals(other.counterparty)
        && side == other.side
        && terms.equals(other.terms)
        && references.equals(other.references);
  }

  /** The bank that captured it. */
  public String party() {
    return id.bank();
  }

  /** The currency that the party pays. */
  public String paidCurrency() {
    return side == Side.BUY ? terms.pair().quote() : terms.pair().base();
  }

  /** Minor units that the party pays. */
  public long paidAmount() {
    return side == Side.BUY ? terms.quoteAmount() : terms.baseAmount();
  }

  /** The currency that the party receives. */
  public String receivedCurrency() {
    return terms.pair().other(paidCurrency());
  }

  /** Minor units that the party receives. */
  public long receivedAmount() {
    return side == Side.BUY ? terms.baseAmount() : terms.quoteAmount();
  }
}

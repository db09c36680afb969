package io.tallystick.fx.trades.booking;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.CaptureChecks;
import io.tallystick.fx.trades.book.Tolerance;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeRoom;
import io.tallystick.fx.trades.currency.AmountBound;
import io.tallystick.fx.trades.error.TradeError;
import io.tallystick.fx.trades.event.trade.TradeCaptured;
import io.tallystick.fx.trades.history.History;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.Posting;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;

/** Validates new trades: members, currencies, amounts, rates, dates, cut-offs and their number. */
public final class Admission {

  /** The limit on further references is that on places, divided by this. One takes 700 bytes. */
  private static final int PLACES_OF_REFERENCE = 2;

  private final CapturePolicy policy;
  private final DeskTables tables;
  private final CaptureChecks checks;
  private final PlausibleRates rates;
  private final History history;
  private final int placesMax;

  /**
   * @param placesMax the limit on open trades: see {@link TradeRoom}
   */
  public Admission(DeskRules rules, CapturePolicy policy, History history, int placesMax) {
    this.policy = policy;
    this.tables = rules.tables();
    this.checks = rules.checks();
    this.rates = new PlausibleRates(tables.rates(), rules.scales());
    this.history = history;
    this.placesMax = placesMax;
  }

  TradeRoom room() {
    return policy.shares(
        history.book().room(placesMax, policy.refusedDates(history.turns()), tolerance()));
  }

  /** References that are no trades have their own limit, so that they pass in a full book. */
  boolean hasRoomForReference(String bank) {
    return history
        .book()
        .amendments()
        .hasRoomForReference(bank, placesMax / PLACES_OF_REFERENCE, history.turns().closed());
  }

  void requireRoomForReference(String bank) {
    if (!hasRoomForReference(bank)) {
      throw TradeError.REFERENCES_LIMIT.error(
          "%s has used its share of the desk's limit of %d further references, and this message states no new terms: the trade and any pending change stay as they are. The operator can raise the desk's heap"
              .formatted(bank, placesMax / PLACES_OF_REFERENCE));
    }
  }

  /** Returns whether the trade is late, so that two people have to admit it. */
  boolean check(Trade trade, Arrival arrival) {
    tables.requireMember(trade.party());
    tables.requireMember(trade.counterparty());
    checkCurrency(tables, trade.paidCurrency());
    checkCurrency(tables, trade.receivedCurrency());
    AmountBound.check(trade.terms().baseAmount(), "base_amount");
    AmountBound.check(trade.terms().quoteAmount(), "quote_amount");
    checks.check(trade);
    boolean isLate = policy.check(trade, arrival, history.book());
    Optional<TallystickException> implausible = rates.refusal(trade.terms(), arrival.moment());
    if (implausible.isPresent()) {
      throw implausible.get();
    }
    if (policy.refusedDates(history.turns()).contains(trade.terms().valueDate())) {
      throw closed(trade.terms().valueDate());
    }
    checkNote(trade);
    return isLate;
  }

  boolean isImplausible(Trade trade, Instant moment) {
    return tables.instalments().containsKey(trade.paidCurrency())
        && tables.instalments().containsKey(trade.receivedCurrency())
        && rates.refusal(trade.terms(), moment).isPresent();
  }

  Tolerance tolerance() {
    return tables.tolerance();
  }

  boolean canStillMatch(Trade trade, Arrival arrival) {
    return (!checks.isTooLateToMatch(trade.terms(), arrival.moment()) || arrival.followsRecovery())
        && !history.turns().closed().contains(trade.terms().valueDate());
  }

  /** The refusal of a closed value date. */
  public static TallystickException closed(LocalDate valueDate) {
    return TradeError.VALUE_DATE_CLOSED.field(
        "value_date", valueDate.toString(), "this value date is closed: use a later one");
  }

  /** A note that is too long would cause the whole request to be refused. */
  private static void checkNote(Trade trade) {
    int bytes = new TradeCaptured(trade).noteBytes();
    if (bytes > Posting.NOTE_BYTES_MAX) {
      throw TradeError.REFERENCE_TOO_LONG.field(
          "uti",
          trade.references().uti(),
          "UTI and broker's reference are too long together: shorten one");
    }
  }

  /** Fails with {@code currency_unknown} unless this desk settles the currency. */
  public static void checkCurrency(DeskTables tables, String currency) {
    if (!tables.instalments().containsKey(currency)) {
      throw ProgramError.CURRENCY_UNKNOWN.field(
          "currency",
          currency,
          "currencies.csv does not list this currency: add it and load the tables again");
    }
  }

  List<Posting> records(TradeMessage message, TradeId side) {
    return policy.records(message, side);
  }
}

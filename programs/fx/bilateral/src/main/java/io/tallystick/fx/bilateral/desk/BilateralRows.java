package io.tallystick.fx.bilateral.desk;

import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.book.Receipt;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.rules.Draft;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The transfers of a bank's own desk, apart from its events.
 *
 * <p>A claim is a transfer of 0 that only takes an id. Chains that must exclude each other have the
 * same claim, so the ledger decides between them, even if one waits days for its approval.
 */
final class BilateralRows {
  /** With the longest ids, this many fit into a note. */
  private static final int TRADES_OF_NOTE = 24;

  private static final Ids IDS = new Ids();

  private BilateralRows() {}

  /** Each name is used once, also after its fixing has left the desk's memory. */
  static Id idOf(FixingName fixing) {
    return IDS.of("bilateral/fixing/" + fixing);
  }

  /**
   * A fixing with its trades, payables and receivables.
   *
   * @param key of the attempt, from which the ids of the money derive
   */
  static List<Posting> fixing(FixingEvent.Made terms, List<Draft.Line> lines, String key) {
    List<Posting> rows = new ArrayList<>(List.of(terms.posting(idOf(terms.fixing()))));
    for (List<Draft.Line> some :
        lines.stream()
            .collect(Collectors.groupingBy(Draft.Line::currency, TreeMap::new, Collectors.toList()))
            .values()) {
      for (int from = 0; from < some.size(); from += TRADES_OF_NOTE) {
        List<Draft.Line> part = some.subList(from, Math.min(some.size(), from + TRADES_OF_NOTE));
        Draft.Line first = part.get(0);
        rows.add(
            new FixingEvent.TradesListed(
                    terms.fixing(),
                    first.trade().party(),
                    ids(part, 1),
                    ids(part, -1),
                    first.currency())
                .posting(key));
      }
    }
    rows.addAll(amounts(terms, 1, key));
    return rows;
  }

  /** Voids a fixing whose trades have changed. It competes with the first order for one id. */
  static List<Posting> replacing(Fixing fixing, List<Trade> changed, String key) {
    List<String> currencies =
        fixing.terms().amounts().stream()
            .map(Amount::currency)
            .filter(one -> changed.stream().anyMatch(trade -> trade.terms().pair().has(one)))
            .toList();
    List<Posting> rows = new ArrayList<>();
    rows.add(new FixingEvent.Replaced(fixing.terms(), currencies).posting(key));
    rows.addAll(claimFirst(fixing));
    rows.addAll(amounts(fixing.terms(), -1, key));
    return rows;
  }

  private static List<String> ids(List<Draft.Line> lines, int sign) {
    return lines.stream()
        .filter(line -> line.sign() == sign)
        .map(line -> line.trade().id().id())
        .toList();
  }

  /**
   * @param sign 1 to book a fixing's amounts, -1 to reverse them
   */
  static List<Posting> amounts(FixingEvent.Made terms, int sign, String key) {
    return terms.amounts().stream()
        .filter(amount -> amount.minor() != 0)
        .map(
            amount ->
                Posting.of(
                    IDS.of(
                        "bilateral/amount/%s/%s/%s/%d"
                            .formatted(key, terms.fixing(), amount.currency(), sign)),
                    amount.minor() < 0 ? Code.PAYABLE : Code.RECEIVABLE,
                    from(
                        terms.fixing().counterparty(),
                        BilateralAccounts.traded(amount.currency()),
                        amount.with(sign * amount.minor()))))
        .toList();
  }

  /**
   * @param gain positive if the bank gains it, negative for a loss
   */
  static Posting writeOff(String counterparty, Amount gain, String key) {
    Movement movement = from(counterparty, BilateralAccounts.writtenOff(gain.currency()), gain);
    return Posting.of(IDS.of("bilateral/write-off/" + key), Code.WRITE_OFF, movement);
  }

  /** Debits a counterparty's account, or credits it if the amount is negative. */
  private static Movement from(String counterparty, String other, Amount amount) {
    Movement debit =
        new Movement(
            BilateralAccounts.of(counterparty, amount.currency()),
            other,
            amount.size(),
            amount.currency());
    return amount.minor() < 0 ? debit.back() : debit;
  }

  /** For a void, and for a fixing's first order or write-off. Empty once one of them has it. */
  static List<Posting> claimFirst(Fixing fixing) {
    return fixing.has(Fixing.Mark.BEGUN) || fixing.has(Fixing.Mark.VOID)
        ? List.of()
        : List.of(claim("first/" + fixing.name()));
  }

  /** For the next change of a payable or receivable. */
  static Posting claim(Fixing fixing, Leg leg) {
    return claim("leg/" + fixing.name() + '/' + leg.currency() + '/' + leg.changedNs());
  }

  /** For the next change of a receipt. */
  static Posting claim(Receipt receipt) {
    return claim("receipt/" + receipt.name() + '/' + receipt.changedNs());
  }

  /** For the affirmation of a side, and for a cancellation that comes before its approval. */
  static Posting claim(TradeId affirmed) {
    return claim("affirmation/" + affirmed);
  }

  private static Posting claim(String key) {
    return Posting.of(IDS.of("bilateral/claim/" + key), Code.BILATERAL, Accounts.none());
  }
}

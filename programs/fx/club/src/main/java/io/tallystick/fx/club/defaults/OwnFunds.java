package io.tallystick.fx.club.defaults;

import io.tallystick.fx.club.defaults.book.DefaultBook;
import io.tallystick.fx.club.event.defaults.OwnFundsCounted;
import io.tallystick.fx.club.event.defaults.StakeChanged;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.event.PayInTakenBack;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The parts of long balances that are not shared, because members have paid them in during the
 * shortage of their currency. A pay-in first repays the member's short position and debts. Trades,
 * covers and pay-outs then use the rest before any other part of the balance. The refund of a
 * failed pay-out is the member's own only as far as its pay-outs have used its own part. The rest
 * of the refund was a share, and is reserved again.
 *
 * @param atNs up to which transfers are counted, in nanoseconds since 1970
 * @param byMember minor units
 * @param withdrawn minor units of the own parts that were paid out and not refunded, by member
 * @param refunded minor units of shares that came back since the book's last count, by member
 */
record OwnFunds(
    String currency,
    long atNs,
    Map<String, Long> byMember,
    Map<String, Long> withdrawn,
    Map<String, Long> refunded) {
  /** Codes of the credits that bring cash. */
  private static final List<Integer> INFLOWS =
      List.of(Code.PAY_IN, Codes.BANK_MONEY, Codes.BANK_BACK);

  /** Of a currency that is not short. */
  static OwnFunds none(String currency) {
    return new OwnFunds(currency, 0, Map.of(), Map.of(), Map.of());
  }

  /**
   * Counts on from the book's last count of a short currency, or from the start of the shortage.
   */
  static OwnFunds count(DefaultContext desk, String currency) {
    long atNs = desk.ledger().newestNs();
    long countedNs = desk.book().countedNs(currency);
    long afterNs = countedNs > 0 ? countedNs : lastCalmNs(desk, currency);
    Map<String, Long> own = new TreeMap<>(desk.book().amounts(StakeChanged.Kind.OWN, currency));
    Map<String, Long> withdrawn =
        new TreeMap<>(desk.book().amounts(StakeChanged.Kind.WITHDRAWN, currency));
    Map<String, Long> refunded = new TreeMap<>();
    // Other members' accounts need not be read, and a payer's only from its first pay-in on.
    Map<String, Long> fromNs = new TreeMap<>();
    own.keySet().forEach(member -> fromNs.put(member, afterNs + 1));
    if (atNs > afterNs) {
      INFLOWS.stream()
          .flatMap(code -> desk.ledger().find(Query.of(code).between(afterNs + 1, atNs)).stream())
          .filter(row -> isInflow(row, currency))
          .forEach(
              row ->
                  fromNs.merge(
                      Accounts.memberOf(row.movement().credit()), row.timestampNs(), Math::min));
      fromNs.forEach(
          (member, firstNs) -> {
            long position = new PastPositions(desk).of(member, currency, firstNs - 1);
            Tally tally =
                new Tally(
                    member,
                    currency,
                    position,
                    own.getOrDefault(member, 0L),
                    withdrawn.getOrDefault(member, 0L));
            desk.ledger().transfersOf(tally.account, firstNs, atNs, tally::take);
            own.put(member, tally.own);
            withdrawn.put(member, tally.withdrawn);
            refunded.put(member, tally.refunded);
          });
    }
    return new OwnFunds(currency, atNs, own, withdrawn, refunded);
  }

  /** The latest inflow that left no shortage behind; 0 if there was none. */
  private static long lastCalmNs(DefaultContext desk, String currency) {
    PastPositions past = new PastPositions(desk);
    long calmNs = 0;
    for (int code : INFLOWS) {
      calmNs =
          past.newestFirst(code, calmNs)
              .filter(row -> isInflow(row, currency))
              .map(Settled::timestampNs)
              .filter(atNs -> !past.wasShortOf(currency, atNs))
              .findFirst()
              .orElse(calmNs);
    }
    return calmNs;
  }

  private static boolean isInflow(Settled row, String currency) {
    return row.movement().ledger().equals(currency) && Accounts.isBalance(row.movement().credit());
  }

  long of(String member) {
    return byMember.getOrDefault(member, 0L);
  }

  /** Adds the notes that make this the book's last count. */
  void record(Entries entries, DefaultBook book) {
    record(entries, book, StakeChanged.Kind.OWN, byMember);
    record(entries, book, StakeChanged.Kind.WITHDRAWN, withdrawn);
    entries.record(new OwnFundsCounted(currency, atNs));
  }

  /** Notes the amounts that differ from the recorded ones. A missing amount is 0. */
  private void record(
      Entries entries, DefaultBook book, StakeChanged.Kind kind, Map<String, Long> counted) {
    Map<String, Long> recorded = book.amounts(kind, currency);
    Map<String, Long> amounts = new TreeMap<>(counted);
    recorded.keySet().forEach(member -> amounts.putIfAbsent(member, 0L));
    amounts
        .entrySet()
        .removeIf(one -> one.getValue().equals(recorded.getOrDefault(one.getKey(), 0L)));
    amounts.forEach(
        (member, amount) -> entries.record(new StakeChanged(kind, member, currency, amount)));
  }

  /** Follows one member's balance, transfer by transfer. */
  private static final class Tally {
    private final String account;
    private final String debt;
    private long position;
    private long own;
    private long withdrawn;
    private long refunded;

    Tally(String member, String currency, long position, long own, long withdrawn) {
      this.account = Accounts.balance(member, currency);
      this.debt = Accounts.debt(member, currency);
      this.position = position;
      this.own = own;
      this.withdrawn = withdrawn;
    }

    void take(Settled row) {
      boolean keepsPosition =
          row.code() == Code.LIMIT
              || row.code() == Code.ADVANCE
              || row.movement().debit().equals(debt)
              || row.movement().credit().equals(debt);
      if (keepsPosition) {
        return;
      }
      long change = PastPositions.change(row, account);
      position += change;
      if (change > 0 && row.code() == Codes.BANK_BACK) {
        long ownPart = Math.min(change, withdrawn);
        withdrawn -= ownPart;
        own += ownPart;
        refunded += Math.max(0, Math.min(change - ownPart, position));
      } else if (change > 0 ? INFLOWS.contains(row.code()) : row.code() != Code.LOSS_SHARE) {
        // A loss share is set off against the unfunded part of the balance first.
        if (row.code() == Code.PAY_OUT && PayInTakenBack.read(row).isEmpty()) {
          withdrawn += Math.min(own, -change);
        }
        own += change;
      }
      own = Math.max(0, Math.min(own, position));
    }
  }
}

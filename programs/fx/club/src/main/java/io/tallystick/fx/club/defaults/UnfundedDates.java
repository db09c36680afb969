package io.tallystick.fx.club.defaults;

import io.tallystick.fx.club.event.defaults.DateHeld;
import io.tallystick.fx.club.event.defaults.DefaultEvents;
import io.tallystick.fx.trades.event.Turn;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.nostro.register.TakenBack;
import io.tallystick.program.event.PayInTakenBack;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.Stream;

/**
 * Finds the value dates that a bank funded with money that it could not keep: a pay-in which its
 * settlement bank has reversed since, or a balance which it owed as a loss share. Such a date
 * counts unless a later close found the bank able to pay all that it owed, with money that it kept.
 */
final class UnfundedDates {

  /** How far a pay-in and the bank's report of it can be apart. */
  private static final long LAG_NS = Duration.ofDays(45).toNanos();

  private final DefaultContext desk;
  private final String bank;
  private final PastPositions past;

  /** When short banks first kept value dates open. */
  private final Map<LocalDate, Long> heldNs = new HashMap<>();

  /** The first close of a value date, whether or not a short bank kept the date open. */
  private record Close(LocalDate valueDate, long atNs) {}

  /**
   * A reversed pay-in.
   *
   * @param sinceNs earlier than {@code paidInNs} if the pay-in repaid a short position
   */
  private record Reversal(
      String currency, long amount, long sinceNs, long paidInNs, long reversedNs) {
    boolean funded(long atNs) {
      return sinceNs < atNs && atNs < reversedNs;
    }
  }

  UnfundedDates(DefaultContext desk, String bank) {
    this.desk = desk;
    this.bank = bank;
    this.past = new PastPositions(desk);
    for (Settled row : desk.ledger().find(Query.of(Code.DEFAULT_RECORD))) {
      if (DefaultEvents.ofBook(row) instanceof DateHeld held) {
        heldNs.putIfAbsent(held.valueDate(), row.timestampNs());
      }
    }
  }

  /** The value dates at whose close the bank would have been short without that money. */
  List<LocalDate> shortDays() {
    long soundNs = lastCloseNs(atNs -> !past.wasShort(bank, atNs));
    List<Reversal> reversals = notMadeGood(soundNs);
    return closes(firstNs(reversals, soundNs))
        .filter(
            close -> lackedPayIn(close, reversals) || (close.atNs > soundNs && lackedShare(close)))
        .map(Close::valueDate)
        .toList();
  }

  private boolean lackedShare(Close close) {
    return desk.currencies().stream()
        .anyMatch(
            currency -> {
              long share = past.shareDue(bank, currency, close.atNs);
              return share > 0 && past.of(bank, currency, close.atNs) < share;
            });
  }

  private boolean lackedPayIn(Close close, List<Reversal> reversals) {
    return desk.currencies().stream()
        .anyMatch(currency -> lackedPayIn(currency, close.atNs, reversals));
  }

  /** Whether any of the pay-ins funded a position that would have been short without them. */
  private boolean lackedPayIn(String currency, long atNs, List<Reversal> reversals) {
    List<Reversal> funding =
        reversals.stream()
            .filter(one -> one.currency.equals(currency) && one.funded(atNs))
            .toList();
    long paidIn =
        funding.stream().filter(one -> one.paidInNs < atNs).mapToLong(Reversal::amount).sum();
    return !funding.isEmpty() && past.afterShares(bank, currency, atNs) < paidIn;
  }

  /**
   * The reversals after the last sound close, and the earlier ones that the bank made good with a
   * pay-in which is among them.
   */
  private List<Reversal> notMadeGood(long soundNs) {
    List<Reversal> found = new ArrayList<>(reversals(soundNs, Long.MAX_VALUE));
    long readNs = soundNs;
    while (firstNs(found, readNs) < readNs) {
      long firstNs = firstNs(found, readNs);
      for (Reversal earlier : reversals(firstNs, readNs)) {
        if (lackedPayIn(earlier.currency, earlier.reversedNs, found)) {
          found.add(earlier);
        }
      }
      readNs = firstNs;
    }
    return found;
  }

  private static long firstNs(List<Reversal> reversals, long latestNs) {
    return reversals.stream().mapToLong(Reversal::sinceNs).reduce(latestNs, Math::min);
  }

  /** The closes after a time; newest first, except that a held date comes when it was closed. */
  private Stream<Close> closes(long afterNs) {
    Stream<Close> stillHeld =
        desk.book().held().descendingSet().stream().map(date -> new Close(date, heldNs.get(date)));
    Stream<Close> closed =
        past.newestFirst(Code.TURN, afterNs)
            .filter(turn -> Turn.of(turn).kind() == Turn.Kind.CLOSE)
            .map(
                turn -> {
                  LocalDate date = Turn.of(turn).valueDate();
                  return new Close(date, heldNs.getOrDefault(date, turn.timestampNs()));
                });
    return Stream.concat(stillHeld, closed);
  }

  /** Newest first. Operators may also have assigned the reversal's debit to the bank. */
  private List<Reversal> reversals(long afterNs, long toNs) {
    return Stream.of(Code.PAY_OUT, Codes.BANK_MONEY)
        .flatMap(code -> find(code, afterNs + 1, toNs))
        .filter(row -> isOfBank(row.movement().debit()))
        .filter(row -> row.code() != Code.PAY_OUT || PayInTakenBack.read(row).isPresent())
        .flatMap(debit -> reversal(debit).stream())
        .sorted(Comparator.comparingLong(Reversal::reversedNs).reversed())
        .toList();
  }

  /** Of equal pay-ins, it took back the one that is nearest to the bank's report. */
  private Optional<Reversal> reversal(Settled debit) {
    Movement taken = debit.movement();
    long reportedNs = TakenBack.reportedNs(desk.ledger(), "fx", debit).orElse(debit.timestampNs());
    return Stream.of(Code.PAY_IN, Codes.BANK_MONEY)
        .flatMap(code -> find(code, Math.max(0, reportedNs - LAG_NS), debit.timestampNs()))
        .filter(row -> row.movement().credit().equals(taken.debit()))
        .filter(row -> row.movement().amount() == taken.amount())
        .min(Comparator.comparingLong(row -> Math.abs(row.timestampNs() - reportedNs)))
        .map(
            payIn ->
                new Reversal(
                    taken.ledger(),
                    taken.amount(),
                    fundedSinceNs(payIn),
                    payIn.timestampNs(),
                    debit.timestampNs()));
  }

  /** A late pay-in also funded the earlier closes whose short position it repaid. */
  private long fundedSinceNs(Settled payIn) {
    String currency = payIn.movement().ledger();
    long paidInNs = payIn.timestampNs();
    LongPredicate wasSound = atNs -> past.afterShares(bank, currency, atNs) >= 0;
    return wasSound.test(paidInNs - 1)
        ? paidInNs
        : lastCloseNs(atNs -> atNs < paidInNs && wasSound.test(atNs));
  }

  /** Of the closes that keep no date open; 0 if none qualifies. */
  private long lastCloseNs(LongPredicate qualifies) {
    return closes(0)
        .filter(close -> !desk.book().held().contains(close.valueDate))
        .mapToLong(Close::atNs)
        .filter(qualifies)
        .findFirst()
        .orElse(0);
  }

  private Stream<Settled> find(int code, long fromNs, long toNs) {
    return desk.ledger().find(Query.of(code).between(fromNs, toNs)).stream();
  }

  private boolean isOfBank(String account) {
    return Accounts.isBalance(account) && Accounts.memberOf(account).equals(bank);
  }
}

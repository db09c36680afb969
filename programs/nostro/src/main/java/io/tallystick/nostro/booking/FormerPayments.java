package io.tallystick.nostro.booking;

import io.tallystick.base.Lazy;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.LineRule;
import io.tallystick.nostro.match.NostroBooks;
import io.tallystick.nostro.match.NoticeRule;
import io.tallystick.nostro.match.Report;
import io.tallystick.nostro.match.Verdict;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.register.Registers;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Query;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Payments that were booked under a name which {@code nostros} no longer has, by releases that
 * allowed renaming. They do not state their bank account, so a report that resembles one is in
 * doubt. They precede everything under the present name, so later reports cause no search. Not
 * thread-safe.
 */
final class FormerPayments {
  /** The most days by which a report is dated after the load of its first notice. */
  private static final int AHEAD_DAYS_MAX = 31;

  private final NostroAccount account;
  private final BankTables tables;
  private final long beforeNs;

  /** By former name; read only once a report is old enough. */
  private final Lazy<Map<String, Former>> former = new Lazy<>(this::readFormer);

  private record Former(NoticeRule notices, List<BankPayment> unconfirmed) {}

  /** The payments booked until {@code beforeNs}, when the present name was first used. */
  FormerPayments(NostroAccount account, BankTables tables, long beforeNs) {
    this.account = account;
    this.tables = tables;
    this.beforeNs = beforeNs;
  }

  /** The former name under which a report's payment may be booked. */
  Optional<String> nameOf(Report report) {
    if (report.day() != Report.UNDATED && earliestNs(report.day()) > beforeNs) {
      return Optional.empty();
    }
    return former.get().entrySet().stream()
        .filter(one -> mayHave(one.getValue(), report))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private static boolean mayHave(Former books, Report report) {
    // FormerNames refuses the statements that were booked.
    return report.source().isNotice()
        ? books.notices().decide(report, List::of).kind() != Verdict.Kind.NEW
        : books.unconfirmed().stream().anyMatch(notice -> LineRule.mayConfirm(notice, report));
  }

  private static long earliestNs(long epochDay) {
    return TimeUnit.DAYS.toNanos(Math.max(0, epochDay - AHEAD_DAYS_MAX));
  }

  private Map<String, Former> readFormer() {
    Map<String, Former> byName = new LinkedHashMap<>();
    for (String name : names()) {
      NostroBooks books =
          new Registers(account.money()).recall(account.nostro().named(name)).books();
      Set<Long> amounts =
          books.payments().stream().map(BankPayment::amount).collect(Collectors.toSet());
      byName.put(name, new Former(new NoticeRule(books, amounts), books.awaitingStatement()));
    }
    return byName;
  }

  private Set<String> names() {
    String prefix = NostroAccount.bankPrefix(account.money());
    long fromNs = Math.min(earliestNs(account.nostro().from().toEpochDay()), beforeNs);
    Set<String> names = new TreeSet<>();
    account
        .ledger()
        .forEach(
            Query.of(Codes.BANK_ENTRY).between(fromNs, beforeNs),
            row -> {
              for (String name : List.of(row.movement().debit(), row.movement().credit())) {
                if (name.startsWith(prefix)
                    && row.movement().ledger().equals(account.nostro().currency())) {
                  names.add(name.substring(prefix.length()));
                }
              }
            });
    tables.nostros().forEach(present -> names.remove(present.name()));
    return names;
  }
}

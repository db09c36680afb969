package io.tallystick.program.remote;

import io.tallystick.client.BalanceSheet;
import io.tallystick.client.Balances;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Pages;
import io.tallystick.client.SettledTransfer;
import io.tallystick.client.TransferFlag;
import io.tallystick.client.TransferQuery;
import io.tallystick.program.ledger.AccountKind;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.ForeignActivity;
import io.tallystick.program.ledger.ForeignBook;
import io.tallystick.program.ledger.ForeignTransfer;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.Projection;
import io.tallystick.program.remote.OwnAccounts.Listed;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds foreign transfers on the programs' accounts, and reads balances without them. Thread-safe.
 *
 * <p>Programs move money only between their own accounts, so those of a currency add up to zero. A
 * member can only credit them, which always breaks that sum. History is therefore read only while
 * the sum is off, newest first and until the difference is explained. Operators and the programs'
 * own participant can also move money between two of the accounts, which {@link SuspectSearch}
 * finds.
 */
final class ForeignMoney {
  private final LedgerClient client;
  private final OwnAccounts own;
  private final Authorship authorship;
  private final SuspectTransfers suspects;
  private final SuspectTransfers ofAnybody;
  private final Projection<?> quarantines;
  private final ForeignBook book = new ForeignBook();

  private Map<String, Listed> accounts = Map.of();

  /** By currency, the time up to which the book has all foreign transfers. */
  private final Map<String, Long> scannedToNs = new HashMap<>();

  /** By currency, the latest time at which the sum was checked. */
  private final Map<String, Long> checkedNs = new HashMap<>();

  private int suspectsTaken;

  ForeignMoney(Ledger ledger, LedgerClient client, OwnAccounts own, Authorship authorship) {
    this.client = client;
    this.own = own;
    this.authorship = authorship;
    SuspectTransfers.Search quick =
        new SuspectTransfers.Search(
            period -> SuspectSearch.of(client, participant(), period),
            settled -> namesOwnAccount(settled) && !authorship.isOwn(settled));
    this.suspects = new SuspectTransfers(ledger, client, "suspect-transfers-1", () -> quick);
    this.ofAnybody = new SuspectTransfers(ledger, client, "foreign-transfers-1", this::allLedgers);
    this.quarantines = Projection.following(ledger, this::readQuarantines, book::addQuarantine);
  }

  /** See {@link Ledger#balances}. */
  synchronized Map<String, Balances> balances(Collection<String> names, long atNs) {
    if (accounts.isEmpty()) {
      accounts = own.list();
    }
    BalanceSheet sheet = atNs == Ledger.NOW ? now(names) : past(names, atNs);
    Map<String, Balances> balances = new HashMap<>();
    names.forEach(name -> balances.put(name, book.own(name, sheet.of(name), sheet.timestampNs())));
    return balances;
  }

  /** Current balances of all accounts in the currencies of some. The book then explains them. */
  private BalanceSheet now(Collection<String> names) {
    BalanceSheet sheet = readWithOthers(names);
    if (hasUnlisted(sheet) || !isBalanced(currencies(names), sheet)) {
      // Another process may have opened accounts.
      accounts = own.list();
      sheet = readWithOthers(names);
    }
    explain(currencies(names), sheet);
    return sheet;
  }

  private void explain(Set<String> currencies, BalanceSheet sheet) {
    long atNs = sheet.timestampNs();
    readSuspects(atNs);
    if (!book.isEmpty() || !isBalanced(currencies, sheet)) {
      quarantines.catchUp(atNs);
    }
    for (String currency : currencies) {
      scanUntil(currency, atNs, () -> isBalanced(Set.of(currency), sheet));
      checkedNs.put(currency, atNs);
    }
  }

  /** Not all accounts keep their history, so only the sum of the positions can be checked. */
  private BalanceSheet past(Collection<String> names, long atNs) {
    if (!accounts.keySet().containsAll(names)
        || currencies(names).stream().anyMatch(one -> checkedNs.getOrDefault(one, 0L) < atNs)) {
      now(names);
    }
    Set<String> currencies = currencies(names);
    Set<String> read = new TreeSet<>(names);
    if (names.stream().anyMatch(AccountKind.POSITION::includes)) {
      accountsIn(currencies).filter(AccountKind.POSITION::includes).forEach(read::add);
    }
    BalanceSheet sheet = client.balances(read, atNs);
    boolean hasPositions = read.stream().anyMatch(AccountKind.POSITION::includes);
    for (String currency : currencies) {
      long nowNs = checkedNs.get(currency);
      quarantines.catchUp(nowNs);
      scanUntil(
          currency,
          nowNs,
          () ->
              accountsIn(Set.of(currency)).allMatch(one -> book.explainsQuarantinesAfter(one, atNs))
                  && (!hasPositions
                      || isBalanced(currency, AccountKind.POSITION::includes, sheet)));
    }
    return sheet;
  }

  private BalanceSheet readWithOthers(Collection<String> names) {
    // The first request of many sets the time, so it gets the accounts without a history.
    List<String> all =
        Stream.concat(names.stream(), accountsIn(currencies(names)))
            .distinct()
            .sorted(
                Comparator.comparing(
                    name -> accounts.containsKey(name) && accounts.get(name).hasHistory()))
            .toList();
    return client.balances(all, Ledger.NOW);
  }

  private boolean hasUnlisted(BalanceSheet sheet) {
    return sheet.byAccount().keySet().stream()
        .anyMatch(name -> !accounts.containsKey(name) && AccountKind.of(name).isPresent());
  }

  private Set<String> currencies(Collection<String> names) {
    return names.stream()
        .filter(accounts::containsKey)
        .map(name -> accounts.get(name).ledger())
        .filter(ledger -> !ledger.equals(Ops.LEDGER))
        .collect(Collectors.toSet());
  }

  private Stream<String> accountsIn(Set<String> ledgers) {
    return accounts.keySet().stream().filter(name -> ledgers.contains(accounts.get(name).ledger()));
  }

  private boolean isBalanced(Set<String> currencies, BalanceSheet sheet) {
    return currencies.stream()
        .allMatch(
            currency ->
                isBalanced(currency, name -> true, sheet)
                    && isBalanced(currency, AccountKind.POSITION::includes, sheet));
  }

  private boolean isBalanced(String currency, Predicate<String> among, BalanceSheet sheet) {
    return book.isBalanced(
        accountsIn(Set.of(currency))
            .filter(among)
            .collect(Collectors.toMap(name -> name, sheet::of)),
        sheet.timestampNs());
  }

  private void readSuspects(long toNs) {
    if (!participant().isEmpty()) {
      List<SettledTransfer> unknown = suspects.read(toNs, suspectsTaken);
      unknown.forEach(this::take);
      suspectsTaken += unknown.size();
    }
  }

  /** The owner of the accounts; empty for an operator, or without signed requests. */
  private String participant() {
    return accounts.keySet().stream().findAny().map(own::owner).orElse("");
  }

  /** By name alone, since the list may lack the newest accounts. */
  private static boolean namesOwnAccount(SettledTransfer settled) {
    return settled.isCreated()
        && Stream.of(settled.transfer().debitAccount(), settled.transfer().creditAccount())
            .anyMatch(account -> AccountKind.of(account).isPresent());
  }

  /** No {@link Feed#ofCodes}, which has only the calling program's transfers. */
  private Feed.Progress readQuarantines(
      Ledger any, long fromNs, long toNs, Consumer<Settled> each) {
    between(TransferQuery.ALL.code(Codes.QUARANTINE), fromNs - 1, toNs)
        .filter(authorship::isOwn)
        .map(Translation::settled)
        .sorted(Comparator.comparingLong(Settled::timestampNs))
        .forEach(each);
    return new Feed.Progress(toNs, 0);
  }

  private void scanUntil(String currency, long toNs, BooleanSupplier isExplained) {
    long afterNs = scannedToNs.getOrDefault(currency, 0L);
    if (afterNs >= toNs || isExplained.getAsBoolean()) {
      return;
    }
    Iterator<SettledTransfer> newestFirst =
        between(TransferQuery.ALL.ledger(currency), afterNs, toNs).iterator();
    boolean hasFound = false;
    for (long read = 1; newestFirst.hasNext(); read++) {
      hasFound |= take(newestFirst.next());
      if (hasFound && read % Pages.PAGE_ROWS == 0) {
        if (isExplained.getAsBoolean()) {
          return;
        }
        hasFound = false;
      }
    }
    scannedToNs.put(currency, toNs);
  }

  private Stream<SettledTransfer> between(TransferQuery query, long afterNs, long toNs) {
    return client.transfers(query.from(afterNs == 0 ? 0 : afterNs + 1).to(toNs));
  }

  /** Adds a transfer to the book if it is foreign and has moved its amount. */
  private boolean take(SettledTransfer settled) {
    Set<TransferFlag> flags = settled.transfer().flags();
    if (flags.contains(TransferFlag.PENDING)
        || flags.contains(TransferFlag.VOID_PENDING_TRANSFER)) {
      return false;
    }
    List<String> touched = foreignOn(settled);
    touched.forEach(account -> book.add(account, Translation.foreign(settled)));
    return !touched.isEmpty();
  }

  /** The programs' accounts in a foreign transfer; none for a program's own. */
  private List<String> foreignOn(SettledTransfer settled) {
    if (!settled.isCreated() || authorship.isOwn(settled)) {
      return List.of();
    }
    // The list may lack the newest accounts. Their names end with their currency.
    String ending = ':' + settled.transfer().ledger();
    return Stream.of(settled.transfer().debitAccount(), settled.transfer().creditAccount())
        .filter(
            account ->
                accounts.containsKey(account)
                    || (account.endsWith(ending) && AccountKind.of(account).isPresent()))
        .toList();
  }

  /** See {@link Ledger#foreign}. */
  synchronized List<ForeignActivity> find(Ledger.Search search) {
    accounts = own.list();
    if (accounts.isEmpty()) {
      return List.of();
    }
    BalanceSheet sheet = now(List.copyOf(accounts.keySet()));
    long atNs = sheet.timestampNs();
    Map<String, List<ForeignTransfer>> holds = new HashMap<>();
    if (search == Ledger.Search.COMPLETE) {
      quarantines.catchUp(atNs);
      holds.putAll(scanAll(atNs));
    }
    return new TreeSet<>(accounts.keySet())
        .stream()
            .map(
                name ->
                    book.activity(
                        name,
                        own.owner(name),
                        accounts.get(name).ledger(),
                        atNs,
                        sheet.of(name),
                        holds.getOrDefault(name, List.of()),
                        accounts.get(name).isClosed()))
            .filter(activity -> !activity.isEmpty())
            .toList();
  }

  /** Lists the accounts again, so that it knows all that a transfer of the period can have. */
  private SuspectTransfers.Search allLedgers() {
    accounts = own.list();
    List<String> ledgers = accounts.values().stream().map(Listed::ledger).distinct().toList();
    return new SuspectTransfers.Search(
        period -> CompleteSearch.of(client, ledgers, period),
        settled -> !foreignOn(settled).isEmpty());
  }

  /** Adds all posted foreign transfers to the book, and returns the open holds by account. */
  private Map<String, List<ForeignTransfer>> scanAll(long toNs) {
    Map<String, List<ForeignTransfer>> holds = new HashMap<>();
    for (SettledTransfer settled : ofAnybody.read(toNs, 0)) {
      take(settled);
      if (settled.pendingState().equals("open")) {
        for (String account : foreignOn(settled)) {
          holds
              .computeIfAbsent(account, name -> new ArrayList<>())
              .add(Translation.foreign(settled));
        }
      }
    }
    accounts.values().forEach(account -> scannedToNs.put(account.ledger(), toNs));
    return holds;
  }
}

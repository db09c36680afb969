package io.tallystick.fx.app.console.club;

import io.tallystick.fx.app.console.DeskActions;
import io.tallystick.fx.app.console.FixSessionTasks;
import io.tallystick.fx.app.console.Links;
import io.tallystick.fx.app.console.RefusedReportTasks;
import io.tallystick.fx.club.defaults.DefaultStatus.Defaulter;
import io.tallystick.fx.club.funding.MissingCash;
import io.tallystick.fx.club.funding.RecordedFunds;
import io.tallystick.fx.club.net.Net;
import io.tallystick.fx.club.net.Net.Position;
import io.tallystick.fx.club.scheduled.ScheduledDay;
import io.tallystick.fx.club.settle.Waiting;
import io.tallystick.fx.trades.book.NearMiss;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.load.Member;
import io.tallystick.nostro.console.BankTasks;
import io.tallystick.nostro.console.CashTasks;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.Debts;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.PageClock;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** The desk's tasks. Each follows from the ledger, so it survives a restart. */
final class DeskTasks {
  /** With more unmatched trades, their pages have the steps. */
  private static final int UNMATCHED_MAX = 4;

  /** Named in the title of a task. */
  private static final int AMOUNTS_MAX = 2;

  private final ClubDay day;
  private final ClubActions actions;

  DeskTasks(ClubDay day, ClubActions actions) {
    this.day = day;
    this.actions = actions;
  }

  DeskTasks(ClubDay day) {
    this(day, new ClubActions(day));
  }

  List<Task> all() {
    List<Task> tasks = new ArrayList<>(funding(day.banks().stream().map(Member::id).toList()));
    tasks.addAll(day.ledger().holdsPayOuts() ? List.of(RecoveryTask.of(day, actions)) : closes());
    day.desk().defaults().payOuts().unfundedShares().forEach(one -> tasks.add(lossShare(one)));
    tasks.addAll(cash());
    tasks.addAll(new ManualDay(day, actions).tasks());
    tasks.addAll(new UnmadePayOuts(day).tasks());
    tasks.addAll(new FixSessionTasks(day, actions).all());
    tasks.addAll(RefusedReportTasks.of(day.desk(), actions::atDesk, actions::cancel));
    tasks.addAll(unmatched());
    tasks.addAll(ofSettlementBanks());
    return tasks;
  }

  List<Task> ofBank(String bank) {
    List<Task> tasks = new ArrayList<>(funding(List.of(bank)));
    if (day.defaulter(bank).isEmpty()) {
      BankTasks debts = new BankTasks(day.nostros());
      day.nostros()
          .debts(List.of(bank))
          .forEach(debt -> tasks.add(debts.debt(debt, Links.BANKS, this::addDebt)));
    }
    return tasks;
  }

  /** Without defaulters' debts: each is only a part of the total that the default's task states. */
  private List<Task> ofSettlementBanks() {
    Set<Task> ofDefaulters = new HashSet<>();
    BiConsumer<Task, Debts.Debt> payIn =
        (task, debt) -> {
          if (day.defaulter(debt.member()).isPresent()) {
            ofDefaulters.add(task);
          } else {
            addDebt(task, debt);
          }
        };
    List<Task> tasks = new ArrayList<>(new BankTasks(day.nostros()).all(Links.BANKS, payIn));
    tasks.removeAll(ofDefaulters);
    return tasks;
  }

  private void addDebt(Task task, Debts.Debt debt) {
    addDebt(task, debt.member(), debt.currency(), debt.amount());
  }

  /** Dues include debts, and the same money must not have two buttons with two references. */
  private void addDebt(Task task, String bank, String currency, long amount) {
    if (unpaid().getOrDefault(bank, List.of()).stream()
        .noneMatch(line -> line.position().currency().equals(currency))) {
      actions.addPayIn(
          task, bank, currency, amount, "debt", actions.takeWaiting(bank, currency, amount));
    }
  }

  private Map<String, List<Funding.Line>> unpaid() {
    Set<LocalDate> dates = new HashSet<>(day.desk().openDays());
    dates.add(day.valueDate());
    return day.funding().lines().stream()
        .filter(line -> line.open() > 0)
        .filter(
            line ->
                dates.contains(line.position().valueDate())
                    || day.desk().isClosed(line.position().valueDate())
                    || line.late(day.clock().now()) > 0)
        .collect(Collectors.groupingBy(line -> line.position().member()));
  }

  /** One task for each of some banks that has yet to pay, or that trades wait for. */
  List<Task> funding(List<String> banks) {
    Map<String, List<Funding.Line>> unpaid = unpaid();
    List<Task> tasks = new ArrayList<>();
    for (String bank : banks) {
      day.defaulter(bank).map(this::inDefault).ifPresent(tasks::add);
      if (unpaid.containsKey(bank)) {
        tasks.add(payIn(bank, unpaid.get(bank)));
      } else if (unpaid.isEmpty() && !day.waitingFor(bank).isEmpty()) {
        tasks.add(
            new Task(Tone.WARN, bank + " has no dues, but holds up trades", held(bank).strip())
                .see(Links.bank(bank)));
      }
    }
    return tasks;
  }

  private Task inDefault(Defaulter bank) {
    Task task = new DefaultsPage(day).task(bank, actions);
    bank.debts().forEach(debt -> addDebt(task, bank.bank(), debt.currency(), debt.total()));
    return task;
  }

  /** Asks for one total in each currency, which ends all of the bank's lines in it. */
  private Task payIn(String bank, List<Funding.Line> lines) {
    PageClock clock = day.clock();
    SortedMap<String, Position> latest = new TreeMap<>();
    lines.forEach(line -> latest.put(line.position().currency(), line.position()));
    SortedMap<String, Long> totals = new TreeMap<>();
    latest.forEach((currency, last) -> totals.put(currency, day.funding().totals().get(last)));
    SortedMap<String, Long> waiting = new TreeMap<>();
    totals.forEach(
        (currency, total) -> waiting.put(currency, actions.takeWaiting(bank, currency, total)));
    Optional<Instant> deadline =
        lines.stream().flatMap(line -> line.deadline().stream()).min(Comparator.naturalOrder());
    boolean isLate = deadline.filter(clock.now()::isAfter).isPresent();
    String amount =
        totals.size() <= AMOUNTS_MAX ? named(totals) : Cell.counted(totals.size(), "amount");
    String instalment = isLate ? " An instalment was due at " : " The next instalment is due at ";
    String when = deadline.map(at -> instalment + clock.due(at) + '.').orElse("");
    Task task =
        new Task(
                waiting.equals(totals) ? Tone.INFO : isLate ? Tone.BAD : Tone.WARN,
                bank + (isLate ? " is late, and has to pay in " : " has to pay in ") + amount,
                composition(lines, totals) + when + held(bank))
            .see(Links.bank(bank));
    totals.forEach(
        (currency, total) -> {
          String stem = "due-" + latest.get(currency).valueDate();
          actions.addPayIn(task, bank, currency, total, stem, waiting.get(currency));
        });
    return task;
  }

  private String composition(List<Funding.Line> lines, SortedMap<String, Long> totals) {
    List<String> dates =
        lines.stream().map(line -> line.position().valueDate().toString()).distinct().toList();
    SortedMap<String, Long> older = new TreeMap<>(totals);
    lines.forEach(line -> older.merge(line.position().currency(), -line.open(), Long::sum));
    older.values().removeIf(amount -> amount == 0);
    return (dates.size() == 1 ? "For value date " : "For value dates ")
        + String.join(" and ", dates)
        + (older.isEmpty() ? "." : ", and " + named(older) + " of older debt.");
  }

  private String named(SortedMap<String, Long> byCurrency) {
    return byCurrency.entrySet().stream()
        .map(one -> day.named(one.getValue(), one.getKey()))
        .collect(Collectors.joining(" and "));
  }

  private String held(String bank) {
    List<Waiting> waiting = day.waitingFor(bank);
    String tests =
        waiting.stream()
            .map(one -> one.reason().replace('_', ' '))
            .distinct()
            .collect(Collectors.joining(", "));
    return waiting.isEmpty()
        ? ""
        : " It holds up " + Cell.counted(waiting.size(), "trade") + " (" + tests + ").";
  }

  /** Explains the missing cash at once. The task to pay in appears only on the share's date. */
  private Task lossShare(Net unfunded) {
    Position due = unfunded.position();
    String amount = day.named(-unfunded.amount(), due.currency());
    String why =
        "It is part of the dues for value date %s. Until it is funded, that cash is missing for the other banks' pay-outs."
            .formatted(due.valueDate());
    return new Task(Tone.WARN, due.member() + " owes " + amount + " of a loss share", why)
        .see(Links.bank(due.member()));
  }

  /** What the network has to do about the cash at the bank, and about the desk's record of it. */
  private List<Task> cash() {
    List<Task> tasks = new ArrayList<>();
    for (var missing : day.desk().defaults().payOuts().missing().entrySet()) {
      CashTasks.Explained swept =
          new CashTasks(day.nostros()).swept(missing.getKey(), Nostro.Use.FX, missing.getValue());
      if (!swept.tasks().isEmpty()
          && day.desk().defaults().payOuts().payable(List.of(missing.getKey())).stream()
              .anyMatch(one -> one.unfunded() > 0)) {
        tasks.addAll(swept.tasks());
      }
      if (swept.rest() == 0) {
        continue;
      }
      String amount = day.named(swept.rest(), missing.getKey());
      String why =
          "The nostro account holds that much less than the members' money, so pay-outs are shared."
              + " Assign the credit to the network when the bank reports it; the rest is then paid.";
      tasks.add(
          MissingCash.amongSeveral(day.rules().banks(), missing.getKey(), amount)
              .map(one -> new Task(Tone.BAD, "The nostro account " + one.what(), one.remedy()))
              .orElseGet(() -> new Task(Tone.BAD, "The network has to pay in " + amount, why))
              .see("Defaults", Links.DEFAULTS));
    }
    BankTables banks = day.rules().banks();
    for (String currency : banks.nostros().stream().map(Nostro::currency).distinct().toList()) {
      long excess = new RecordedFunds(day.ledger()).excess(currency, banks.members());
      if (excess != 0) {
        tasks.add(
            new Task(
                    Tone.WARN,
                    "The recorded funds are off by " + day.named(excess, currency),
                    "They should equal the members' money. Pay-outs use the bank's balance.")
                .command(
                    "Correct them with",
                    DeskActions.fx("bank", "reconcile", currency, "--correct")));
      }
    }
    return tasks;
  }

  private List<Task> closes() {
    List<Task> tasks = new ArrayList<>();
    for (LocalDate open : day.desk().openDays()) {
      if (day.desk().defaults().book().held().contains(open)) {
        tasks.addAll(new DefaultsPage(day).close(open));
        continue;
      }
      day.rules()
          .hours()
          .map(hours -> hours.closing(open))
          .filter(closing -> ScheduledDay.isOverdue(closing, day.clock().now()))
          .ifPresent(closing -> tasks.add(overdue(open, closing)));
    }
    return tasks;
  }

  private Task overdue(LocalDate date, Instant closing) {
    String why = "It was due at " + day.clock().text(closing) + '.';
    return new Task(Tone.BAD, "Value date " + date + " waits for its close", why)
        .see("Funding", Links.FUNDING)
        .step("Fail its remaining trades and close it with", actions.close(date));
  }

  List<Task> unmatched() {
    List<Trade> trades = day.unmatched().toList();
    if (trades.isEmpty()) {
      return List.of();
    }
    LocalDate first =
        trades.stream()
            .map(trade -> trade.terms().valueDate())
            .min(Comparator.naturalOrder())
            .orElseThrow();
    String remedy =
        day.desk().isClosed(first)
            ? "Value date "
                + first
                + " is closed. Unless the banks amend its trades to a later date or cancel them"
            : "Unless the banks correct or complete their captures";
    Task task =
        new Task(
                Tone.WARN,
                Cell.counted(trades.size(), "trade") + " without a match",
                remedy
                    + ", the first expires at "
                    + day.clock().text(day.rules().matching().on(first))
                    + '.')
            .see("Unmatched trades", Links.UNMATCHED);
    if (trades.size() <= UNMATCHED_MAX) {
      trades.forEach(trade -> addCorrections(task, trade));
      trades.forEach(trade -> addCancellation(task, day.desk().book().get(trade.id())));
    }
    return List.of(task);
  }

  /** Adds the ways in which an unmatched trade can find its match. */
  void addCorrections(Task task, Trade trade) {
    TradeBook book = day.desk().book();
    for (TradeId other : book.get(trade.id()).ambiguous()) {
      task.or("If " + trade.label() + " is " + other, actions.match(trade, other));
    }
    for (NearMiss miss : book.nearMisses(trade.party())) {
      if (!miss.ours().equals(trade.id())) {
        continue;
      }
      Trade theirs = book.get(miss.theirs()).trade();
      // An amendment keeps the UTI.
      if (miss.differences().get(0).field().equals("uti")) {
        task.or(
            "If " + trade.label() + " is " + theirs.label() + " despite its UTI",
            actions.match(trade, theirs.id()));
      } else {
        task.or(
            "If " + trade.party() + " agrees to the terms of " + theirs.label(),
            actions.amend(trade, theirs, new TradeTables(day).differences(miss)));
      }
    }
  }

  Task addCancellation(Task task, TradeView view) {
    return task.or(
        view.match().isPresent()
            ? "If both banks withdraw it"
            : "If " + view.trade().party() + " withdraws its trade",
        actions.cancel(view));
  }
}

package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.desk.Booker;
import io.tallystick.nostro.item.OpenItems;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.order.OrderState;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderBook.InFlight;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.nostro.payout.PayOuts.Paid;
import io.tallystick.nostro.payout.Returns;
import io.tallystick.nostro.reconcile.Reconciliation;
import io.tallystick.nostro.simulator.BankBooking;
import io.tallystick.nostro.simulator.BankPost.Letter;
import io.tallystick.nostro.simulator.BankReport;
import io.tallystick.nostro.simulator.Habit;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.PaymentOutcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Three days of one seed: the bank acts, members are paid, files arrive, and operators decide. */
final class ModelRun implements BankModelTest.Run {

  /** Between the days of a long run: more than the books keep. */
  private static final int PAUSE_DAYS = 49;

  private static final int STEPS_A_DAY = 7;
  private static final Set<String> LACKING =
      Set.of("funds_missing", "member_owes", "nostro_short", "credit_disputed");

  private final Path folder;
  private final int days;
  private final int pauseDays;
  private final Random random;
  private final boolean isInOrder;

  /** Whether files are loaded into books that come from a snapshot and later transfers. */
  private final boolean usesSnapshots;

  private final TestBank books;
  private final PayingBank program;
  private final ModelBank bank;
  private final OpenItems items;
  private final OrderBook orders;
  private final Returns returns;
  private final ModelOperator operator;
  private final List<Supplier<String>> log = new ArrayList<>();
  private final Map<String, Integer> references = new HashMap<>();
  private final List<Path> statements = new ArrayList<>();

  private final Set<LocalDate> asked = new HashSet<>();
  private int files;
  private boolean hasDropped;

  /** The formats of the bank's intraday reports: true for camt.052, false for MT942. */
  private List<Boolean> intradayFormats = List.of();

  ModelRun(long seed, Path folder) {
    this(seed, folder, 3, 0, new TestBank(folder), seed % 3 == 0);
  }

  /** The bank also sends intraday reports, in one format or in both. */
  static ModelRun withIntradayReports(long seed, Path folder) {
    ModelRun run = new ModelRun(seed, folder);
    run.intradayFormats =
        List.of(List.of(true), List.of(false), List.of(true, false)).get(run.random.nextInt(3));
    return run;
  }

  /** Six days that are weeks apart. */
  static ModelRun ofMonths(long seed, Path folder, boolean drops) {
    return new ModelRun(
        seed,
        folder,
        6,
        PAUSE_DAYS,
        drops ? TestBank.droppingOrders(folder) : new TestBank(folder),
        drops);
  }

  private ModelRun(
      long seed, Path folder, int days, int pauseDays, TestBank books, boolean usesSnapshots) {
    this.folder = folder;
    this.days = days;
    this.pauseDays = pauseDays;
    // The first values of Random are alike for neighbouring seeds.
    this.random = new Random(new SplittableRandom(seed).nextLong());
    Set<Habit> habits = Habit.chosen(random);
    this.isInOrder = random.nextInt(3) == 0;
    this.usesSnapshots = usesSnapshots;
    this.books = books;
    this.program = new PayingBank(books, folder.resolve("bank"));
    this.bank = new ModelBank(habits, random);
    this.items = new OpenItems(books.money, books.tables, TestBank.NOSTRO);
    this.orders = program.orders();
    this.returns =
        new Returns(books.ledger, program, books.tables, program.folders, Booker.OPERATOR);
    this.operator = new ModelOperator(books, bank, items, command -> log.add(() -> command));
    log.add(() -> habits + (isInOrder ? " in order" : " in any order"));
  }

  @Override
  public String story() {
    return String.join("\n", log.stream().map(Supplier::get).toList());
  }

  boolean hasDropped() {
    return hasDropped;
  }

  TestBank books() {
    return books;
  }

  /** All transfers but the anchors of snapshots, without their times. */
  List<String> transfers() {
    List<String> all = new ArrayList<>();
    books.ledger.transfers(
        0,
        Long.MAX_VALUE,
        row -> {
          if (row.code() != Codes.SNAPSHOT_ANCHOR) {
            all.add(row.id() + " " + row.movement() + ' ' + row.note());
          }
        });
    return all;
  }

  @Override
  public void run() throws IOException {
    bank.credit(bank.member());
    for (int day = 1; day <= days; day++) {
      for (int step = 0; step < STEPS_A_DAY; step++) {
        step();
      }
      if (day == days) {
        bank.finish();
      }
      bank.state();
      for (int passed = 0; passed <= pauseDays; passed++) {
        bank.nextDay();
      }
      passTo(day * (1 + pauseDays));
    }
    // A later statement shows that the last value date has ended.
    for (int day = 0; day < ModelBank.FORWARD_DAYS_MAX; day++) {
      bank.nextDay();
    }
    stateAndDeliverAll();
    int lastDay = days * (1 + pauseDays) + ModelBank.FORWARD_DAYS_MAX;
    for (Optional<OpenItem> item = dayItem(); item.isPresent(); item = dayItem()) {
      answer(item.get());
    }
    if (!asked.isEmpty() || random.nextInt(10) == 0) {
      loadAgain();
    }
    passTo(lastDay);
    operator.endAll();
    checkEnd();
  }

  private void stateAndDeliverAll() throws IOException {
    bank.state();
    while (!bank.post.isEmpty()) {
      deliver();
    }
  }

  private void passTo(int day) {
    log.add(() -> "day " + TestBank.DAY.plusDays(day));
    books.passTo(day);
    books.bookDue();
    check();
  }

  private void step() throws IOException {
    while (!bank.post.isEmpty() && random.nextInt(3) > 0) {
      deliver();
    }
    switch (random.nextInt(16)) {
      case 0, 1, 2, 3 -> payOut();
      case 4 -> repeatPayOut();
      case 5, 6 -> operator.endOne(returns);
      case 7 -> bank.state();
      case 8 -> withdraw();
      default -> bank.act();
    }
    for (boolean isIso : intradayFormats) {
      if (random.nextBoolean()) {
        bank.report(isIso);
      }
    }
    check();
  }

  private void deliver() throws IOException {
    Letter letter = bank.post.deliver(isInOrder);
    Path file = Files.write(folder.resolve("file-" + ++files), letter.bytes());
    log.add(() -> file.getFileName() + (letter.isIso() ? " ISO " : " MT ") + describe(letter));
    if (usesSnapshots && (pauseDays > 0 || files % 3 != 0)) {
      hasDropped |= books.saveBooks().isShortened();
    }
    boolean hasAlarms = !books.load(file).alarms().isEmpty();
    boolean isStatement = letter.reports().stream().anyMatch(BankReport::isStatement);
    bank.truth.arrived(letter, isStatement && hasAlarms && dayItem().isPresent());
    if (isStatement) {
      statements.add(file);
    }
    check();
  }

  private Optional<OpenItem> dayItem() {
    // A day's decision also excludes the undated lines of later days that counted on it.
    boolean mayLeaveGap = !asked.isEmpty() && bank.bank.has(Habit.BLANK_ENTRY_DATES);
    return items.list().stream()
        .filter(
            item ->
                item.kind() == ItemKind.CONFLICT || (mayLeaveGap && item.kind() == ItemKind.GAP))
        .findFirst();
  }

  /** The bank sends a statement of the whole day, and operators name it unless it ends the item. */
  private void answer(OpenItem item) throws IOException {
    assertThat(asked.add(item.day())).as("a day asks once: %s", item).isTrue();
    if (item.kind() == ItemKind.GAP) {
      operator.nameExcluded(item);
      return;
    }

    log.add(() -> "whole day for " + item);
    books.load(
        Files.write(folder.resolve("day-" + item.day()), bank.post.wholeDay(item.day()).bytes()));
    if (items.find(item.name()).isPresent()) {
      operator.nameWholeDay(item);
    }
  }

  private void loadAgain() throws IOException {
    for (Path file : statements) {
      log.add(() -> "again " + file.getFileName());
      assertThat(books.load(file).entries()).as("entries of a repeated file").isEmpty();
      check();
    }
  }

  private static String describe(Letter letter) {
    Stream<String> reports =
        letter.reports().stream()
            .map(
                one ->
                    "%s %d page %d/%d %s from %d: %s"
                        .formatted(
                            one.kind(),
                            one.number(),
                            one.page(),
                            one.pages(),
                            one.day(),
                            one.opening(),
                            one.bookings().stream().map(ModelRun::describe).toList()));
    Stream<String> answers =
        letter.answers().stream()
            .map(
                one ->
                    "%s %s %s charges %d"
                        .formatted(
                            one.order().payOut(),
                            one.isReturn() ? "pacs.004" : one.status(),
                            one.reason(),
                            one.charges()));
    return String.join("; ", Stream.concat(reports, answers).toList());
  }

  private static String describe(BankBooking one) {
    return "#%d %d %s %s %s%s %s"
        .formatted(
            one.number(),
            one.signed(),
            one.valueDay(),
            one.kind(),
            one.party().account(),
            one.party().bic(),
            one.details().isEmpty()
                ? one.names().instruction() + '/' + one.names().endToEndId()
                : one.details().stream().map(ModelRun::describe).toList());
  }

  /** Members use the same references, and often the same amount. */
  private void payOut() {
    String member = bank.member();
    int number = references.getOrDefault(member, 0);
    PayOut payOut =
        new PayOut(
            member,
            "EUR",
            random.nextBoolean() ? 40_00 : 10_00 + bank.unusual(200_00),
            "out-" + number);
    long before = worth(books, member);
    try {
      bank.take(program.payApproved(payOut));
      references.put(member, number + 1);
      log.add(payOut::toString);
      assertThat(before).as("money of " + member).isGreaterThanOrEqualTo(payOut.amount());
      assertThat(worth(books, member)).isEqualTo(before - payOut.amount());
    } catch (TallystickException refusal) {
      assertThat(refusal.code()).isIn(LACKING);
      assertThat(worth(books, member)).isEqualTo(before);
    }
  }

  /** An approved pay-out that is withdrawn is never paid. */
  private void withdraw() {
    String member = bank.member();
    long before = worth(books, member);
    PayOut payOut = new PayOut(member, "EUR", 1, "withdrawn-" + log.size());
    try {
      program.approve(payOut);
    } catch (TallystickException refusal) {
      assertThat(refusal.code()).isIn(LACKING);
      return;
    }
    log.add(() -> "withdraw " + payOut);
    new OrderRequests(books.money)
        .withdraw(PaymentOrder.payOut(member, "EUR", payOut.reference()), "anna");
    books.ledger.approveAll();
    assertThatThrownBy(() -> program.pay(payOut)).hasMessageContaining("withdrawn");
    assertThat(worth(books, member)).isEqualTo(before);
  }

  private void repeatPayOut() {
    for (Placed order :
        bank.truth.orders().stream().filter(one -> !one.order().isToPayer()).toList()) {
      PayOut payOut =
          new PayOut(
              order.order().payee().member(),
              "EUR",
              order.order().amount(),
              order.order().reference());
      long before = worth(books, payOut.member());
      OrderState state = program.find(payOut).state();
      program.reserveDisputed(books.ledger);
      long disputed = books.ledger.net("cards-reserved:set:" + payOut.member() + ":EUR");
      if (before < disputed && program.find(payOut).progress().mayBeUnsent()) {
        // The bank may lack the first file, so a copy could pay a debtor.
        assertThatThrownBy(() -> program.pay(payOut)).hasMessageContaining("not written again");
        continue;
      }
      Paid paid = program.pay(payOut);
      assertThat(paid.outcome()).isEqualTo(PaymentOutcome.DONE_BEFORE);
      assertThat(worth(books, payOut.member())).isEqualTo(before);
      if (state != OrderState.ORDERED && state != OrderState.ACCEPTED) {
        assertThat(paid.file()).as("file of an order that is " + state).isEmpty();
      }
    }
  }

  /** A member's money less its debt. */
  static long worth(TestBank books, String member) {
    return books.has(member) + books.ledger.net("cards-owes:" + member + ":EUR");
  }

  private long owned() {
    return TestBank.MEMBERS.stream().mapToLong(member -> worth(books, member)).sum()
        + books.ledger.net("cards-network:EUR1");
  }

  private void check() {
    for (Placed order : orders.placed(TestBank.NOSTRO, 0, Long.MAX_VALUE)) {
      assertThat(order.progress().refunded())
          .as("refund of " + order.payOut())
          .isLessThanOrEqualTo(bank.truth.refundable(order));
    }
    for (String member : TestBank.MEMBERS) {
      assertThat(worth(books, member))
          .as("money of " + member)
          .isLessThanOrEqualTo(
              bank.truth.ceiling(member, LocalDate.ofInstant(books.now(), ZoneOffset.UTC)));
    }
    long inFlight =
        orders.inFlight(TestBank.NOSTRO, books.ledger.newestNs()).stream()
            .mapToLong(InFlight::amount)
            .sum();
    long missing =
        bank.truth.reportedSum() - (owned() + books.suspense() + books.forward() - inFlight);
    if (missing != 0) {
      List<OpenItem> open = items.list();
      assertThat(sums(explanations(open)).contains(missing))
          .as("%d of the bank's balance is in no account and no item of %s", missing, open)
          .isTrue();
    }
  }

  /** Amounts that may separate the accounts from the bank's balance. */
  private List<Long> explanations(List<OpenItem> open) {
    List<Long> amounts = new ArrayList<>(bank.truth.excusable());
    for (OpenItem item : open) {
      if (item.kind() == ItemKind.HELD_LINE || item.kind() == ItemKind.HELD_NOTICE) {
        amounts.add(item.amount());
      } else if (Set.of(ItemKind.GAP, ItemKind.CONFLICT).contains(item.kind())) {
        // A line that may be a repeat is held. The day's item has its amount, and that of any
        // statement that is still missing.
        amounts.add(item.amount());
        amounts.add(item.amount() - bank.truth.unlisted(item.day()));
      }
    }
    // Nothing links a batch's line without details to the notices of its payments.

    bank.truth
        .facts()
        .filter(one -> one.isOfBatch() && !bank.itemisesBatches())
        .forEach(one -> amounts.add(-one.payment().signed()));
    return amounts;
  }

  private static Set<Long> sums(List<Long> amounts) {
    Set<Long> sums = new HashSet<>(Set.of(0L));
    for (long amount : amounts) {
      sums.addAll(sums.stream().map(sum -> sum + amount).toList());
    }
    return sums;
  }

  private void checkEnd() {
    assertThat(items.list()).as("open items").isEmpty();
    Reconciliation result = books.reconcile();
    assertThat(result.isEven()).as("even: %s", result).isTrue();
    assertThat(result.closing()).isEqualTo(TestBank.NOSTRO.openingBalance() + bank.turnover());
    assertThat(books.suspense()).as("suspense").isZero();
    assertThat(books.forward()).as("forward-dated").isZero();
    assertThat(owned()).as("all money").isEqualTo(bank.turnover());
    for (String member : TestBank.MEMBERS) {
      assertThat(worth(books, member))
          .as("final money of " + member)
          .isEqualTo(bank.truth.share(member));
      assertThat(books.has(member))
          .as("debt beside money of " + member)
          .isEqualTo(Math.max(0, bank.truth.share(member)));
    }
  }
}

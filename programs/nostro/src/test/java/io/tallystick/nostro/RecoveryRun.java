package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.money.Debts;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.ForgottenDecisions;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.simulator.BankBooking;
import io.tallystick.nostro.simulator.BankBooking.Kind;
import io.tallystick.nostro.simulator.BankBooking.Names;
import io.tallystick.nostro.simulator.BankPost;
import io.tallystick.nostro.simulator.Habit;
import io.tallystick.nostro.simulator.SimulatedBank;
import io.tallystick.program.forgotten.Due;
import io.tallystick.program.forgotten.ForgottenPayOuts;
import io.tallystick.program.forgotten.Undecided;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * One seed of pay-outs with recoveries, at any moment and to any earlier time. The list of
 * discarded orders is complete, cut short or missing, and the program's folder may be lost too.
 *
 * <p>The bank executes every file that it gets, and recognises no duplicate. The operators confirm
 * the recovery at any moment. Once the statements are complete they release whatever is offered,
 * and repeat every manual pay-out: they never ask the bank whether it has paid.
 */
final class RecoveryRun implements BankModelTest.Run {
  private static final int STEPS = 45;
  private static final long FUNDS = 50_000_00;
  private static final Set<String> REFUSALS =
      Set.of("pay_outs_held", "pay_out_undecided", "order_withdrawn", "order_returned");

  /** Not those that leave statements in doubt, which {@link ModelRun} covers. */
  private static final Set<Habit> HABITS =
      EnumSet.of(
          Habit.MT_NOTICES,
          Habit.ISO_NOTICES,
          Habit.LOST_NOTICES,
          Habit.ISO_STATEMENTS,
          Habit.REPEATS,
          Habit.SUBFIELDS,
          Habit.CNTP);

  private final Path folder;
  private final Random random;
  private final TestBank books;
  private final SimulatedBank bank;
  private final BankPost post;
  private final List<String> log = new ArrayList<>();

  /** By amount, which is unique. */
  private final Map<Long, Obligation> obligations = new HashMap<>();

  private final List<Obligation> inOrder = new ArrayList<>();

  /** The order of each file that a program has written, by the file's name. */
  private final Map<String, Placed> written = new HashMap<>();

  private final List<Placed> received = new ArrayList<>();
  private final List<Placed> returnable = new ArrayList<>();
  private final Set<String> executed = new HashSet<>();
  private final Set<String> returned = new HashSet<>();
  private final List<Path> archive = new ArrayList<>();
  private PayingBank program;

  /** Whether the statements since the last recovery have yet to be loaded. */
  private boolean isRecovering;

  /** {@code due} is empty for a manual pay-out. */
  private record Obligation(PayOut payOut, Optional<Due> due) {
    String key() {
      return PaymentOrder.payOut(payOut.member(), payOut.currency(), payOut.reference());
    }
  }

  RecoveryRun(long seed, Path folder) {
    this.folder = folder;
    this.random = new Random(new SplittableRandom(seed).nextLong());
    Set<Habit> habits = Habit.chosen(random);
    habits.retainAll(HABITS);
    log.add(habits.toString());
    this.books = new TestBank(folder);
    this.program = new PayingBank(books, folder.resolve("bank"));
    this.bank = new SimulatedBank(TestBank.NOSTRO, habits);
    this.post = new BankPost(bank, 2, random);
  }

  @Override
  public String story() {
    return String.join("\n", log);
  }

  @Override
  public void run() throws IOException {
    for (String member : TestBank.MEMBERS) {
      bank.receive(TestBank.DAY, FUNDS, new Counterparty("AT-" + member, "", member), "funding");
    }
    post.state(TestBank.DAY);
    deliver();
    for (int step = 0; step < STEPS; step++) {
      step();
    }
    for (int round = 0; round < 3; round++) {
      confirm();
      reconcile();
      payAll();
    }
    reconcile();
    checkEnd();
  }

  private void payAll() throws IOException {
    serve();
    books.ledger.approveAll();
    serve();
    send();
  }

  private void step() throws IOException {
    switch (random.nextInt(16)) {
      case 0, 1, 2 -> oblige();
      case 3, 4, 5 -> serve();
      case 6, 7 -> books.ledger.approveAll();
      case 8 -> send();
      case 9 -> payAll();
      case 10 -> act();
      case 11 -> confirm();
      case 12, 13 -> reconcile();
      case 14 -> deliver();
      default -> recover();
    }
  }

  /** Manual pay-outs of different members share their references. */
  private void oblige() {
    String member = TestBank.MEMBERS.get(random.nextInt(TestBank.MEMBERS.size()));
    long number = inOrder.stream().filter(one -> one.payOut().member().equals(member)).count();
    boolean isAutomatic = random.nextBoolean();
    String reference = isAutomatic ? "out-" + number + '-' + member : "rent-" + number;
    Obligation one =
        new Obligation(
            new PayOut(member, "EUR", 100_00 + 7L * inOrder.size(), reference),
            isAutomatic ? Optional.of(Due.at(books.ledger.newestNs() + 1)) : Optional.empty());
    books.ledger.pass(Duration.ofSeconds(1));
    inOrder.add(one);
    obligations.put(one.payOut().amount(), one);
    log.add("due " + one);
  }

  private void serve() throws IOException {
    log.add("serve");
    program.serve();
    noteFiles();
    for (Obligation one : inOrder) {
      if (program.orders().find(one.key()).isEmpty() && (one.due().isPresent() || !isRecovering)) {
        attempt(one);
      }
    }
    noteFiles();
  }

  private void attempt(Obligation one) {
    try {
      if (one.due().isEmpty() || !program.payOuts().isPaidByBank(one.payOut(), one.due()::get)) {
        log.add("  " + one.key() + ' ' + program.pay(one.payOut()).outcome());
      }
    } catch (TallystickException refusal) {
      log.add("  " + refusal.getMessage());
      // The recovery may have gone back to before the funding.
      assertThat(REFUSALS.contains(refusal.code()) || isRecovering).as(refusal.code()).isTrue();
    }
  }

  private void noteFiles() throws IOException {
    for (Path file : files()) {
      String name = file.getFileName().toString();
      written.put(name, program.orders().called(name.split("[-.]", -1)[2]).orElseThrow());
    }
  }

  private List<Path> files() throws IOException {
    return Files.isDirectory(program.out)
        ? MemberFolders.visible(program.out).stream().sorted().toList()
        : List.of();
  }

  /** Files are sent again from the confirmation on. */
  private void send() throws IOException {
    if (!books.ledger.holdsPayOuts()) {
      for (Path file : files()) {
        Placed order = written.get(file.getFileName().toString());
        log.add("the bank receives " + order.payOut());
        received.add(order);
        Files.delete(file);
      }
    }
  }

  private void act() {
    if (!returnable.isEmpty() && random.nextInt(3) == 0) {
      Placed order = returnable.remove(0);
      returned.add(order.payOut());
      book(order, order.order().amount(), Kind.RETURN, Names.of(order.order(), order.name()));
    } else if (!received.isEmpty()) {
      execute(received.remove(random.nextInt(received.size())));
    }
  }

  private void execute(Placed order) {
    assertThat(executed.add(order.payOut())).as("%s is paid once", order.payOut()).isTrue();
    returnable.add(order);
    Names names =
        switch (random.nextInt(4)) {
          case 0 -> new Names(order.name().instruction(), "", "");
          case 1 -> new Names("", order.order().reference(), "");
          default -> Names.of(order.order(), order.name());
        };
    book(order, -order.order().amount(), Kind.PAYMENT, names);
  }

  private void book(Placed order, long signed, Kind kind, Names names) {
    log.add("the bank books " + signed + " for " + order.payOut() + " as " + names);
    BankBooking entry =
        bank.draft(TestBank.DAY, signed, kind, names, SimulatedBank.payee(order.order()), "order");
    post.announce(bank.book(entry));
  }

  /** During a recovery files wait, since they are loaded in their order. */
  private void deliver() throws IOException {
    while (!post.isEmpty() && !isRecovering) {
      Path file = folder.resolve("file-" + archive.size());
      archive.add(Files.write(file, post.deliver(/* isInOrder= */ true).bytes()));
      books.load(file);
    }
  }

  private void recover() throws IOException {
    List<Long> times = new ArrayList<>(List.of(InMemoryLedger.BEGIN_NS));
    books.ledger.transfers(0, Long.MAX_VALUE, row -> times.add(row.timestampNs()));
    int at =
        times.size()
            - 1
            - random.nextInt(random.nextBoolean() ? times.size() : Math.min(12, times.size()));
    int listedTo =
        switch (random.nextInt(3)) {
          case 0 -> at;
          case 1 -> at + random.nextInt(times.size() - at);
          default -> times.size() - 1;
        };
    log.add(
        "recovery to transfer %d of %d, listed to %d".formatted(at, times.size() - 1, listedTo));
    books.ledger.recover(times.get(at), times.get(listedTo));
    books.restart();
    boolean losesFolder = random.nextInt(4) == 0;
    for (Path file : files()) {
      String key = written.get(file.getFileName().toString()).payOut();
      if (losesFolder && program.orders().find(key).isEmpty()) {
        Files.delete(file);
      }
    }
    isRecovering = true;
    program = new PayingBank(books, folder.resolve("bank"));
    program.serve();
    if (random.nextBoolean()) {
      // Before any statement is loaded.
      confirm();
      payAll();
    }
  }

  private void confirm() {
    if (books.ledger.holdsPayOuts()) {
      log.add("pay-out resume");
      books.ledger.confirmRestore();
    }
  }

  /** The bank executes what it has and states it; then the operators end all that is listed. */
  private void reconcile() throws IOException {
    log.add("reconcile");
    while (!received.isEmpty()) {
      execute(received.remove(0));
    }
    post.state(TestBank.DAY);
    if (isRecovering) {
      for (Path file : archive) {
        books.load(file);
      }
    }
    isRecovering = false;
    deliver();
    books.ledger.approveAll();
    decideDays();
    for (OpenItem item : books.items()) {
      end(item);
    }
    new Debts(books.money).collect(TestBank.MEMBERS);
    ForgottenPayOuts payOuts = program.orders().forgotten().payOuts();
    payOuts.update();
    payOuts.undecided().forEach(this::end);
    books.ledger.approveAll();
  }

  /** After a statement that nets to zero, only people can tell the next one from a correction. */
  private void decideDays() throws IOException {
    for (OpenItem item : books.items()) {
      if (item.kind() == ItemKind.CONFLICT) {
        books.approve(books.decisions().accept(item.name()));
        for (Path file : archive) {
          books.load(file);
        }
      }
    }
  }

  private void end(OpenItem item) {
    log.add("  ends " + item);
    Obligation owner = obligations.get(Math.abs(item.amount()));
    books.approve(
        program.orders().find(owner.key()).isPresent()
            ? books.decisions().match(item.name(), List.of(owner.key()))
            : books.decisions().assign(item.name(), owner.payOut().member()));
  }

  private void end(Undecided payOut) {
    log.add("  decides " + payOut);
    ForgottenDecisions decisions = new ForgottenDecisions(books.money, books.tables);
    // With unique amounts, a debit that resembles a pay-out is its own.
    boolean isPaid = payOut.reason().isDebited() || payOut.reason() == Undecided.Reason.RESEMBLED;
    assertThat(isPaid ? decisions.withdraw(payOut, "anna") : decisions.release(List.of(payOut)))
        .isEqualTo(PaymentOutcome.WAITING);
  }

  private void checkEnd() {
    assertThat(executed)
        .containsExactlyInAnyOrderElementsOf(inOrder.stream().map(Obligation::key).toList());
    ForgottenPayOuts payOuts = program.orders().forgotten().payOuts();
    payOuts.read();
    assertThat(payOuts.undecided()).isEmpty();
    books.assertReconciled(left("NORTH"), left("SOUTH"));
  }

  private long left(String member) {
    return FUNDS
        - inOrder.stream()
            .filter(one -> one.payOut().member().equals(member) && !returned.contains(one.key()))
            .mapToLong(one -> one.payOut().amount())
            .sum();
  }
}

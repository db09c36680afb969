package io.tallystick.rehearsal;

import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.order.OrderName;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.simulator.BankAnswer;
import io.tallystick.nostro.simulator.BankBooking;
import io.tallystick.nostro.simulator.BankBooking.Kind;
import io.tallystick.nostro.simulator.BankBooking.Names;
import io.tallystick.nostro.simulator.BankPost;
import io.tallystick.nostro.simulator.BankReport;
import io.tallystick.nostro.simulator.Habit;
import io.tallystick.nostro.simulator.SimulatedBank;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.rehearsal.BankEntry.Cause;
import io.tallystick.rehearsal.BankOrder.State;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One account in the settlement bank's own book, which is the truth. The bank pays orders even if
 * they overdraw it. Ambiguous reports are left to {@code BankModelTest}.
 */
final class BankAccount {
  /** The programs compare a manual pay-in with the reports of five days. */
  private static final Duration DELAY_MAX = Duration.ofDays(1);

  final Program program;

  /** Without a row in {@code nostros} the program gets no reports, and the clerk types pay-ins. */
  final boolean isListed;

  final List<BankEntry> entries = new ArrayList<>();
  final List<BankOrder> orders = new ArrayList<>();
  private final World world;
  private final Dice dice;
  private final SimulatedBank book;
  private final BankPost post;
  private final Map<Path, BankPost.Letter> unloaded = new LinkedHashMap<>();
  private Instant postEmptied;
  private int stated;

  BankAccount(World world, Program program, String currency, Nostro.Use use, boolean isListed) {
    this.world = world;
    this.dice = world.newDice("account " + currency + " " + use.name());
    this.program = program;
    this.isListed = isListed;
    String name = currency + (use == Nostro.Use.COLLATERAL ? "2" : "1");
    Set<Habit> habits = EnumSet.of(Habit.ISO_STATEMENTS);
    Stream.of(Habit.ISO_NOTICES, Habit.ISO_NOTICES, Habit.LOST_NOTICES, Habit.REPEATS)
        .filter(any -> dice.chance(50))
        .forEach(habits::add);
    book =
        new SimulatedBank(
            new Nostro(
                name,
                currency,
                use,
                "BANKDEFF",
                "NOSTRO" + name,
                "TALYDEFF",
                "swift.cbprplus.03",
                ZoneOffset.UTC,
                world.today(),
                0),
            habits);
    post = new BankPost(book, 2, dice.random);
    postEmptied = world.now();
  }

  Nostro nostro() {
    return book.nostro();
  }

  String currency() {
    return nostro().currency();
  }

  boolean isForCollateral() {
    return nostro().use() == Nostro.Use.COLLATERAL;
  }

  long balance() {
    return entries.stream().mapToLong(BankEntry::amount).sum();
  }

  /** A member's payment. Some name no payer, and some have a later value date. */
  void receive(String member, long amount) {
    boolean isNameless = isListed && (dice.fault(12) || !Scheme.members(program).contains(member));
    Counterparty payer =
        isNameless
            ? new Counterparty("BRANCH" + member, "", "A branch", Scheme.bic(member))
            : new Counterparty(Scheme.account(member), Scheme.bic(member), "");
    BankBooking draft = draft(amount, Kind.PAYMENT, Names.NONE, payer);
    boolean isForward = isListed && dice.fault(6);
    book(isForward ? draft.valuedOn(world.today().plusDays(1)) : draft, Cause.PAYMENT, member);
  }

  void receiveStray(long amount) {
    Counterparty payer = new Counterparty("STRANGER1", "", "A stranger", "ZZZZDEFF");
    book(draft(amount, Kind.PAYMENT, Names.NONE, payer), Cause.STRAY, "");
  }

  void charge(long amount) {
    book(
        draft(-amount, Kind.PAYMENT, Names.NONE, Counterparty.UNKNOWN),
        Cause.CHARGE,
        Scheme.NETWORK);
  }

  void bookDraw(long signed, String reference) {
    book(draft(signed, Kind.PAYMENT, Names.NONE, Counterparty.UNKNOWN), Cause.DRAW, reference);
  }

  void reverse(BankEntry credit) {
    Names names = new Names(credit.booking.reference(), "", "");
    BankBooking draft = draft(-credit.amount(), Kind.REVERSAL, names, credit.booking.party());
    BankEntry reversal = book(draft, Cause.REVERSAL, credit.owner);
    reversal.opposite = Optional.of(credit);
    credit.opposite = Optional.of(reversal);
  }

  private BankBooking draft(long signed, Kind kind, Names names, Counterparty party) {
    return book.draft(world.today(), signed, kind, names, party, "e" + world.nextSerial());
  }

  private BankEntry book(BankBooking draft, Cause cause, String owner) {
    BankEntry entry = new BankEntry(book.book(draft), cause, owner);
    entries.add(entry);
    world.log(
        "bank books %s on %s: %s %s %s%s%s",
        entry.name(),
        nostro().name(),
        cause,
        owner,
        Scheme.decimal(entry.amount()),
        draft.party().account().startsWith("BRANCH") ? ", from a branch" : "",
        draft.valueDay().equals(draft.day()) ? "" : ", value " + draft.valueDay());
    if (isListed) {
      post.announce(draft);
    }
    return entry;
  }

  /** Pays, rejects or returns the orders that are due. */
  void execute() {
    for (BankOrder order : orders) {
      if (order.state != State.RECEIVED
          || order.settlementDay.isAfter(world.today())
          || dice.fault(30)) {
        continue;
      }
      boolean mayFail = isListed && !order.payee.isEmpty();
      if (mayFail && dice.fault(15)) {
        order.state = State.REJECTED;
        world.log("bank rejects %s", order);
        if (dice.chance(80)) {
          post.answer(List.of(answer(order, "RJCT")));
        }
      } else {
        pay(order, mayFail && dice.fault(6));
      }
    }
  }

  private void pay(BankOrder order, boolean comesBack) {
    Names names = new Names(order.instruction, order.reference, order.uetr);
    Counterparty payee =
        order.payee.isEmpty()
            ? Counterparty.UNKNOWN
            : new Counterparty(Scheme.account(order.payee), Scheme.bic(order.payee), "");
    order.state = comesBack ? State.RETURNED : State.PAID;
    book(draft(-order.amount, Kind.PAYMENT, names, payee), Cause.ORDER, order.payee);
    if (comesBack) {
      book(draft(order.amount, Kind.RETURN, names, payee), Cause.RETURN, order.payee);
    }
  }

  private BankAnswer answer(BankOrder order, String status) {
    Instruction payee =
        new Instruction(
            order.payee, order.currency, Scheme.bic(order.payee), "", Scheme.account(order.payee));
    return new BankAnswer(
        new PaymentOrder(order.amount, 2, order.reference, payee, nostro()),
        new OrderName(order.instruction, order.uetr, 0),
        status,
        "AC04",
        0);
  }

  /** Ends the day with a statement, if the account has moved. */
  void state() {
    if (isListed && stated < entries.size()) {
      post.state(world.today());
      stated = entries.size();
    }
  }

  /** Lets some files arrive, late and in any order; or all of them. */
  void deliver(boolean all) {
    boolean isOverdue = world.now().isAfter(postEmptied.plus(DELAY_MAX));
    while (!post.isEmpty() && (all || isOverdue || !dice.fault(25))) {
      BankPost.Letter letter = post.deliver(!dice.fault(20));
      Path file =
          world.path(program, "bank/in/" + nostro().name() + '-' + world.nextSerial() + ".xml");
      world.write(file, letter.bytes());
      unloaded.put(file, letter);
      noteReported(letter);
    }
    postEmptied = post.isEmpty() ? world.now() : postEmptied;
  }

  /** A statement's balance also reports all earlier entries. */
  private void noteReported(BankPost.Letter letter) {
    for (BankReport report : letter.reports()) {
      int last = report.bookings().get(report.bookings().size() - 1).number();
      entries.stream()
          .filter(
              one ->
                  report.isStatement()
                      ? one.booking.number() <= last
                      : one.booking.number() == last)
          .forEach(entry -> entry.reportAt(world.now()));
    }
    for (BankAnswer answer : letter.answers()) {
      orders.stream()
          .filter(order -> order.instruction.equals(answer.name().instruction()))
          .filter(order -> order.rejectionReported.isAfter(world.now()))
          .forEach(order -> order.rejectionReported = world.now());
    }
  }

  /** Notes the files that the program has taken from its folder. */
  void noteLoaded() {
    for (Path file : unloaded.keySet().stream().filter(one -> !Files.exists(one)).toList()) {
      Check.CASH_IS_THERE.that(
          Files.exists(world.path(program, "bank/done").resolve(file.getFileName())),
          "the bank's file %s was refused",
          file.getFileName());
      for (BankReport report : unloaded.remove(file).reports()) {
        entries.stream()
            .filter(
                one -> one.loaded.equals(Instant.MAX) && report.bookings().contains(one.booking))
            .forEach(entry -> entry.loaded = world.now());
      }
    }
  }

  /** Whether the program has loaded a statement of every entry, and every other file. */
  boolean isReported() {
    return !isListed || (stated == entries.size() && post.isEmpty() && unloaded.isEmpty());
  }

  /**
   * The most that an order can have relied on, once it and all earlier ones are deducted. A credit
   * counts from its first report, and a debit only once it was loaded.
   */
  long cashAfter(BankOrder last) {
    Instant by = last.created.plusSeconds(1);
    LocalDate day = LocalDate.ofInstant(by, ZoneOffset.UTC);
    long cash = 0;
    for (BankEntry entry : entries) {
      BankEntry credit = entry.amount() > 0 ? entry : entry.opposite.orElse(entry);
      boolean isKnown = credit.reported.isBefore(by) && !credit.booking.valueDay().isAfter(day);
      boolean counts =
          entry.amount() > 0
              ? isKnown
              : isKnown && entry.cause != Cause.ORDER && entry.loaded.isBefore(last.created);
      cash += counts ? entry.amount() : 0;
    }
    for (BankOrder order : orders) {
      boolean counts = order.created.isBefore(by) && !order.rejectionReported.isBefore(by);
      cash -= counts ? order.amount : 0;
    }
    return cash;
  }

  /** What a member has paid in, less reversals and what the bank has paid to it. */
  long netPaidBy(String member) {
    return entries.stream()
        .filter(entry -> entry.owner.equals(member) && entry.cause != Cause.CHARGE)
        .mapToLong(BankEntry::amount)
        .sum();
  }

  /** All that a member has ever paid in. */
  long paymentsOf(String member) {
    return entries.stream()
        .filter(entry -> entry.cause == Cause.PAYMENT && entry.owner.equals(member))
        .mapToLong(BankEntry::amount)
        .sum();
  }

  long charges() {
    return -entries.stream()
        .filter(entry -> entry.cause == Cause.CHARGE)
        .mapToLong(BankEntry::amount)
        .sum();
  }
}

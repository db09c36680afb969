package io.tallystick.nostro;

import io.tallystick.nostro.ModelTruth.Fact;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.simulator.BankAnswer;
import io.tallystick.nostro.simulator.BankBooking;
import io.tallystick.nostro.simulator.BankBooking.Kind;
import io.tallystick.nostro.simulator.BankBooking.Names;
import io.tallystick.nostro.simulator.BankPost;
import io.tallystick.nostro.simulator.Habit;
import io.tallystick.nostro.simulator.SimulatedBank;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/** Random events at a simulated bank, each recorded in the truth and reported by its habits. */
final class ModelBank {
  /** Few amounts and references, so that different payments look alike. */
  private static final long[] USUAL = {100_00, 250_00};

  /** The most days by which a value date follows the booking. */
  static final int FORWARD_DAYS_MAX = 3;

  private static final List<String> DUPLICATES = List.of("AM05", "DUPL", "DU04", "DU05");

  final SimulatedBank bank;
  final BankPost post;
  final ModelTruth truth;
  private final Random random;

  private final Set<Long> amounts = new HashSet<>();
  private final List<Fact> reversible = new ArrayList<>();
  private final List<BankAnswer> answers = new ArrayList<>();

  /** The bank's outstanding actions on its orders. */
  private final List<Runnable> pending = new ArrayList<>();

  private LocalDate day = TestBank.DAY;
  private boolean hasSentMt942;

  ModelBank(Set<Habit> habits, Random random) {
    this.random = random;
    this.bank = new SimulatedBank(TestBank.NOSTRO, habits);
    this.post = new BankPost(bank, 2, random);
    this.truth = new ModelTruth(habits);
  }

  /** An amount below a limit that no other payment has. */
  long unusual(int limit) {
    long amount = 1L + random.nextInt(limit);
    return amount % 100 != 0 && amounts.add(amount) ? amount : unusual(limit);
  }

  String member() {
    return TestBank.MEMBERS.get(random.nextInt(TestBank.MEMBERS.size()));
  }

  private static String bic(String member) {
    return member.substring(0, 4) + "ATWW";
  }

  void act() {
    switch (random.nextInt(12)) {
      case 0, 1, 2, 3 -> credit(member());
      case 4 -> credit(ModelTruth.NETWORK);
      case 5 -> charge();
      case 6 -> reverse();
      case 7 -> batch();
      case 8 -> mistake();
      default -> proceed();
    }
  }

  private BankBooking payment(String owner, boolean mayBeUsual) {
    boolean isUsual = mayBeUsual && random.nextBoolean();
    long amount = isUsual ? USUAL[random.nextInt(USUAL.length)] : unusual(900_00);
    String reference = random.nextBoolean() ? "" : "inv-" + random.nextInt(2);
    Names names = new Names("", reference, "");
    if (owner.equals(ModelTruth.NETWORK)) {
      Counterparty bakery = new Counterparty("AT-BAKERY", "", "Bakery", bic(member()));
      return bank.draft(day, amount, Kind.PAYMENT, names, bakery, "bread");
    }
    // Nobody can tell whose a usual amount is without a payer.
    return switch (random.nextInt(isUsual ? 2 : 4)) {
      case 0 ->
          bank.draft(
              day,
              amount,
              Kind.PAYMENT,
              names,
              new Counterparty("AT-" + owner, "", owner),
              "funding");
      case 1 ->
          bank.draft(
              day, amount, Kind.PAYMENT, names, new Counterparty("", bic(owner), ""), "funding");
      case 2 ->
          bank.draft(day, amount, Kind.PAYMENT, names, Counterparty.UNKNOWN, owner + "/funding");
      default -> bank.draft(day, amount, Kind.PAYMENT, names, Counterparty.UNKNOWN, "funding");
    };
  }

  void credit(String owner) {
    BankBooking credit = payment(owner, /* mayBeUsual= */ true).valuedOn(valueDay());
    reversible.add(book(owner, Optional.empty(), bank.book(credit)));
  }

  /**
   * One credit in three is forward-dated. The pages of a download of several days cannot be put in
   * order by such dates alone, so a bank that sends them without booking dates has none.
   */
  private LocalDate valueDay() {
    if (bank.has(Habit.BLANK_ENTRY_DATES) && bank.has(Habit.PAGES) && bank.has(Habit.OVERLAPS)) {
      return day;
    }
    return day.plusDays(random.nextInt(3) == 0 ? 1 + random.nextInt(FORWARD_DAYS_MAX) : 0);
  }

  private Fact book(String owner, Optional<Placed> order, BankBooking booking) {
    Fact fact = new Fact(booking, owner, order, /* isBooked= */ true, /* isOfBatch= */ false);
    truth.add(fact);
    post.announce(booking);
    return fact;
  }

  private void charge() {
    book(ModelTruth.NETWORK, Optional.empty(), bank.charge(day, unusual(3_00)));
  }

  private void reverse() {
    if (!reversible.isEmpty()) {
      Fact credit = reversible.remove(random.nextInt(reversible.size()));
      Names names = new Names(credit.payment().reference(), "", "");
      BankBooking reversal =
          bank.draft(
              day,
              -credit.payment().amount(),
              Kind.REVERSAL,
              names,
              credit.payment().party(),
              "reversal");
      // A reversal keeps the value date of a credit that is not available yet.
      LocalDate valueDay = credit.payment().valueDay();
      book(
          credit.owner(),
          Optional.empty(),
          bank.book(valueDay.isAfter(day) ? reversal.valuedOn(valueDay) : reversal));
    }
  }

  boolean itemisesBatches() {
    return !hasSentMt942
        && bank.has(Habit.ISO_STATEMENTS)
        && !bank.has(Habit.BOTH_STATEMENTS)
        && !bank.has(Habit.INCOMPLETE_BATCHES);
  }

  private void batch() {
    List<BankBooking> payments = new ArrayList<>();
    LocalDate valueDay = valueDay();
    for (String owner : List.of(member(), member())) {
      BankBooking payment = payment(owner, /* mayBeUsual= */ false).valuedOn(valueDay);
      payments.add(payment);
      truth.add(
          new Fact(payment, owner, Optional.empty(), /* isBooked= */ true, /* isOfBatch= */ true));
    }
    post.announce(bank.batch(day, payments));
  }

  /** A notice of a credit that is never booked. */
  private void mistake() {
    String owner = member();
    BankBooking payment = payment(owner, /* mayBeUsual= */ true).valuedOn(valueDay());
    truth.add(
        new Fact(payment, owner, Optional.empty(), /* isBooked= */ false, /* isOfBatch= */ false));
    post.announce(payment);
  }

  /** Receives an order, and decides its fate. */
  void take(Placed order) {
    truth.add(order);
    String duplicate = DUPLICATES.get(random.nextInt(DUPLICATES.size()));
    switch (random.nextInt(10)) {
      case 0 -> answer(order, "RJCT", "AC04");
      case 1 -> answer(order, random.nextBoolean() ? "ACSP" : "RJCT", duplicate);
      case 2 -> execute(order, 0, () -> answer(order, "RJCT", duplicate));
      case 3 -> execute(order, 0, () -> answer(order, "RJCT", "AC04"));
      case 4 -> execute(order, 0, () -> debit(order, 0, /* isFirst= */ false));
      case 5 -> execute(order, unusual(3_00), () -> {});
      case 6, 7, 8 -> execute(order, 0, () -> giveBack(order));
      default -> execute(order, 0, () -> {});
    }
  }

  private void execute(Placed order, long fee, Runnable afterwards) {
    if (random.nextBoolean()) {
      answer(order, "ACSC", "");
    }
    pending.add(
        () -> {
          debit(order, fee, /* isFirst= */ true);
          pending.add(afterwards);
        });
  }

  private void debit(Placed order, long fee, boolean isFirst) {
    BankBooking debit =
        bank.book(
            bank.draft(
                day,
                -order.order().amount() - fee,
                Kind.PAYMENT,
                names(order),
                SimulatedBank.payee(order.order()),
                "order"));
    book(
        isFirst ? owner(order) : ModelTruth.NETWORK,
        isFirst ? Optional.of(order) : Optional.empty(),
        debit);
  }

  private Names names(Placed order) {
    return switch (random.nextInt(6)) {
      case 0 -> new Names("", order.order().reference(), "");
      case 1 -> Names.NONE;
      default -> Names.of(order.order(), order.name());
    };
  }

  /** The credit may be less than the pacs.004 says, but charges never take all of it. */
  private void giveBack(Placed order) {
    long fee = random.nextBoolean() ? 0 : unusual(3_00);
    long charges = fee < order.order().amount() ? fee : 0;
    if (random.nextInt(4) > 0) {
      answers.add(
          new BankAnswer(
              order.order(), order.name(), "", "AC04", random.nextInt(3) == 0 ? 0 : charges));
    }
    BankBooking credit =
        bank.draft(
            day,
            order.order().amount() - charges,
            Kind.RETURN,
            names(order),
            SimulatedBank.payee(order.order()),
            "returned");
    book(owner(order), Optional.of(order), bank.book(credit.valuedOn(valueDay())));
  }

  private static String owner(Placed order) {
    return order.order().isToPayer() ? ModelTruth.NETWORK : order.order().payee().member();
  }

  /** Whether a credit still stands; the bank then never reverses it. */
  boolean keep(Fact credit) {
    return reversible.remove(credit);
  }

  private void answer(Placed order, String status, String reason) {
    answers.add(
        new BankAnswer(
            order.order(), order.name(), status, status.equals("RJCT") ? reason : "", 0));
  }

  private void proceed() {
    if (!pending.isEmpty()) {
      pending.remove(random.nextInt(pending.size())).run();
    }
    if (!answers.isEmpty()) {
      post.answer(answers);
      answers.clear();
    }
  }

  /** Does all that is left to do with orders. */
  void finish() {
    while (!pending.isEmpty() || !answers.isEmpty()) {
      proceed();
    }
  }

  void state() {
    post.state(day);
  }

  void report(boolean isIso) {
    hasSentMt942 |= !isIso;
    post.report(day, isIso, /* isCumulative= */ random.nextBoolean());
  }

  void nextDay() {
    day = day.plusDays(1);
  }

  /** The change of the account's balance since it was opened. */
  long turnover() {
    return bank.bookings().stream().mapToLong(BankBooking::signed).sum();
  }
}

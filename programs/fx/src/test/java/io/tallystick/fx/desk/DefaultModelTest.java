package io.tallystick.fx.desk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.SeedSource;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.currency.CurrencyPair;
import io.tallystick.fx.defaults.Quote;
import io.tallystick.fx.desk.defaults.Offer;
import io.tallystick.fx.desk.defaults.Payable;
import io.tallystick.fx.desk.money.Payment;
import io.tallystick.fx.desk.position.PositionReader;
import io.tallystick.fx.desk.position.Positions;
import io.tallystick.fx.ledger.Accounts;
import io.tallystick.fx.ledger.Code;
import io.tallystick.fx.net.Due;
import io.tallystick.fx.trade.Trade;
import io.tallystick.fx.trade.TradeState;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/**
 * Random weeks in which banks stop paying at any point, and the desk is killed after random
 * requests. No nostro account is overdrawn, every day can be closed, and each bank ends with what
 * {@link PlainDefaults} says: its money, less at most its share of the losses.
 */
class DefaultModelTest {
  private static final List<String> BANKS = List.of("A", "B", "C", "D", "E");
  private static final List<String> CURRENCIES = List.of("EUR", "USD");

  /** Thursday, Friday, Monday and Tuesday, as days after the first. */
  private static final List<Integer> DAYS = List.of(0, 1, 4, 5);

  private static final int STEPS_OF_A_DAY = 14;

  @TempDir Path folder;

  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private final DeskRules rules =
      Samples.rules(
          BANKS.stream()
              .map(bank -> bank + ": EUR 90000, USD 90000, all 200000")
              .toArray(String[]::new));
  private final PlainDefaults model = new PlainDefaults(BANKS, CURRENCIES);
  private final Set<String> failed = new HashSet<>();
  private final Set<Trade> settled = new HashSet<>();
  private Random random;
  private Instant now = Samples.CAPTURE;
  private Desk desk;
  private int references;

  @ParameterizedTest
  @SeedSource(first = 0, few = 15, many = 100)
  void noBankThatPaysLosesMoreThanItsShare(long seed) {
    random = new Random(seed * 0x9E3779B97F4A7C15L);
    open();
    desk.setLimits();
    ledger.approveAll();
    desk.setLimits();
    DAYS.forEach(this::capture);
    for (int days : DAYS) {
      LocalDate date = begin(days);
      for (int step = 0; step < STEPS_OF_A_DAY; step++) {
        step(date);
      }
      end(date);
    }
    windUp();
  }

  private void open() {
    desk = Desk.open(ledger, rules, folder.resolve("desk"), () -> now);
  }

  /** Repeats a request until the desk survives it. Restarts use a snapshot of any age, or none. */
  private <T> T ask(Supplier<T> request) {
    while (true) {
      try {
        ledger.loseAnswerAfter(random.nextInt(6));
        T answer = request.get();
        ledger.loseAnswerAfter(Integer.MAX_VALUE);
        return answer;
      } catch (InMemoryLedger.AnswerLostException killed) {
        List<String> before = replayed();
        open();
        assertThat(desk.defaults().book().notes()).isEqualTo(before);
        if (random.nextBoolean()) {
          desk.save();
        }
      }
    }
  }

  private List<String> replayed() {
    try {
      Path none = Files.createTempFile(folder, "empty", "");
      return Desk.open(ledger, rules, none, () -> now).defaults().book().notes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void capture(int days) {
    for (int number = 0; number < 6; number++) {
      List<String> pair = shuffled(BANKS);
      long euros = 10L * (100 + random.nextInt(900));
      Trade trade =
          Samples.later(
              Samples.trade(
                  "%s/%d-%d buys EUR %d from %s for USD %d"
                      .formatted(pair.get(0), days, number, euros, pair.get(1), euros * 11 / 10)),
              days);
      desk.capture(List.of(trade, Samples.mirrored(trade)));
    }
  }

  private LocalDate begin(int days) {
    now = Samples.SETTLE.plus(Duration.ofDays(days));
    LocalDate date = Samples.VALUE_DATE.plusDays(days);
    ask(
        () -> {
          desk.openDay(date);
          return date;
        });
    // Every bank that is still alive pays a first instalment, so its trades begin to settle.
    BANKS.stream().filter(bank -> !failed.contains(bank)).forEach(bank -> payDues(bank, date, 3));
    return date;
  }

  private void step(LocalDate date) {
    String bank = shuffled(BANKS).get(0);
    String currency = shuffled(CURRENCIES).get(0);
    switch (random.nextInt(12)) {
      case 0 -> {
        if (failed.size() < 3) {
          failed.add(bank);
        }
      }
      case 1, 2 -> payOut(bank, currency, 1 + random.nextInt(4_000));
      case 3 -> payIn(bank, currency, 1 + random.nextInt(300));
      case 4 -> failed.stream().sorted().findFirst().ifPresent(this::suspend);
      case 5 -> cover(bank, currency);
      case 6 -> shareLoss(bank, currency);
      case 7 -> reinstate(bank);
      case 8 -> {
        if (!failed.contains(bank)) {
          payDues(bank, date, 1);
        }
      }
      default -> ask(() -> desk.settle());
    }
    compare();
  }

  /** Banks that are alive pay until nothing is due. A failed one may stay short overnight. */
  private void end(LocalDate date) {
    for (int round = 0; round < 2; round++) {
      BANKS.stream().filter(bank -> !failed.contains(bank)).forEach(bank -> payDues(bank, date, 1));
      if (round == 1) {
        ask(() -> desk.closeDay(date));
        compare();
        model.close(date);
      } else {
        ask(() -> desk.settle());
        compare();
      }
    }
    compare();
    // A bank that counted on a failed trade pays what it lacks now.
    for (String bank : BANKS) {
      for (String currency : CURRENCIES) {
        if (!failed.contains(bank) && model.balance(bank, currency) < 0) {
          payIn(bank, currency, -model.balance(bank, currency));
        }
      }
    }
    compare();
    payOutAll();
    if (random.nextBoolean()) {
      closeAll();
    }
  }

  private void payOutAll() {
    for (Payable one : shuffled(desk.defaults().payOuts().payable())) {
      if (one.amount() > 0) {
        assertThat(payOut(one.bank(), one.currency(), one.amount()))
            .as("the share of %s, whoever was paid before", one)
            .isEqualTo("DONE");
      }
    }
  }

  private void closeAll() {
    BANKS.stream().filter(model::isShort).forEach(this::suspend);
    for (LocalDate date : desk.openDays()) {
      assertThat(ask(() -> desk.closeDay(date)).isClosed()).as("%s closes", date).isTrue();
    }
    compare();
  }

  /** All losses are shared and collected; then every bank in good standing is paid in full. */
  private void windUp() {
    closeAll();
    for (int days = 6; model.hasLosses(); days += 7) {
      for (String bank : BANKS) {
        for (String currency : CURRENCIES) {
          cover(bank, currency);
          shareLoss(bank, currency);
        }
      }
      end(begin(days + 1));
      closeAll();
    }
    payOutAll();
    for (String bank : BANKS) {
      for (String currency : CURRENCIES) {
        if (!model.isSuspended(bank)) {
          assertThat(model.balance(bank, currency)).as("%s left to %s", currency, bank).isZero();
        }
      }
    }
  }

  private void payDues(String bank, LocalDate date, int divisor) {
    for (Due due : desk.schedule().dues()) {
      if (due.position().member().equals(bank)
          && !due.position().valueDate().isAfter(date)
          && due.amount() >= divisor) {
        payIn(bank, due.position().currency(), due.amount() / divisor);
      }
    }
  }

  private void payIn(String bank, String currency, long amount) {
    Payment payment = Samples.payment(bank, currency, amount, "r" + references++);
    ask(() -> desk.payIn(payment));
    ask(() -> desk.defaults().advance());
    model.payIn(bank, currency, amount);
  }

  private String payOut(String bank, String currency, long amount) {
    Payment payment = Samples.payment(bank, currency, amount, "r" + references++);
    String outcome = answer(() -> desk.payOut(payment).outcome());
    if (outcome.equals("DONE")) {
      assertThat(model.isInDefault(bank)).as("%s is paid although in default", bank).isFalse();
      model.payOut(bank, currency, amount);
    }
    return outcome;
  }

  private String answer(Supplier<PaymentOutcome> request) {
    try {
      return ask(request).name().replace("_BEFORE", "");
    } catch (TallystickException refused) {
      ledger.loseAnswerAfter(Integer.MAX_VALUE);
      return refused.code();
    }
  }

  /** Whether the order was carried out. */
  private boolean order(Supplier<PaymentOutcome> request) {
    if (!answer(request).equals("WAITING")) {
      return false;
    }
    ledger.approveAll();
    assertThat(answer(request)).isEqualTo("DONE");
    return true;
  }

  private void suspend(String bank) {
    assertThat(order(() -> desk.defaults().suspend(bank, "")))
        .isEqualTo(model.suspend(bank, desk.openDays()));
  }

  private void reinstate(String bank) {
    boolean isDone = order(() -> desk.defaults().reinstate(bank, ""));
    assertThat(isDone).isEqualTo(model.reinstate(bank));
  }

  private void shareLoss(String bank, String currency) {
    assertThat(order(() -> desk.defaults().shareLoss(bank, currency, "")))
        .isEqualTo(model.shareLoss(bank, currency, now));
  }

  /** The market has moved against the defaulter: each unit of the missing currency costs two. */
  private void cover(String bank, String missing) {
    String sold = missing.equals("EUR") ? "USD" : "EUR";
    long amount = Math.min(model.balance(bank, sold) / 2, -model.balance(bank, missing));
    String provider = shuffled(BANKS).get(0);
    if (amount <= 0 || !model.isSuspended(bank) || failed.contains(provider)) {
      return;
    }
    payIn(provider, missing, amount);
    Quote quote = new Quote(new CurrencyPair(missing, sold), BigDecimal.valueOf(2));
    Offer offer = new Offer(provider, missing, amount, quote, "c" + references++, true);
    if (order(() -> desk.defaults().cover(bank, offer))) {
      model.cover(bank, provider, missing, amount, sold, 2 * amount);
    }
  }

  /** Which trades settle is the matter of {@link DeskModelTest}. */
  private void compare() {
    desk.book().trades(TradeState.SETTLED).filter(settled::add).forEach(model::settle);
    model.clearPaidUp();
    Positions positions =
        new PositionReader(ledger, rules.tables(), rules.scales(), () -> now).posted();
    for (String currency : CURRENCIES) {
      assertThat(ledger.net(Accounts.nostro(currency)))
          .isEqualTo(model.nostro(currency))
          .isNotNegative();
      for (String bank : BANKS) {
        assertThat(
                positions.of(bank).balance(currency)
                    + ledger.net(Accounts.lossShare(bank, currency)))
            .as("%s of %s, net of loss shares", currency, bank)
            .isEqualTo(model.balance(bank, currency) - model.uncollected(bank, currency));
        assertThat(
                desk.defaults().book().claims(bank, currency).stream()
                    .filter(claim -> claim.outstanding() > 0)
                    .map(claim -> Map.entry(claim.member(), claim.outstanding())))
            .containsExactlyElementsOf(model.unrecovered(bank, currency).entrySet());
      }
    }
  }

  private <T> List<T> shuffled(List<T> all) {
    List<T> copy = new ArrayList<>(all);
    Collections.shuffle(copy, random);
    return copy;
  }
}

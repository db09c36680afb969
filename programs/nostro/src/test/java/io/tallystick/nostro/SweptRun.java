package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.simulator.BankBooking;
import io.tallystick.nostro.simulator.SentFile;
import io.tallystick.nostro.simulator.SweptBank;
import io.tallystick.nostro.simulator.Trait;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.nostro.table.StatementHabits;
import io.tallystick.nostro.table.StatementHabits.Coverage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/** Seven days at a {@link SweptBank}, compared with the bank's own book every evening. */
final class SweptRun {
  private final SweptBank bank;
  private final SweptAccount account;
  private final SweptOperator operator;
  private final boolean mayAsk;
  private final boolean answersDaily;

  SweptRun(Path folder, Set<Trait> traits, Coverage declared, boolean mayAsk, Random random) {
    Nostro nostro =
        nostro(traits.contains(Trait.NEW_YEAR) ? TestBank.DAY.plusWeeks(1) : TestBank.DAY)
            .withHabits(
                new StatementHabits(
                    declared, /* skipsNumbers= */ false, /* skipsDays= */ false, Optional.empty()));
    // Separate sequences, so that the bank's files do not depend on the program's behaviour.
    this.bank = new SweptBank(nostro, traits, new Random(random.nextLong()));
    this.account = new SweptAccount(folder, nostro, bank, new Random(random.nextLong()));
    this.operator = new SweptOperator(bank, account);
    this.mayAsk = mayAsk;
    this.answersDaily = random.nextInt(3) == 0;
  }

  private static Nostro nostro(LocalDate from) {
    Nostro usual = TestBank.NOSTRO;
    return new Nostro(
        usual.name(),
        usual.currency(),
        usual.use(),
        usual.bic(),
        usual.account(),
        usual.ownBic(),
        usual.service(),
        usual.zone(),
        from,
        0);
  }

  String story() {
    return account.story();
  }

  void run() throws IOException {
    for (LocalDate day : bank.days()) {
      if (!runDay(day)) {
        return;
      }
    }
    LocalDate end = bank.days().get(bank.days().size() - 1).plusDays(SweptBank.FORWARD_DAYS_MAX);
    account.passTo(end);
    if (bank.has(Trait.NOTICES) && bank.has(Trait.NO_BOOKING_DATES)) {
      // Without a booking date, a notice is due on the statement of its value date.
      for (int before = SweptBank.FORWARD_DAYS_MAX - 1; before >= 0; before--) {
        account.load(bank.wholeDay(end.minusDays(before)));
      }
    }
    checkRightOrAsked(end);
    operator.answerAll();
    checkExact("after the answers", end);
    checkSweeps();
    importAllAgain(end);
    for (SentFile file : bank.lost()) {
      if (!account.imported().contains(file)) {
        account.log("a lost file arrives after all");
        account.load(file);
        checkRightOrAsked(end);
      }
    }
  }

  /** Returns false at a day whose files no program can tell from copies. */
  private boolean runDay(LocalDate day) throws IOException {
    account.passTo(day);
    int lostBefore = bank.lost().size();
    List<SentFile> files = bank.nextDay();
    if (bank.hasSentTwins()) {
      return false;
    }
    bank.lost().stream().skip(lostBefore).forEach(file -> account.log("LOST " + file));
    for (SentFile file : files) {
      account.load(file);
    }
    // Only a later file can reveal a loss.
    if (bank.lost().size() == lostBefore) {
      checkRightOrAsked(day);
    }
    if (answersDaily) {
      operator.answerAll();
    }
    return true;
  }

  private void checkRightOrAsked(LocalDate day) {
    if (!mayAsk) {
      checkNoQuestion("an ordinary bank asks");
    }
    assertThat(account.questions().stream().filter(SweptOperator::isAboutDay).map(OpenItem::day))
        .as("one item a day")
        .doesNotHaveDuplicates();
    if (account.questions().isEmpty()) {
      checkExact("in silence", day);
    }
  }

  private void checkExact(String when, LocalDate day) {
    assertThat(account.credits())
        .as("wrong credits %s on %s", when, day)
        .isEqualTo(TestBank.MEMBERS.stream().map(member -> bank.credits(member, day)).toList());
  }

  private void checkNoQuestion(String problem) {
    if (!account.questions().isEmpty()) {
      throw new AssertionError(problem + ": " + SweptAccount.describe(account.questions().get(0)));
    }
  }

  /** Operators assign only the credits of a file that cannot be sent again. */
  private void checkSweeps() {
    if (!bank.has(Trait.NO_RESEND)) {
      long sweeps =
          bank.days().stream()
              .flatMap(day -> bank.on(day).stream())
              .mapToLong(BankBooking::signed)
              .filter(amount -> amount < 0)
              .sum();
      assertThat(account.suspense()).as("sweeps in suspense").isEqualTo(sweeps);
    }
  }

  private void importAllAgain(LocalDate day) throws IOException {
    int next = account.nextStatement();
    long suspense = account.suspense();
    for (SentFile file : account.imported()) {
      account.load(file);
      checkExact("after a repeated import", day);
      checkNoQuestion("a repeated import asks");
      assertThat(account.suspense()).as("suspense after a repeated import").isEqualTo(suspense);
      assertThat(account.nextStatement()).as("a copy was stored").isEqualTo(next);
    }
  }
}

package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.item.ItemDecisions;
import io.tallystick.nostro.item.OpenItems;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.simulator.SentFile;
import io.tallystick.nostro.simulator.SweptBank;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.memory.InMemoryLedger.AnswerLostException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;

/**
 * The program's side of an account at a {@link SweptBank}, with a log of every step. One account in
 * four restarts from snapshots, and one in four has imports that crash and are repeated.
 */
final class SweptAccount {
  private final Path folder;
  private final Nostro nostro;
  private final SweptBank bank;
  private final Random random;
  private final TestBank books;
  private final boolean usesSnapshots;
  private final boolean crashes;
  private final Map<SentFile, Path> imported = new LinkedHashMap<>();
  private final Map<String, SentFile> stored = new LinkedHashMap<>();
  private final List<String> log = new ArrayList<>();
  private List<OpenItem> questions = List.of();

  SweptAccount(Path folder, Nostro nostro, SweptBank bank, Random random) {
    this.folder = folder;
    this.nostro = nostro;
    this.bank = bank;
    this.random = random;
    this.books = new TestBank(folder);
    this.usesSnapshots = random.nextInt(4) == 0;
    this.crashes = random.nextInt(4) == 0;
    books.tables = TestBank.tables(List.of(nostro), "AT-NORTH");
  }

  /** Every item but a sweep requires a person. */
  static boolean isQuestion(OpenItem item) {
    return item.kind() != ItemKind.UNIDENTIFIED || item.amount() > 0;
  }

  List<OpenItem> questions() {
    return questions;
  }

  /** The members' balances less their debts, in minor units. */
  List<Long> credits() {
    return TestBank.MEMBERS.stream().map(member -> ModelRun.worth(books, member)).toList();
  }

  long suspense() {
    return books.suspense();
  }

  List<SentFile> imported() {
    return List.copyOf(imported.keySet());
  }

  /** Statements by the names that operators use, such as {@code S3}. */
  Map<String, SentFile> stored() {
    return Collections.unmodifiableMap(stored);
  }

  void passTo(LocalDate day) {
    log("-- " + day + ' ' + day.getDayOfWeek());
    books.passTo(Math.toIntExact(ChronoUnit.DAYS.between(TestBank.DAY, day)));
    books.bookDue();
    observe();
  }

  void load(SentFile file) throws IOException {
    boolean isNew = !imported.containsKey(file);
    if (isNew) {
      imported.put(
          file, Files.writeString(folder.resolve("f" + (imported.size() + 1)), bank.text(file)));
    }
    Path path = imported.get(file);
    log(path.getFileName() + (isNew ? " " + file : " again"));
    if (usesSnapshots && random.nextInt(4) == 0) {
      append(" (from a snapshot)");
      books.saveBooks();
      books.restart();
    }
    int next = nextStatement();
    if (!crashes || isInterrupted(path)) {
      books.load(path);
    }
    if (nextStatement() > next) {
      stored.put("S" + next, file);
      append(" = S" + next);
    }
    observe();
  }

  private boolean isInterrupted(Path file) throws IOException {
    int requests = random.nextInt(3);
    books.ledger.loseAnswerAfter(requests);
    try {
      books.load(file);
      return false;
    } catch (AnswerLostException crash) {
      append(" (crash after request " + (requests + 1) + ", repeated)");
      books.restart();
      return true;
    } finally {
      books.ledger.loseAnswerAfter(Integer.MAX_VALUE);
    }
  }

  /** Requests a decision, approves it and books its effect. */
  void decide(String command, Function<ItemDecisions, PaymentOutcome> decision) {
    log(command);
    assertThat(decision.apply(new ItemDecisions(items(), "anna")))
        .as(command)
        .isEqualTo(PaymentOutcome.WAITING);
    assertThat(books.ledger.approveAll()).as(command).containsExactly("created");
    books.bookDue();
    observe();
  }

  private OpenItems items() {
    return new OpenItems(books.money, books.tables, nostro);
  }

  /** The item by which a day is decided, as {@code bank statement list} shows it. */
  String itemOf(LocalDate day) {
    return books.money.ids().itemName(items().bank().standing().books().dayKey(day));
  }

  int nextStatement() {
    return items().bank().standing().books().nextStatement();
  }

  private void observe() {
    List<OpenItem> before = questions;
    questions = items().list().stream().filter(SweptAccount::isQuestion).toList();
    append(" -> " + credits().stream().map(cents -> cents / 100).toList());
    before.stream()
        .filter(one -> !questions.contains(one))
        .forEach(one -> log("   - " + one.name()));
    questions.stream()
        .filter(one -> !before.contains(one))
        .forEach(one -> log("   + " + one.name() + ' ' + describe(one)));
  }

  static String describe(OpenItem item) {
    return "%s d%te %d: %s".formatted(item.kind(), item.day(), item.amount() / 100, item.what());
  }

  void log(String line) {
    log.add(line);
  }

  private void append(String text) {
    log.add(log.remove(log.size() - 1) + text);
  }

  String story() {
    return String.join("\n", log);
  }
}

package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.client.UserData;
import io.tallystick.nostro.reconcile.BankLedger;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Replays the requests that a release sent to a {@link TestBank}'s ledger, with the same ids, notes
 * and order. The recordings stand for stored data, so they never change.
 *
 * <p>A line is a keyword and its fields, separated by tabs, with Java's escapes. {@code at}, {@code
 * open}, {@code row}, {@code submit} and {@code approve} drive the ledger. {@code imported} and
 * {@code unsent} hold the bank's files. The other lines are what it reported.
 */
final class ReleasedBooks {
  final TestBank bank;

  /** Name, kind and amount of each item that the release listed. */
  final List<String> items = new ArrayList<>();

  /** Minor units by account. */
  final Map<String, Long> balances = new LinkedHashMap<>();

  private final Map<String, String> files = new LinkedHashMap<>();
  private final List<String> imported = new ArrayList<>();
  private final Map<String, String> statements = new LinkedHashMap<>();
  private final List<Posting> rows = new ArrayList<>();

  ReleasedBooks(String recording, Path folder) {
    bank = new TestBank(folder);
    recording.lines().map(line -> List.of(line.split("\t", -1))).forEach(this::replay);
    bank.restart();
  }

  static ReleasedBooks open(String release, String name, Path folder) throws IOException {
    try (InputStream in =
        ReleasedBooks.class.getResourceAsStream("/books-%s/%s.tsv".formatted(release, name))) {
      byte[] bytes = Objects.requireNonNull(in, name).readAllBytes();
      return new ReleasedBooks(new String(bytes, StandardCharsets.UTF_8), folder);
    }
  }

  /** Imports one of the recording's files. */
  void load(String file) throws IOException {
    int next = nextStatement();
    bank.load(Objects.requireNonNull(files.get(file), file));
    if (nextStatement() > next) {
      statements.put(file, "S" + next);
    }
  }

  /** Imports the files that the release has imported, in the same order. */
  void loadAllAgain() throws IOException {
    for (String file : imported) {
      load(file);
    }
  }

  /** The name under which a file's statement was last stored, such as {@code S3}. */
  String statement(String file) {
    return Objects.requireNonNull(statements.get(file), file + " was not stored");
  }

  void assertSameItems() {
    assertThat(
            bank.items().stream()
                .map(item -> item.name() + ' ' + item.kind() + ' ' + item.amount()))
        .containsExactlyInAnyOrderElementsOf(items);
  }

  void assertSameBalances() {
    balances.forEach(
        (account, balance) -> assertThat(bank.ledger.net(account)).as(account).isEqualTo(balance));
  }

  private int nextStatement() {
    return new BankLedger(bank.money, bank.tables.nostros().get(0), bank.tables)
        .standing()
        .books()
        .nextStatement();
  }

  private void replay(List<String> line) {
    List<String> fields = line.stream().skip(1).map(String::translateEscapes).toList();
    switch (line.get(0)) {
      case "at" -> passTo(InMemoryLedger.BEGIN_NS + Long.parseLong(fields.get(0)));
      case "open" -> bank.ledger.open(List.of(account(fields)));
      case "row" -> rows.add(posting(fields));
      case "submit" -> {
        bank.ledger.submit(List.copyOf(rows)).join();
        rows.clear();
      }
      case "approve" -> bank.ledger.approveAll();
      case "imported" -> {
        files.put(fields.get(0), fields.get(1));
        imported.add(fields.get(0));
      }
      case "unsent" -> files.put(fields.get(0), fields.get(1));
      case "stored" -> statements.put(fields.get(0), fields.get(1));
      case "item" -> items.add(fields.get(0));
      case "balance" -> balances.put(fields.get(0), Long.parseLong(fields.get(1)));
      case "transfers" ->
          assertThat(bank.ledger.size()).as("transfers").isEqualTo(Integer.parseInt(fields.get(0)));
      default -> throw new AssertionError("unknown keyword in " + line);
    }
  }

  private void passTo(long timeNs) {
    if (timeNs > bank.ledger.newestNs()) {
      bank.ledger.pass(Duration.ofNanos(timeNs - bank.ledger.newestNs()));
    }
  }

  private static AccountDraft account(List<String> fields) {
    return new AccountDraft(
        fields.get(0),
        fields.get(1),
        Integer.parseInt(fields.get(2)),
        Set.copyOf(fields.subList(3, fields.size())));
  }

  private static Posting posting(List<String> fields) {
    String flags = fields.get(10);
    return new Posting(
        id(fields.get(0)),
        Integer.parseInt(fields.get(1)),
        new Movement(fields.get(2), fields.get(3), Long.parseLong(fields.get(4)), fields.get(5)),
        /* linked= */ flags.contains("L"),
        new UserData(
            id(fields.get(6)), Long.parseLong(fields.get(7)), Integer.parseInt(fields.get(8))),
        fields.get(9),
        /* levels= */ flags.contains("C"),
        /* balancesDebit= */ flags.contains("D"),
        Phase.SINGLE);
  }

  private static Id id(String hex) {
    BigInteger number = new BigInteger(hex, 16);
    return new Id(number.shiftRight(Long.SIZE).longValue(), number.longValue());
  }
}

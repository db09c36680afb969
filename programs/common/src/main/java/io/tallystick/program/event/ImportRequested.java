package io.tallystick.program.event;

import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.SortedMap;

/**
 * A person requests an import. It is the debit of {@code control}, and has no other effect. A
 * server carries out a request with an {@link ImportStored}; any other needs its command again.
 *
 * @param digest of the content, of the version that it replaces, and of what the approver is shown,
 *     in hex
 * @param summary the changed tables, or the senders and totals; may be empty
 */
public record ImportRequested(Subject subject, String digest, String summary) implements Event {
  private static final String PREFIX = "import ";

  /** What is imported. The names are stored. */
  public enum Subject {
    CARD_TABLES("Change the tables of card clearing"),
    CARDS("Open or change cards in their issuers' names"),
    CLEARING_FILE("Clear a file in a member's name"),
    FX_TABLES("Change the tables of FX settlement"),
    TRADES("Capture, amend or cancel trades in the banks' names"),
    TRADE_CHANGE("Amend or cancel a trade in a bank's name"),
    BANK_FILE("Book a file in the name of a settlement bank"),
    PAYMENTS("Queue payments in the payers' names"),
    QUEUE_PAY_OUT("Pay out a bank's balance in the queue");

    private final String effect;

    Subject(String effect) {
      this.effect = effect;
    }
  }

  public ImportRequested {
    summary = Evidence.oneLine(summary);
  }

  /**
   * @param changes the number of each table's change, by its name
   */
  public static ImportRequested ofTables(
      Subject subject, String digest, SortedMap<String, Integer> changes) {
    List<String> names = new ArrayList<>();
    changes.forEach((table, number) -> names.add(table + " (change " + number + ')'));
    return new ImportRequested(subject, digest, String.join(", ", names));
  }

  public static ImportRequested of(TransferRow row) {
    return parse(row.note());
  }

  static ImportRequested parse(String note) {
    // import SUBJECT DIGEST SUMMARY
    String[] words = note.split(" ", 4);
    return new ImportRequested(
        Subject.valueOf(words[1].toUpperCase(Locale.ROOT)),
        words[2],
        words.length > 3 ? words[3] : "");
  }

  /** Whether an import is this one, or takes the number of one of its changes of tables. */
  public boolean isEndedBy(ImportRequested imported) {
    return subject == imported.subject && !Collections.disjoint(claims(), imported.claims());
  }

  /** Whether a later request is about the same tables, trade or amounts. */
  public boolean isRenewedBy(ImportRequested later) {
    return subject == later.subject
        && withoutNumbers(summary).equals(withoutNumbers(later.summary));
  }

  private static String withoutNumbers(String summary) {
    return summary.replaceAll(" \\(change [0-9]+\\)", "");
  }

  /** Cards number the changes of each table, and FX those of all tables together. */
  private List<String> claims() {
    return switch (subject) {
      case CARD_TABLES -> List.of(summary.split(", ", -1));
      case FX_TABLES -> List.of(summary.substring(summary.lastIndexOf('(') + 1));
      default -> List.of(digest);
    };
  }

  public String title() {
    return summary.isEmpty() ? subject.effect : subject.effect + ": " + summary;
  }

  public Id id() {
    return new KeyedIds("import:").of(subject.name() + '/' + digest);
  }

  /** Its user data contains the note's digest, which approvers sign. */
  public Posting posting() {
    return Posting.of(id(), code(), Ops.approval(SharedAccounts.ANCHORED))
        .with(new UserData(new KeyedIds("").digest(note()), 0, 0))
        .with(note());
  }

  @Override
  public int code() {
    return Codes.IMPORT_REQUEST;
  }

  @Override
  public String note() {
    return PREFIX
        + subject.name().toLowerCase(Locale.ROOT)
        + ' '
        + digest
        + (summary.isEmpty() ? "" : ' ' + summary);
  }

  @Override
  public String text() {
    return title() + '.';
  }
}

package io.tallystick.fx.trades.event;

import io.tallystick.client.UserData;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;

/**
 * A numbered step of the desk, which is the first row of its chain. The note has its kind and a
 * description. For {@code open} and {@code close} the description is the value date, as in {@code
 * open 2026-11-12}.
 *
 * @param about free text, or the value date
 */
public record Turn(Kind kind, String about) implements Event {
  private static final Ids IDS = new Ids();

  /** Kinds of steps. */
  public enum Kind {
    /** Trades settle. */
    SETTLE,
    /** A pay-out to a bank. */
    PAY_OUT,
    /** A change of short limits. */
    LIMITS,
    /** A change of tables and their limits. */
    TABLES,
    /** The opening of a value date. */
    OPEN,
    /** The close of a value date. */
    CLOSE,
    /** A step of the procedure for a bank that does not pay. */
    DEFAULT,
    /** A step of a bank's own desk, such as a fixing or an order. */
    BILATERAL
  }

  public static Turn of(TransferRow row) {
    String note = row.note();
    int space = note.indexOf(' ');
    return new Turn(
        Kind.valueOf(note.substring(0, space).toUpperCase(Locale.ROOT)), note.substring(space + 1));
  }

  /** The id of the step with a number, from 1. Refusals burn attempts, from 0. */
  public static Id id(long number, int attempt) {
    return IDS.attempt("turn/" + number, attempt);
  }

  /** The value date of a step that opens or closes one. */
  public LocalDate valueDate() {
    return LocalDate.parse(about);
  }

  /**
   * Its {@code user_data_128} is the digest of the step, and {@code user_data_64} its number.
   *
   * @param number from 1
   * @param attempt from 0; a refusal burns the id
   * @param rows the other rows of the step
   */
  public Posting posting(long number, int attempt, List<Posting> rows) {
    return Posting.of(id(number, attempt), code(), Accounts.none())
        .with(new UserData(digest(rows), number, 0))
        .with(note());
  }

  /**
   * The digest of a text: the note, then one line per row with its id, accounts and amount,
   * separated by spaces.
   */
  private Id digest(List<Posting> rows) {
    StringBuilder text = new StringBuilder();
    text.append(note()).append('\n');
    for (Posting row : rows) {
      Movement movement = row.movement();
      text.append(KeyedIds.hex(row.id()))
          .append(' ')
          .append(movement.debit())
          .append(' ')
          .append(movement.credit())
          .append(' ')
          .append(movement.amount())
          .append('\n');
    }
    return IDS.digest(text.toString());
  }

  @Override
  public int code() {
    return Code.TURN;
  }

  @Override
  public String text() {
    return switch (kind) {
      case SETTLE -> "Settles " + about + '.';
      case PAY_OUT -> "Pays out a long balance: " + about + '.';
      case LIMITS -> "Applies new limits: " + about + '.';
      case TABLES -> "Loads new tables: " + about + '.';
      case OPEN -> "Opens value date " + about + '.';
      case CLOSE -> "Closes value date " + about + '.';
      case DEFAULT -> "Default procedure: " + about + '.';
      case BILATERAL -> "Bilateral settlement: " + about + '.';
    };
  }

  @Override
  public String note() {
    return kind.name().toLowerCase(Locale.ROOT) + ' ' + about;
  }
}

package io.tallystick.nostro.event.entry;

import io.tallystick.nostro.event.BankIds;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The debit of {@code control} that begins a decision on an open item. The note is cut off after
 * 200 characters, so a long argument and the name may be incomplete.
 *
 * @param item its name in commands; empty for {@link Kind#CANCEL_PAY_IN}
 * @param argument the member, the names that it is matched with, the value date, or the pay-in's
 *     {@code MEMBER/REFERENCE}; otherwise empty
 */
public record ItemDecided(Kind kind, String item, String argument, String who) implements Event {
  private static final int CHARACTERS_MAX = 200;

  /** The stored words before the item, between item and argument, and after the argument. */
  public enum Kind {
    CANCEL_PAY_IN("pay-in", " ", " taken back"),
    ASSIGN_PART("part of ", " assigned to ", ""),
    ASSIGN("", " assigned to ", ""),
    MATCH("", " matched with ", ""),
    DISMISS_AS_CORRECTED("", " dismissed as corrected", ""),
    DISMISS("", " dismissed", ""),
    DECIDE_DAY("", " decided for the booking day ", ""),
    CONFIRM_COMPLETE("", " confirmed as complete", ""),
    ACCEPT("", " accepted", ""),
    ADVANCE("", " made available before its value date ", ""),
    TAKE_BACK("", " taken back", "");

    private final String before;
    private final String between;
    private final String after;
    private final Pattern pattern;

    Kind(String before, String between, String after) {
      this.before = before;
      this.between = between;
      this.after = after;
      this.pattern =
          Pattern.compile(
              before + "(\\S*)" + between + "(.*?)(?:" + after + " by (.*))?", Pattern.DOTALL);
    }
  }

  /** Empty for other transfers. */
  public static Optional<ItemDecided> read(TransferRow row) {
    if (row.code() != Codes.BANK_ASSIGNED || !row.movement().ledger().equals(Ops.LEDGER)) {
      return Optional.empty();
    }
    for (Kind kind : Kind.values()) {
      Matcher note = kind.pattern.matcher(row.note());
      if (note.matches()) {
        return Optional.of(
            new ItemDecided(
                kind, note.group(1), note.group(2), Objects.toString(note.group(3), "")));
      }
    }
    return Optional.empty();
  }

  /** The names of the items that it ends. */
  public List<String> items() {
    return kind == Kind.MATCH ? List.of((item + ' ' + argument).split(" ", -1)) : List.of(item);
  }

  /** The decision without its requester. The ids of its chain derive from this text. */
  public String key() {
    return kind.before + item + kind.between + argument + kind.after;
  }

  public Posting posting(BankIds ids, String attempt, Movement approval) {
    return Posting.of(ids.of("control/" + attempt), code(), approval).with(note());
  }

  @Override
  public int code() {
    return Codes.BANK_ASSIGNED;
  }

  @Override
  public String note() {
    return EntryNote.line(key() + " by " + who, CHARACTERS_MAX);
  }

  @Override
  public String text() {
    String effect =
        switch (kind) {
          case CANCEL_PAY_IN -> "Cancels the manual pay-in " + argument + " and debits the member";
          case ASSIGN_PART ->
              "Books a part of item " + item + " to " + argument + "; the rest stays open";
          case ASSIGN -> "Books item " + item + " to " + argument;
          case MATCH -> "States that item " + item + " is the same money as " + argument;
          case DISMISS_AS_CORRECTED ->
              "Closes item " + item + ", and leaves the member's account as it is";
          case DISMISS -> "Discards item " + item + ", and reverses whatever it has booked";
          case DECIDE_DAY -> "Ends item " + item + ", and decides what is booked for " + argument;
          case CONFIRM_COMPLETE -> "Confirms that no payment is missing in the gap " + item;
          case ACCEPT -> "Accepts item " + item + " as the bank has reported it";
          case ADVANCE ->
              "Makes the credit " + item + " available before its value date " + argument;
          case TAKE_BACK -> "Takes the entry " + item + " back into suspense";
        };
    return effect + (who.isEmpty() ? "." : ". Requested by " + who + '.');
  }
}

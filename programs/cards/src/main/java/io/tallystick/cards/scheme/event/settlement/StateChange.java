package io.tallystick.cards.scheme.event.settlement;

import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.currency.Money;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.program.ledger.WaitingRow;
import io.tallystick.protocol.Id;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A new state of one currency of a window. In the ledger it is a transfer of 0 with a note such as
 * {@code EUR 4 carried by anna}, or {@code EUR 4 limit 600.00: cover by anna} while it is covered.
 *
 * @param window number of the window, from 1
 * @param number of the state, from 1 without gaps
 * @param coverMax minor units up to which the network covers shortfalls; empty without a cover
 */
public record StateChange(
    int window,
    String currency,
    int number,
    WindowState state,
    OptionalLong coverMax,
    StateCause cause)
    implements Event {
  /** The {@link #coverMax} of a cover that states none, as those up to 0.6 do. */
  public static final long UNLIMITED = Long.MAX_VALUE;

  /** Flag in {@code user_data_32}, in addition to the state's number. */
  private static final int COVERED = 0x100;

  /** Maximum length of the reason, since notes have at most 1,024 bytes. */
  private static final int REASON_CHARACTERS_MAX = 240;

  private static final Pattern FORM =
      Notes.form("(\\S+) ([1-9][0-9]{0,8}) (?:limit " + Notes.AMOUNT + ": )?(.*)");

  public StateChange {
    String words = cause.words(currency);
    if (words.length() > REASON_CHARACTERS_MAX) {
      cause = StateCauses.parse(words.substring(0, REASON_CHARACTERS_MAX), currency);
    }
  }

  /** The first state of a currency in a window. */
  public static StateChange netted(int window, String currency, StateCause.Netted totals) {
    return new StateChange(window, currency, 1, WindowState.NETTED, OptionalLong.empty(), totals);
  }

  /** The later of two states of a currency in a window. */
  public static StateChange later(StateChange one, StateChange other) {
    return one.number() > other.number() ? one : other;
  }

  /** The state after this one. Network cover lasts while the window is held. */
  public StateChange next(WindowState next, StateCause why) {
    OptionalLong cover = next == WindowState.HELD ? coverMax : OptionalLong.empty();
    return new StateChange(window, currency, number + 1, next, cover, why);
  }

  /** The next state, in which the network covers up to these minor units in all. */
  public StateChange cover(long max, String who) {
    return new StateChange(
        window,
        currency,
        number + 1,
        WindowState.HELD,
        OptionalLong.of(max),
        new StateCause.Cover(who));
  }

  /** Whether this is the state directly after another. */
  public boolean follows(StateChange other) {
    return window == other.window && currency.equals(other.currency) && number == other.number + 1;
  }

  /** The cover among some waiting rows that would follow this state. */
  public Optional<StateChange> requestedCover(List<WaitingRow> waiting) {
    return waiting.stream()
        .flatMap(row -> read(row).stream())
        .filter(next -> next.follows(this) && next.cause instanceof StateCause.Cover)
        .findFirst();
  }

  /** Whether it has a cover of any amount. */
  public boolean covered() {
    return coverMax.isPresent();
  }

  /** Whether its cover is enough for shortfalls of these minor units in all. */
  public boolean covers(long missing) {
    return covered() && missing <= coverMax.orElseThrow();
  }

  boolean hasCoverLimit() {
    return coverMax.orElse(UNLIMITED) != UNLIMITED;
  }

  /** All candidates for a state share its id, so only one of them settles. */
  public static Id id(int window, String currency, int number, Ids ids) {
    return ids.of("window/" + window + '/' + currency + '/' + number);
  }

  /**
   * The transfer that records it. Its user data contains the note's digest, which approvers sign.
   */
  public Posting posting(Ids ids) {
    return Posting.of(id(window, currency, number, ids), code(), Accounts.none())
        .with(new UserData(ids.digest(note()), window, flags()))
        .with(note());
  }

  /** Names the state in the keys of its transfers, such as {@code 7/EUR/3}. */
  public String key() {
    return window + "/" + currency + '/' + number;
  }

  /** A transfer that settles with this state. It has the window in {@code user_data_64}. */
  public Posting row(Id id, int code, Movement movement) {
    return Posting.of(id, code, movement).with(new UserData(Id.ZERO, window, 0));
  }

  /** The cause as commands and logs print it. Scripts may rely on the wording. */
  public String reason() {
    return cause.words(currency);
  }

  /** What both the requester and the approver read. */
  public String effect() {
    return cause.effect(this);
  }

  @Override
  public int code() {
    return Code.WINDOW_STATE;
  }

  @Override
  public String note() {
    String limit =
        hasCoverLimit() ? "limit " + Money.format(coverMax.orElseThrow(), currency) + ": " : "";
    return currency + ' ' + number + ' ' + limit + reason();
  }

  @Override
  public String text() {
    return cause.text(this);
  }

  /** Its {@code user_data_32}. */
  private int flags() {
    return state.number() | (covered() ? COVERED : 0);
  }

  public static StateChange of(TransferRow row) {
    return parse((int) row.data().data64(), row.data().data32(), row.note());
  }

  /** Empty for any other transfer. */
  public static Optional<StateChange> read(TransferRow row) {
    boolean isState = row.code() == Code.WINDOW_STATE && FORM.matcher(row.note()).matches();
    return isState ? Optional.of(of(row)) : Optional.empty();
  }

  private static StateChange parse(int window, int flags, String note) {
    Matcher parts = FORM.matcher(note);
    if (!parts.matches()) {
      throw CardError.WINDOW_NOTE_MALFORMED.error(
          "a state of window " + window + " has a note without currency and number");
    }
    String currency = parts.group(1);
    long max = parts.group(3) == null ? UNLIMITED : Notes.minorUnits(parts.group(3));
    return new StateChange(
        window,
        currency,
        Integer.parseInt(parts.group(2)),
        WindowState.of(flags & ~COVERED),
        (flags & COVERED) == 0 ? OptionalLong.empty() : OptionalLong.of(max),
        StateCauses.parse(parts.group(4), currency));
  }
}

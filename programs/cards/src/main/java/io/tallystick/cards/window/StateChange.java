package io.tallystick.cards.window;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.ledger.Accounts;
import io.tallystick.cards.ledger.Code;
import io.tallystick.cards.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;

/**
 * A new state of one currency of a window. In the ledger it is a transfer of 0; its note begins
 * with currency and number.
 *
 * @param window number of the window, from 1
 * @param currency three letters
 * @param number of the state, from 1 without gaps
 * @param state the state
 * @param covered whether the network covers shortfalls
 * @param reason who and why
 */
public record StateChange(
    int window, String currency, int number, WindowState state, boolean covered, String reason) {
  /** Flag in {@code user_data_32}, in addition to the state's number. */
  private static final int COVERED = 0x100;

  /** Maximum length of the reason, since notes have at most 1,024 bytes. */
  private static final int REASON_CHARACTERS_MAX = 240;

  public StateChange {
    reason =
        reason.length() > REASON_CHARACTERS_MAX
            ? reason.substring(0, REASON_CHARACTERS_MAX)
            : reason;
  }

  /** The first state of a currency in a window. */
  public static StateChange netted(int window, String currency, String reason) {
    return new StateChange(window, currency, 1, WindowState.NETTED, false, reason);
  }

  /** The later of two states of a currency in a window. */
  public static StateChange later(StateChange one, StateChange other) {
    return one.number() > other.number() ? one : other;
  }

  /** The state after this one. Network cover lasts while the window is held. */
  public StateChange next(WindowState next, String why) {
    boolean isCovered = covered && next == WindowState.HELD;
    return new StateChange(window, currency, number + 1, next, isCovered, why);
  }

  /** The same state with network cover for shortfalls. */
  public StateChange withCover() {
    return new StateChange(window, currency, number, state, true, reason);
  }

  /**
   * The transfer that records it. Its user data contains the note's digest, which approvers sign.
   */
  public Posting posting(Ids ids) {
    return Posting.of(ids.state(window, currency, number), Code.WINDOW_STATE, Accounts.none())
        .with(new UserData(ids.digest(note()), window, flags()))
        .with(note());
  }

  /** Names the state in the keys of its transfers, such as {@code 7/EUR/3}. */
  String key() {
    return window + "/" + currency + '/' + number;
  }

  /** A transfer that settles with this state. It has the window in {@code user_data_64}. */
  Posting row(Id id, int code, Movement movement) {
    return Posting.of(id, code, movement).with(new UserData(Id.ZERO, window, 0));
  }

  String note() {
    return currency + ' ' + number + ' ' + reason;
  }

  /** Its {@code user_data_32}. */
  int flags() {
    return state.number() | (covered ? COVERED : 0);
  }

  /** Parses a state. */
  public static StateChange of(Settled row) {
    return of((int) row.data().data64(), row.data().data32(), row.note());
  }

  static StateChange of(int window, int flags, String note) {
    String[] parts = note.split(" ", 3);
    if (parts.length != 3 || !parts[1].matches("[1-9][0-9]{0,8}")) {
      throw TallystickException.of(
          ErrorKind.DAMAGED,
          "window_note_malformed",
          "a state of window " + window + " has a note without currency and number");
    }
    int number = Integer.parseInt(parts[1]);
    WindowState state = WindowState.of(flags & ~COVERED);
    return new StateChange(window, parts[0], number, state, (flags & COVERED) != 0, parts[2]);
  }
}

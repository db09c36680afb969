package io.tallystick.cards.scheme.event.settlement;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;
import java.util.regex.Pattern;

/** The end of a window. Its nets follow from the positions at the time of this transfer. */
public record WindowClosed(int window, String who) implements Event {
  private static final Pattern FORM = Notes.form("window ([0-9]+) closed by (.*)");

  /** In {@code user_data_32}. */
  private static final int NAMES_CORRECTIONS = 1;

  /** Whether the window's statements name the references of corrections. They never change. */
  public static boolean namesCorrections(TransferRow mark) {
    return mark.data().data32() == NAMES_CORRECTIONS;
  }

  static Optional<WindowClosed> read(TransferRow row) {
    return Notes.match(FORM, row.note())
        .map(note -> new WindowClosed(Integer.parseInt(note.group(1)), note.group(2)));
  }

  public static Id id(int window, Ids ids) {
    return ids.of("mark/" + window);
  }

  public Posting posting(Ids ids) {
    return Posting.of(id(window, ids), code(), Accounts.none())
        .with(new UserData(Id.ZERO, window, NAMES_CORRECTIONS))
        .with(note());
  }

  @Override
  public int code() {
    return Code.MARK;
  }

  @Override
  public String note() {
    return "window " + window + " closed by " + who;
  }

  @Override
  public String text() {
    return "Window %d was closed by %s.".formatted(window, who);
  }
}

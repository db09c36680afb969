package io.tallystick.cards.scheme.event.cardholder;

import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What one copy of an approved request does. Its transfer has the request's id in {@code
 * user_data_128}, and the copy's number in {@code user_data_32}.
 *
 * @param released minor units by which a withdrawal lowers the authorised amount
 */
public record CopyRecorded(Step step, long released) implements Event {
  private static final Pattern NOTE = Pattern.compile("(repeated|late|withdrawn)\\|([0-9]{1,18})");

  /** An approval lasts while any of its copies may have been approved. */
  public enum Step {
    /** The copy is about to be approved. */
    REPEATED,
    /** The copy was not approved after all. */
    LATE,
    /** The same for the last copy, so the approval ends. */
    WITHDRAWN;

    private static final WireNames<Step> NAMES = new WireNames<>(Step.class);
  }

  public static Optional<CopyRecorded> read(TransferRow row) {
    Matcher parts = NOTE.matcher(row.note());
    if (row.code() != Code.MESSAGE || !parts.matches()) {
      return Optional.empty();
    }
    return Step.NAMES
        .find(parts.group(1))
        .map(step -> new CopyRecorded(step, Long.parseLong(parts.group(2))));
  }

  /** The id of a request's step; they are numbered from 0. */
  public static Id id(Id request, int number, Ids ids) {
    return MessageKey.part(request, "copy/" + number, ids);
  }

  @Override
  public int code() {
    return Code.MESSAGE;
  }

  @Override
  public String note() {
    return WireNames.of(step) + '|' + released;
  }

  @Override
  public String text() {
    return switch (step) {
      case REPEATED -> "Another copy of the request arrived";
      case LATE -> "A copy was not answered in time; the hold stays";
      case WITHDRAWN -> "No copy was answered in time, so the approval is withdrawn";
    };
  }
}

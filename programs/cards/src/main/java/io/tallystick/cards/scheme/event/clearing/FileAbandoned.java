package io.tallystick.cards.scheme.event.clearing;

import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.ledger.TransferRow;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The remainder of a file is lost. If the file turns up, it can still be cleared. */
public record FileAbandoned(String member, int sequence, String who) implements FileEnded {
  private static final Pattern NOTE =
      Pattern.compile("(?s)file ([^/]+)/(\\d{1,9}) abandoned by (.*)");

  public static Optional<FileAbandoned> read(TransferRow row) {
    Matcher parts = NOTE.matcher(row.note());
    if (row.code() != Code.FILE_FINISHED || !parts.matches()) {
      return Optional.empty();
    }
    return Optional.of(
        new FileAbandoned(parts.group(1), Integer.parseInt(parts.group(2)), parts.group(3)));
  }

  @Override
  public String note() {
    return "file " + name() + " abandoned by " + who;
  }

  @Override
  public String text() {
    return "%s abandons file %s, so that the next file of %s can clear."
        .formatted(who, name(), member);
  }
}

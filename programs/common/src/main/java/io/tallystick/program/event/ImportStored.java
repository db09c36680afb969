package io.tallystick.program.event;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.NoteText;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.protocol.Id;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The arguments from which a server carries out an {@link ImportRequested}, as many as one note
 * holds. They are in the request's chain, but need no signature: the server derives the request's
 * digest from them again.
 *
 * @param note {@code stored}, and the URL-encoded arguments with a space before each
 */
public record ImportStored(String note) implements Event {
  private static final String PREFIX = "stored";

  /** Reads a transfer with {@link Codes#IMPORT_APPROVAL}; empty for its other events. */
  public static Optional<ImportStored> read(TransferRow row) {
    return row.note().startsWith(PREFIX + ' ')
        ? Optional.of(new ImportStored(row.note()))
        : Optional.empty();
  }

  /**
   * @param part from 0
   */
  public static Id id(ImportRequested request, int part) {
    return new KeyedIds("import-stored:").of(KeyedIds.hex(request.id()) + '/' + part);
  }

  public static List<Posting> postings(ImportRequested request, List<String> arguments) {
    List<String> words = arguments.stream().map(one -> URLEncoder.encode(one, UTF_8)).toList();
    List<Posting> rows = new ArrayList<>();
    for (String note : NoteText.ofWords(PREFIX, words)) {
      rows.add(
          Posting.of(
                  id(request, rows.size()),
                  Codes.IMPORT_APPROVAL,
                  Ops.none(SharedAccounts.ANCHOR, SharedAccounts.ANCHORED))
              .with(note));
    }
    return rows;
  }

  public List<String> arguments() {
    return Stream.of(note.split(" ", -1))
        .skip(1)
        .map(word -> URLDecoder.decode(word, UTF_8))
        .toList();
  }

  @Override
  public int code() {
    return Codes.IMPORT_APPROVAL;
  }

  @Override
  public String text() {
    return "The server carries this out once it is approved.";
  }
}

package io.tallystick.cards.table;

import io.tallystick.base.Checks;
import io.tallystick.cards.ledger.Accounts;
import io.tallystick.cards.ledger.Code;
import io.tallystick.cards.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.NoteText;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;

/**
 * Tables in the ledger, so that all programs use the same ones: the text is stored in notes by
 * version, and a transfer puts a version in force.
 */
public final class TableStore {
  private TableStore() {}

  /** The text of a version in notes; the same text has the same transfers. */
  public static List<Posting> parts(String text, Ids ids) {
    String version = Plain.sha256(text);
    return NoteText.parts(
        text,
        digest(version),
        number -> Posting.of(part(version, number, ids), Code.TABLE_PART, Accounts.none()));
  }

  /**
   * Puts a version in force.
   *
   * @param number of the change of this table, from 1; of two concurrent changes, one succeeds
   */
  public static Posting inForce(TableName table, String text, int number, String who, Ids ids) {
    String version = Plain.sha256(text);
    return Posting.of(change(table, number, ids), Code.TABLE, Accounts.none())
        .with(new UserData(digest(version), table.number(), number))
        .with(table.wireName() + ' ' + version + " loaded by " + who);
  }

  /** The id of the transfer that changes a table for the number-th time. */
  public static Id change(TableName table, int number, Ids ids) {
    return ids.of("table-in-force/" + table.wireName() + '/' + number);
  }

  /** The id of the first part of the text that a change put in force. */
  public static Id firstPart(Settled change, Ids ids) {
    // TABLE VERSION loaded by WHO
    return part(change.note().split(" ")[1], 0, ids);
  }

  private static Id part(String version, int number, Ids ids) {
    return ids.of("table/" + version + '/' + number);
  }

  /** The text of the parts found in the ledger under a version. */
  public static String text(List<Settled> parts, Id version) {
    String text =
        NoteText.join(
            parts.stream()
                .sorted(Comparator.comparingLong(part -> part.data().data64()))
                .map(Settled::note)
                .toList());
    Checks.that(digest(Plain.sha256(text)).equals(version), "a table's text has its version");
    return text;
  }

  private static Id digest(String version) {
    return KeyedIds.ofDigest(HexFormat.of().parseHex(version));
  }
}

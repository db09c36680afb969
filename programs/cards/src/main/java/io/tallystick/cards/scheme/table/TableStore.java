package io.tallystick.cards.scheme.table;

import io.tallystick.base.Checks;
import io.tallystick.cards.scheme.event.table.TableChanged;
import io.tallystick.cards.scheme.event.table.TablePartStored;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import java.util.List;

/**
 * Tables in the ledger, so that all programs use the same ones: the text is stored in notes by
 * version, and a transfer puts a version in force.
 */
public final class TableStore {
  private TableStore() {}

  /** The text of a version in notes; the same text has the same transfers. */
  public static List<Posting> parts(String text) {
    return TablePartStored.postings(text, Plain.sha256(text));
  }

  /** Puts a text in force, as the number-th change of its table. */
  public static Posting inForce(TableName table, String text, int number, String who) {
    return new TableChanged(table.wireName(), Plain.sha256(text), number, who)
        .posting(table.number());
  }

  /** The text of the parts found in the ledger under a version. */
  static String text(List<Settled> parts, String sha256) {
    String text = TablePartStored.join(parts.stream().map(TablePartStored::of).toList());
    Checks.that(Plain.sha256(text).equals(sha256), "a table's text has its version");
    return text;
  }
}

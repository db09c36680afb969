package io.tallystick.cards.scheme.table;

import io.tallystick.cards.scheme.event.table.TableChanged;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import java.util.List;

/** The table of members as 0.8 stored it. */
public final class FormerMembers {
  private FormerMembers() {}

  /** Stores the table in force again, with rebuilt messages for some members of one letter each. */
  public static void store(Ledger ledger, String letters) {
    Catalogue catalogue = new Catalogue(ledger);
    Settled last = catalogue.inForce(TableName.MEMBERS, Long.MAX_VALUE).orElseThrow();
    String text = catalogue.text(last).replaceAll("(?m)^([" + letters + "],.*)forwarded$", "$1");
    int number = TableChanged.of(last).number() + 1;
    Answers.allSettled(ledger.submit(TableStore.parts(text)).join());
    Answers.allSettled(
        ledger.submit(List.of(TableStore.inForce(TableName.MEMBERS, text, number, "0.8"))).join());
  }
}

package io.tallystick.cards.console;

import io.tallystick.program.console.Address;
import io.tallystick.program.console.Cell;
import io.tallystick.program.ledger.Settled;

/** Names of pages, and links to the things on them. */
final class Links {
  static final String WINDOWS = "windows";
  static final String FILES = "files";
  static final String REJECTS = "rejects";
  static final String DISPUTES = "disputes";
  static final String MEMBERS = "members";
  static final String SALES = "sales";

  private Links() {}

  static Cell member(String code) {
    return Cell.text(code).to(Address.of(MEMBERS, code));
  }

  static Cell window(int number) {
    return Cell.text("Window " + number).to(Address.of(WINDOWS, number)).sortedAs(number);
  }

  /** Empty for an empty name. */
  static Cell file(String name) {
    return name.isEmpty() ? Cell.EMPTY : Cell.text(name).to(Address.of(FILES, name));
  }

  static Cell sale(String arn) {
    return Cell.text(arn).to(Address.of(SALES, arn));
  }

  /** A transfer in the ledger's console. */
  static Cell transfer(Settled transfer) {
    return Cell.text(transfer.id().toReference()).to(Address.of(transfer.id()));
  }
}

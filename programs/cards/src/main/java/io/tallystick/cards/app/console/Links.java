package io.tallystick.cards.app.console;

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
  static final String AUTHORISATIONS = "authorisations";
  static final String CARDS = "cards";
  static final String SEARCH = "search";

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

  static Cell authorisation(long networkId) {
    return Cell.text(networkId).to(Address.of(AUTHORISATIONS, networkId));
  }

  /** Empty for a message without a card. */
  static Cell card(String token) {
    return token.isEmpty() ? Cell.EMPTY : Cell.text(token).to(Address.of(CARDS, token));
  }

  /** A card's holds that the ledger refused for lack of funds, in the ledger's console. */
  static String declines(String token) {
    return Address.of("ledger:declines", "account", token);
  }

  /** A transfer in the ledger's console. */
  static Cell transfer(Settled transfer) {
    return Cell.text(transfer.id().toReference()).to(Address.of(transfer.id()));
  }
}

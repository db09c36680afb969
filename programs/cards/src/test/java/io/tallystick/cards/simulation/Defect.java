package io.tallystick.cards.simulation;

import io.tallystick.cards.authorisation.routed.log.CardNumberStore;
import io.tallystick.program.ledger.Posting;

/** The places at which a test can break the switch. By default nothing is changed. */
interface Defect {
  default Message toIssuer(Message message) {
    return message;
  }

  default Message fromIssuer(Message answer) {
    return answer;
  }

  /** What the ledger gets instead of a row of an acceptor or of clearing. */
  default Posting write(Posting row) {
    return row;
  }

  default CardNumberStore around(CardNumberStore store) {
    return store;
  }
}

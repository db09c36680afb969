package io.tallystick.cards.simulation;

import io.tallystick.cards.authorisation.routed.log.CardNumberStore;
import io.tallystick.cards.authorisation.routed.log.ForwardingCardNumbers;
import io.tallystick.cards.scheme.event.route.MessageOwed;
import io.tallystick.cards.scheme.event.route.OwedEnded;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import java.time.Instant;
import java.util.Set;

/** A deliberate defect of the switch, with the check that must find it. */
enum RoutingDefect implements Defect {
  /** A decline for insufficient funds is read as an approval. */
  DECLINE_IS_APPROVED(RoutingCheck.APPROVALS_STAND, 5) {
    @Override
    public Message fromIssuer(Message answer) {
      return answer.get(39).equals("51") ? answer.with(39, "00").with(38, "SWITCH") : answer;
    }
  },

  /** An approval in another currency counts. */
  CURRENCY_IS_IGNORED(RoutingCheck.APPROVALS_STAND, 2) {
    @Override
    public Message fromIssuer(Message answer) {
      return answer.with(49, "978");
    }
  },

  /** A partial reversal reaches the issuer as a full one. */
  REVERSAL_TAKES_ALL(RoutingCheck.APPROVALS_STAND, 1) {
    @Override
    public Message toIssuer(Message message) {
      return message.with(95, "");
    }
  },

  /** A time-out is not followed by a reversal. */
  TIME_OUT_OWES_NOTHING(RoutingCheck.ISSUERS_HOLDS_ARE_KNOWN, 1) {
    @Override
    public Posting write(Posting row) {
      return without(MessageOwed.Cause.TIME_OUT, row);
    }
  },

  /** An approval after its reversal is not followed by a reversal. */
  LATE_APPROVAL_OWES_NOTHING(RoutingCheck.ISSUERS_HOLDS_ARE_KNOWN, 2) {
    @Override
    public Posting write(Posting row) {
      return without(MessageOwed.Cause.LATE_APPROVAL, row);
    }
  },

  /** An approval that the acquirer did not get is not followed by a reversal. */
  WITHDRAWAL_OWES_NOTHING(RoutingCheck.ISSUERS_HOLDS_ARE_KNOWN, 3) {
    @Override
    public Posting write(Posting row) {
      return without(MessageOwed.Cause.WITHDRAWAL, row);
    }
  },

  /** A reversal that the issuer could not process is not repeated. */
  REFUSAL_ACKNOWLEDGES(RoutingCheck.ISSUERS_HOLDS_ARE_KNOWN, 5) {
    @Override
    public Message fromIssuer(Message answer) {
      return answer.is(0x430) ? answer.with(39, "00") : answer;
    }
  },

  /** The issuer pays each sale twice. */
  SALE_CLEARS_TWICE(RoutingCheck.APPROVED_SALES_CLEAR, 1) {
    @Override
    public Posting write(Posting row) {
      return row.code() == Codes.CARD_PRINCIPAL ? plain(row, 2 * row.movement().amount()) : row;
    }
  },

  /** Owed messages are repeated for ever. */
  ACKNOWLEDGEMENT_IS_FORGOTTEN(RoutingCheck.WINDS_UP, 1) {
    @Override
    public Posting write(Posting row) {
      return OwedEnded.read(row).isPresent() ? row.with("") : row;
    }
  },

  /** No hold is voided. */
  RESERVATION_STAYS(RoutingCheck.WINDS_UP, 1) {
    @Override
    public Posting write(Posting row) {
      return row.phase().endsHold() ? plain(row, 0) : row;
    }
  },

  /** No card number is erased. */
  NUMBERS_STAY(RoutingCheck.WINDS_UP, 1) {
    @Override
    public CardNumberStore around(CardNumberStore store) {
      return new ForwardingCardNumbers(store) {
        @Override
        public void erase(Instant storedBefore, Set<String> except) {}
      };
    }
  },

  /** A card number is erased although a reversal still requires it. */
  NUMBERS_GO_EARLY(RoutingCheck.WINDS_UP, 33) {
    @Override
    public CardNumberStore around(CardNumberStore store) {
      return new ForwardingCardNumbers(store) {
        @Override
        public void erase(Instant storedBefore, Set<String> except) {
          super.erase(storedBefore, Set.of());
        }
      };
    }
  };

  final RoutingCheck check;

  /** A run that shows it. */
  final int seed;

  RoutingDefect(RoutingCheck check, int seed) {
    this.check = check;
    this.seed = seed;
  }

  private static Posting without(MessageOwed.Cause cause, Posting row) {
    return MessageOwed.read(row).filter(owed -> owed.cause() == cause).isPresent()
        ? row.with("")
        : row;
  }

  /** The row as a single-phase transfer of another amount. */
  private static Posting plain(Posting row, long amount) {
    Movement money = row.movement();
    return new Posting(
        row.id(),
        row.code(),
        new Movement(money.debit(), money.credit(), amount, money.ledger()),
        row.linked(),
        row.data(),
        row.note());
  }
}

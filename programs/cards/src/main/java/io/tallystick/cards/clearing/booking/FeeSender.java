package io.tallystick.cards.clearing.booking;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.clearing.fee.SchemeFees.SchemeFee;
import io.tallystick.cards.scheme.error.ClearingError;
import io.tallystick.cards.scheme.event.clearing.SchemeFeeCharged;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.presentment.TakenFile;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.client.Attempts;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Body;
import io.tallystick.program.ledger.LedgerWrites;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Turnover;
import io.tallystick.protocol.TransferResult;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/** Charges the scheme fees of a file, each once. */
final class FeeSender {
  private final LedgerWrites ledger;
  private final Catalogue catalogue;
  private final Ids ids = new Ids();

  FeeSender(LedgerWrites ledger, Catalogue catalogue) {
    this.ledger = ledger;
    this.catalogue = catalogue;
  }

  /**
   * Charges them.
   *
   * @throws TallystickException {@code network_currency_missing} before any of them is charged
   */
  void send(TakenFile file, List<SchemeFee> fees) {
    List<SchemeFee> due =
        fees.stream().filter(fee -> !fee.payer().equals(MemberName.NETWORK)).toList();
    if (!due.isEmpty()) {
      requireNetwork(file, due);
    }
    Attempts.inRounds(due, (open, attempt) -> charge(file, open, attempt));
  }

  /** Charges fees with the ids of an attempt. Returns those whose id was used up before. */
  private List<SchemeFee> charge(TakenFile file, List<SchemeFee> due, int attempt) {
    List<SchemeFee> left = new ArrayList<>();
    int fee = 0;
    for (Body body :
        Body.of(due.stream().map(one -> List.of(posting(file, one, attempt))).toList())) {
      for (RowResult result : ledger.submit(body.rows()).join()) {
        if (result.is(TransferResult.ID_ALREADY_FAILED)) {
          left.add(due.get(fee));
        } else if (!result.isSettled()
            && !result.isTakenOtherwise()
            && !Turnover.isExceededBy(result)) {
          // A different amount with this id is the fee of an earlier run, which remains. A full
          // position can never take its fee, and must not keep another member's file unfinished.
          throw Answers.refused(List.of(result));
        }
        fee++;
      }
    }
    return left;
  }

  private Posting posting(TakenFile file, SchemeFee fee, int attempt) {
    String currency = fee.currency();
    Movement toNetwork =
        new Movement(
            Accounts.position(fee.payer(), currency),
            Accounts.position(MemberName.NETWORK, currency),
            fee.amount(),
            currency);
    return new SchemeFeeCharged(fee.rule(), OptionalLong.of(fee.base()))
        .posting(file.name(), toNetwork, attempt, ids)
        .with(file.userData(0));
  }

  /**
   * Checked first: without a position of the network the fee would be refused and its id used up.
   */
  private void requireNetwork(TakenFile file, List<SchemeFee> due) {
    Set<String> cleared =
        catalogue.membersAsOf(Long.MAX_VALUE).stream()
            .filter(member -> member.code().equals(MemberName.NETWORK))
            .findFirst()
            .map(Member::currencies)
            .orElseThrow();
    due.stream()
        .map(SchemeFee::currency)
        .filter(currency -> !cleared.contains(currency))
        .findFirst()
        .ifPresent(
            currency -> {
              throw ClearingError.NETWORK_CURRENCY_MISSING
                  .as(ErrorKind.UNPROCESSABLE)
                  .error(
                      "file "
                          + file.name()
                          + " owes scheme fees in "
                          + currency
                          + ", which NETWORK does not clear: add "
                          + currency
                          + " to the currencies of NETWORK in the table of members, load it, and clear"
                          + " the file again");
            });
  }
}

package io.tallystick.cards.clearing;

import io.tallystick.cards.fee.SchemeFees.SchemeFee;
import io.tallystick.cards.file.MemberName;
import io.tallystick.cards.ledger.Accounts;
import io.tallystick.cards.ledger.Code;
import io.tallystick.cards.ledger.Ids;
import io.tallystick.cards.presentment.TakenFile;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import java.util.List;

/** Transfers of a file's scheme fees to the network, one for each rule, payer and currency. */
public final class SchemeFeePostings {
  private SchemeFeePostings() {}

  /**
   * The transfers.
   *
   * @param fees of members other than the network
   * @param attempt from 0; a refusal may have used up the ids of earlier ones
   */
  public static List<Posting> of(TakenFile file, List<SchemeFee> fees, int attempt, Ids ids) {
    return fees.stream()
        .map(
            fee ->
                Posting.of(
                        ids.schemeFee(
                            file.name(), fee.rule(), fee.payer(), fee.currency(), attempt),
                        Code.SCHEME_FEE,
                        new Movement(
                            Accounts.position(fee.payer(), fee.currency()),
                            Accounts.position(MemberName.NETWORK, fee.currency()),
                            fee.amount(),
                            fee.currency()))
                    .with(file.userData(0))
                    .with("scheme fee " + fee.rule()))
        .toList();
  }
}

package io.tallystick.fx.club.funding;

import io.tallystick.client.UserData;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.event.PayInEntered;
import io.tallystick.program.event.PayOutBooked;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;

/**
 * Rows of pay-ins and pay-outs: the member's balance, and the same amount on the nostro account.
 */
public final class PaymentRows {
  private final Ids ids = new Ids();

  /** The first row of a pay-in. */
  Posting credit(Payment payment) {
    String currency = payment.currency();
    Movement movement = Accounts.paidIn(payment.bank(), currency, payment.amount());
    return new PayInEntered(Code.PAY_IN, payment.reference(), payment.who())
        .posting(inId(payment.bank(), currency, payment.reference()), movement);
  }

  /**
   * A pay-in from its first row, with the rows that repay the member's debt from it. A manual one
   * ends with a debit of {@code control}, which subjects it to that account's approval policy.
   */
  List<Posting> in(Payment payment, Posting credit, List<Posting> repayment) {
    String key = key(payment);
    Movement received = Accounts.received(payment.currency(), payment.amount());
    List<Posting> rows = new ArrayList<>(List.of(credit));
    rows.add(Posting.of(ids.of("nostro/in/" + key), Code.PAY_IN, received));
    rows.addAll(repayment);
    if (payment.byHand()) {
      rows.add(Posting.of(ids.of("control/in/" + key), Code.PAY_IN, Ops.approval(Accounts.TURNED)));
    }
    return Ops.chain(rows);
  }

  /** The row that credits the member with a pay-in. */
  public Id inId(String member, String currency, String reference) {
    return ids.of("in/" + member + '/' + currency + '/' + reference);
  }

  /** The row that reserves a pay-out's reference. Refusals for lack of funds do not burn its id. */
  Id outId(Payment payment) {
    return ids.of("out/" + key(payment));
  }

  /** The first row of a pay-out. Its digest distinguishes pay-outs with the same reference. */
  public Posting reservation(Payment payment) {
    Id digest = ids.digest("out/" + key(payment) + '/' + payment.amount());
    return new PayOutBooked(Code.PAY_OUT, payment.reference(), payment.who())
        .posting(outId(payment), Accounts.none())
        .with(new UserData(digest, 0, 0));
  }

  /**
   * A pay-out.
   *
   * @param attempt from 0; a refusal burns the ids of an attempt
   */
  List<Posting> out(Payment payment, int attempt) {
    String key = attempt + "/" + key(payment);
    Movement paidIn = Accounts.paidIn(payment.bank(), payment.currency(), payment.amount());
    Movement received = Accounts.received(payment.currency(), payment.amount());
    return List.of(
        reservation(payment),
        Posting.of(ids.of("paid/" + key), Code.PAY_OUT, paidIn.back()),
        Posting.of(ids.of("nostro/out/" + key), Code.PAY_OUT, received.back()));
  }

  static String key(Payment payment) {
    return payment.bank() + '/' + payment.currency() + '/' + payment.reference();
  }
}

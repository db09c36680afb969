package io.tallystick.nostro.register;

import io.tallystick.client.UserData;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;

/**
 * The announcement of a request that credits a member once it is approved: a manual pay-in, or a
 * decision on an open item.
 *
 * @param amount minor units
 * @param decision the id of a row in the decision's chain; 0 for a manual pay-in, whose id follows
 *     from its reference
 */
public record CreditRequest(String member, long amount, String reference, Id decision) {
  public static CreditRequest ofPayIn(String member, long amount, String reference) {
    return new CreditRequest(member, amount, reference, Id.ZERO);
  }

  public static CreditRequest ofDecision(String member, long amount, Id row) {
    return new CreditRequest(member, amount, KeyedIds.hex(row), row);
  }

  public boolean isPayIn() {
    return decision.equals(Id.ZERO);
  }

  /**
   * A transfer of 0 in the history of the suspense account.
   *
   * @param day distinguishes requests that are repeated after the first has expired
   */
  Posting row(NostroAccount account, long day) {
    String key = member + '/' + reference;
    Id id =
        account
            .ids()
            .of("requested/" + account.nostro().name() + '/' + key + '/' + amount + '/' + day);
    return Posting.of(id, Codes.BANK_REFERENCE, account.into(account.suspense(), 0))
        .with(new UserData(decision, amount, 0))
        .with(new EndNote(key, isPayIn() ? "typed pay-in" : "decision on an item").write());
  }

  /** Takes an id of the request's chain, in favour of the chain that has the id {@code by}. */
  Posting superseded(NostroAccount account, Id id, Id by) {
    String note =
        isPayIn()
            ? "the bank's report replaces the pay-in " + reference
            : "a manual pay-in replaces a decision on an open item";
    return Posting.of(id, Codes.BANK_SUPERSEDED, account.into(account.suspense(), 0))
        .with(new UserData(by, amount, 0))
        .with(note);
  }

  static CreditRequest read(Settled row) {
    String key = EndNote.read(row.note()).entry();
    int slash = key.indexOf('/');
    return new CreditRequest(
        key.substring(0, slash),
        row.data().data64(),
        key.substring(slash + 1),
        row.data().data128());
  }
}

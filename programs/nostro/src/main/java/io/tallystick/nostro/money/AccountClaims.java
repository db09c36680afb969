package io.tallystick.nostro.money;

import io.tallystick.client.Balances;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.event.BankIds;
import io.tallystick.nostro.event.NostroClaimed;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.AccountKind;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import java.util.List;
import java.util.Set;

/**
 * Shows card clearing and the currency desk which bank accounts the other one uses, since both
 * would credit the same statement. Neither reads the other's transfers, so a claim is a balance of
 * 1 in an account named after the bank account. Programs of two participants see none of this.
 */
public final class AccountClaims {
  private static final int NAME_DIGITS = 16;

  private final MemberMoney money;

  public AccountClaims(MemberMoney money) {
    this.money = money;
  }

  /** Refuses a new row whose bank account the other program uses. */
  public void refuseShared(List<Nostro> before, List<Nostro> after) {
    String other = money.program().equals("fx") ? "cards" : "fx";
    for (Nostro nostro : after) {
      if (!has(before, nostro) && money.ledger().balance(account(other, nostro)).net() > 0) {
        throw BankError.NOSTRO_SHARED.error(
            "nostros: %s uses the account %s in %s already, and both would credit its statements."
                    .formatted(other, nostro.account(), nostro.currency())
                + " Use another bank account");
      }
    }
  }

  /** Claims the accounts that are in force, and releases those that no longer are. */
  public void update(List<Nostro> before, List<Nostro> inForce) {
    inForce.forEach(nostro -> set(nostro, true));
    before.stream().filter(nostro -> !has(inForce, nostro)).forEach(nostro -> set(nostro, false));
  }

  private static boolean has(List<Nostro> table, Nostro nostro) {
    return table.stream().anyMatch(one -> one.identity().equals(nostro.identity()));
  }

  private void set(Nostro nostro, boolean isClaimed) {
    String account = account(money.program(), nostro);
    Balances balance = money.ledger().balance(account);
    if ((balance.net() > 0) == isClaimed) {
      return;
    }
    money
        .ledger()
        .open(
            List.of(
                new AccountDraft(account, Ops.LEDGER, AccountKind.CARD_BANKS.code(), Set.of())));
    Movement claim = new Movement(money.approval().credit(), account, 1, Ops.LEDGER);
    Posting row =
        new NostroClaimed(nostro.identity(), isClaimed)
            .posting(money.ids(), claim, balance.debitsPosted() + balance.creditsPosted());
    Approvals.record(money, row, "the record of the account " + nostro.name());
  }

  private static String account(String program, Nostro nostro) {
    String digest = KeyedIds.hex(new BankIds(program).digest(nostro.identity()));
    return program + "-uses:" + digest.substring(0, NAME_DIGITS);
  }
}

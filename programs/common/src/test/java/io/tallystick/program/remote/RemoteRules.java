package io.tallystick.program.remote;

import io.tallystick.client.NewAccount;
import io.tallystick.client.SettledTransfer;
import io.tallystick.client.Transfer;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.ForeignTransfer;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;

/** Gives tests access to the parts of {@link RemoteLedger} that need no server. */
public final class RemoteRules {
  private RemoteRules() {}

  public static NewAccount account(AccountDraft draft) {
    return OwnAccounts.account(draft).asRestricted();
  }

  public static Transfer transfer(Posting posting) {
    return Translation.transfer(posting);
  }

  public static Settled settled(SettledTransfer stored) {
    return Translation.settled(stored);
  }

  public static ForeignTransfer foreign(SettledTransfer stored) {
    return Translation.foreign(stored);
  }

  /**
   * Whether a program submitted the transfer.
   *
   * @param owner of the programs' accounts; empty without signed requests
   */
  public static boolean isOwn(SettledTransfer stored, String owner) {
    return new Authorship(account -> owner).isOwn(stored);
  }
}

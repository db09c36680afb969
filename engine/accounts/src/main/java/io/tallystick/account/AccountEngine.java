package io.tallystick.account;

import io.tallystick.account.policy.WindowUse;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.participant.MemberDirectory;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.Intake;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;

/** The engine operations that account actors use. None of them blocks. */
public interface AccountEngine extends Intake {

  /** Whether all nodes of the group can read a format. */
  default boolean allows(int format) {
    return true;
  }

  /** An account as applied on this node; empty if it is unknown here. */
  CompletionStage<Optional<Debtor>> debtor(Id account);

  /** Whether an account is guarded, as applied on this node; empty if it is unknown here. */
  default CompletionStage<Optional<Boolean>> guarded(Id account) {
    return debtor(account).thenApply(known -> known.map(Debtor::guarded));
  }

  /**
   * Those of the accounts that are guarded and that the submitter may debit, as applied on this
   * node. Chains of other submitters require no grant, since the ledger refuses them.
   */
  CompletionStage<Set<Id>> guardedOf(Collection<Id> accounts, Submitter submitter);

  /** An account's claim and sums, after a read barrier; empty if it was never claimed. */
  CompletionStage<Optional<GuardView>> guard(Id account);

  /**
   * The account's granted debits since a time, newest first, after a read barrier.
   *
   * @return at most some thousands; {@link Recent#readFrom} is the start of the complete period
   */
  CompletionStage<Recent> recent(Id account, long fromTimestamp);

  /**
   * Debits since a time.
   *
   * @param readFrom start of the period for which they are complete
   */
  record Recent(List<WindowUse.Debits> newestFirst, long readFrom) {}

  /**
   * The stored record of a created or refused transfer, after a read barrier; empty if the ledger
   * does not have the id.
   */
  CompletionStage<Optional<byte[]>> transfer(Id id);

  /** Whether created or refused transfers have all these ids, as applied on this node. */
  CompletionStage<Boolean> areUsed(List<Id> ids);

  /** The number of this node. */
  int node();

  /** T of the newest batch applied here, ns since 1970; later debits have later timestamps. */
  long appliedTimestamp();

  /**
   * The ledger's time, ns since 1970, which advances even if nothing is applied. It is an estimate,
   * for decisions that may be slightly early or late; limits are checked with {@link
   * #appliedTimestamp}.
   */
  long now();

  MemberDirectory members();
}

package io.tallystick.account.guard;

import io.tallystick.account.AccountAnswer.Granted;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.AccountEngine;
import io.tallystick.account.chain.ChainDocument;
import io.tallystick.account.error.AccountError;
import io.tallystick.account.policy.Verdict;
import io.tallystick.account.policy.WindowUse;
import io.tallystick.base.CommonError;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.hash.Sha256;
import io.tallystick.protocol.policy.Approval;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.SettlementError;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Issues an account's grants for chains that other nodes submit. Confined to the actor's thread.
 * {@link io.tallystick.account.chain.ChainSubmitter} explains why they are safe.
 */
final class ChainGrants {
  /** How much later than the deadline a chain's conclusion may arrive, ns. */
  private static final long WORD_NANOS = TimeUnit.SECONDS.toNanos(2);

  private static final long RETRY_AFTER_MS = 500;

  private final Id account;
  private final AccountEngine engine;
  private final GuardedAccount.Host host;
  private final GuardCommandHandler handler;
  private final ClaimFence newest;
  private final GuardSettings settings;
  private final HeldGrants held = new HeldGrants();

  ChainGrants(
      Id account,
      AccountEngine engine,
      GuardedAccount.Host host,
      GuardCommandHandler handler,
      ClaimFence newest,
      GuardSettings settings) {
    this.account = account;
    this.engine = engine;
    this.host = host;
    this.handler = handler;
    this.newest = newest;
    this.settings = settings;
  }

  /** A new claim was applied: earlier grants are stale, or included in the usage read after it. */
  void begin() {
    held.clear();
  }

  /** Whether it is waiting for the conclusion of a chain. */
  boolean holds() {
    return !held.isEmpty();
  }

  void grant(AccountCommand.GrantRows ask) {
    byte[] digest = Sha256.of(ask.rows(), 0, ask.rows().length).toBytes();
    TallystickException refusal = refusal(ask, digest);
    if (refusal != null) {
      ask.reply().failed(refusal);
      return;
    }
    if (held.match(ask.chain(), digest) == HeldGrants.Match.NEW) {
      judge(ask, digest);
    } else {
      granted(ask, digest);
    }
  }

  private void granted(AccountCommand.GrantRows ask, byte[] digest) {
    ask.reply().granted(new Granted(handler.incarnation(), digest));
  }

  /** Approvals cover a whole chain: those of another chain with the same rows here do not count. */
  private void judge(AccountCommand.GrantRows ask, byte[] digest) {
    Approval open = handler.state().chain(ask.whole(), engine.now()).orElse(null);
    if (open == null) {
      judge(ask, digest, null);
    } else if (open.complete()) {
      newest.then(() -> judge(ask, digest, open.expired(engine.now()) ? null : open), ask.reply());
    } else if (open.needed() == 0) {
      host.persist(
          new GuardEvent.Ended(open.what(), GuardEvent.End.NOT_NEEDED, 0),
          () -> judge(ask, digest, null),
          ask.reply()::failed);
    } else {
      int approved = handler.approvers().counted(open);
      ask.reply().document(true, ChainDocument.account(account, open, approved));
    }
  }

  /**
   * The same with the existing approvals.
   *
   * @param open null if none have been requested
   */
  private void judge(AccountCommand.GrantRows ask, byte[] digest, Approval open) {
    int approved = open == null ? 0 : handler.approvers().counted(open);
    TallystickException refusal = judge(ask, digest, approved);
    if (refusal == null) {
      granted(ask, digest);
    } else if (open != null && refusal.is(AccountError.CHAIN_NEEDS_APPROVALS)) {
      // Not all signatures still count; others can approve.
      ask.reply().document(true, ChainDocument.account(account, open, approved));
    } else {
      ask.reply().failed(refusal);
    }
  }

  /** Whether exactly the same rows have been granted and their outcome is unknown. */
  boolean isUnderWay(byte[] rows) {
    return held.holds(Sha256.of(rows, 0, rows.length).toBytes());
  }

  static TallystickException underWay() {
    return AccountError.CHAIN_UNDER_WAY.retry(
        "the same chain is being processed; retry to get its outcome", RETRY_AFTER_MS);
  }

  /** Checks that precede all rules; null if they pass. */
  private TallystickException refusal(AccountCommand.GrantRows ask, byte[] digest) {
    if (handler.state().policy().isEmpty()) {
      return AccountError.POLICY_MISSING.error("The account is guarded but has no policy.");
    }
    Optional<GuardEvent.Declined> declined = handler.state().declined().anyOf(ask.rows());
    if (declined.isPresent()) {
      return Declines.refusal(declined.get());
    }
    if (ask.deadlineNanos() - System.nanoTime() <= 0) {
      return SettlementError.DEADLINE_PASSED.retry(
          "the deadline passed before the chain was granted", RETRY_AFTER_MS);
    }
    return switch (held.match(ask.chain(), digest)) {
      case UNDER_WAY -> underWay();
      case DIFFERS -> CommonError.INVARIANT_BROKEN.error("a round requested grants for two chains");
      case NEW, AGAIN -> null;
    };
  }

  /**
   * Checks the rows in order, each as if the previous ones had been debited; null if all are
   * granted. Missing approvals for one row do not hide the refusal of another.
   */
  private TallystickException judge(AccountCommand.GrantRows ask, byte[] digest, int approved) {
    WindowUse use = handler.use();
    int rows = ask.rows().length / Body.RECORD_BYTES;
    if (use.outstanding() + rows > settings.grantedMax()) {
      return GuardCommandHandler.tooManyGranted();
    }
    long[] numbers = new long[rows];
    TallystickException refusal = null;
    for (int row = 0; row < rows; row++) {
      int at = row * Body.RECORD_BYTES;
      Verdict verdict = handler.judge(ask.rows(), at, approved);
      if (verdict instanceof Verdict.Refused refused) {
        Arrays.stream(numbers, 0, row).forEach(use::released);
        return GuardCommandHandler.refused(refused, row);
      }
      if (verdict instanceof Verdict.Waits waits && refusal == null) {
        refusal = needsApprovals(waits, row);
      }
      numbers[row] = handler.count(TransferRequest.amount(ask.rows(), at));
    }
    if (refusal != null) {
      Arrays.stream(numbers).forEach(use::released);
      return refusal;
    }
    held.hold(ask.chain(), new HeldGrants.Held(digest, numbers, ask.deadlineNanos() + WORD_NANOS));
    return null;
  }

  private static TallystickException needsApprovals(Verdict.Waits waits, int row) {
    return AccountError.CHAIN_NEEDS_APPROVALS.field(
        "approvals",
        Integer.toString(waits.approvals()),
        row,
        "The account's policy requires approvals for the chain.");
  }

  void conclude(AccountCommand.Conclude conclude) {
    HeldGrants.Held grants = held.take(conclude.chain());
    if (grants == null) {
      return;
    }
    WindowUse use = handler.use();
    long[] numbers = grants.numbers();
    switch (conclude.how()) {
      case SETTLED -> {
        if (conclude.timestamps().length != numbers.length) {
          handler.claimAnew();
          return;
        }
        for (int i = 0; i < numbers.length; i++) {
          use.settled(numbers[i], conclude.timestamps()[i]);
        }
      }
      case NOTHING -> Arrays.stream(numbers).forEach(use::released);
      case STALE -> {
        Arrays.stream(numbers).forEach(use::released);
        // Another actor, or this one with a newer policy, has submitted a newer claim.
        host.forget();
      }
      case UNKNOWN -> handler.claimAnew();
    }
  }

  /**
   * Submits a new claim if the conclusion of a chain is overdue, because the message was lost or
   * its node failed.
   */
  void lookAtOverdue() {
    if (handler.hasAuthority() && held.overdue(System.nanoTime())) {
      handler.claimAnew();
    }
  }
}

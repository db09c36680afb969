package io.tallystick.account.chain;

import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountCommand.LetWait;
import io.tallystick.account.FutureReply;
import io.tallystick.account.GuardedActors;
import io.tallystick.account.ReplyFactory;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.policy.ChainSubject;
import io.tallystick.settlement.Annotations;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.SettlementError;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/**
 * Registers chains at the accounts whose policies require approvals. No grants are held meanwhile,
 * so waiting chains use no windows. The last approval starts a new round.
 *
 * <p>If the registration fails at some accounts, it remains at the others. The chain cannot settle
 * until its submitter sends it again, which repeats the missing registrations, or until it expires.
 */
final class ChainWaits {
  /**
   * Maximum size of a waiting chain's annotations, which are written to the account's journal,
   * possibly through another node.
   */
  private static final int ANNOTATION_BYTES_MAX = 128 << 10;

  private final GuardedActors actors;
  private final ReplyFactory replies;

  ChainWaits(GuardedActors actors, ReplyFactory replies) {
    this.actors = actors;
    this.replies = replies;
  }

  /**
   * Requests all approvals that a round lacks; the response lists the accounts at which the chain
   * waits.
   */
  CompletionStage<AccountAnswer> ask(GrantRound round, long deadlineNanos) {
    Body chain = round.body();
    Id key = chain.submitter().keyId();
    Id maker = key == null ? Id.ZERO : key;
    byte[] annotations = Annotations.of(chain).bytes();
    if (annotations.length > ANNOTATION_BYTES_MAX) {
      return CompletableFuture.failedFuture(tooLarge());
    }
    Map<Id, CompletableFuture<AccountAnswer>> asked = new LinkedHashMap<>();
    for (Id account : round.notAsked().keySet()) {
      FutureReply reply = replies.create();
      asked.put(account, reply.answer());
      if (!reply.answer().isDone()) {
        int makerKey = chain.submitter().key();
        actors.deliver(
            account,
            new LetWait(chain.records(), annotations, maker, makerKey, deadlineNanos, reply));
      }
    }
    return CompletableFuture.allOf(asked.values().toArray(CompletableFuture[]::new))
        .orTimeout(Math.max(1, deadlineNanos - System.nanoTime()), TimeUnit.NANOSECONDS)
        .handle(
            (done, problem) -> {
              if (problem != null) {
                throw ChainProblems.nothingEntered(problem);
              }
              return answer(round, asked);
            });
  }

  private static TallystickException tooLarge() {
    return SettlementError.VALUES_TOO_LARGE.error(
        "names and notes of a chain that waits for approvals can have at most "
            + ANNOTATION_BYTES_MAX
            + " bytes");
  }

  private static AccountAnswer answer(
      GrantRound round, Map<Id, CompletableFuture<AccountAnswer>> asked) {
    Map<Id, byte[]> accounts = new HashMap<>(round.waiting());
    for (Map.Entry<Id, CompletableFuture<AccountAnswer>> one : asked.entrySet()) {
      AccountAnswer given = one.getValue().join();
      if (given.outcome() != null) {
        // The ledger has the chain: it has settled, or never can.
        return given;
      }
      accounts.put(one.getKey(), given.document());
    }
    return waiting(round, accounts);
  }

  /** The accounts at which a chain waits, without requesting further approvals. */
  static AccountAnswer told(GrantRound round) {
    Map<Id, byte[]> accounts = new HashMap<>(round.waiting());
    byte[] rows = round.body().records();
    round
        .notAsked()
        .forEach(
            (account, needed) ->
                accounts.put(account, ChainDocument.notAsked(account, rows, needed)));
    return waiting(round, accounts);
  }

  /** In the order in which the chain debits the accounts. */
  private static AccountAnswer waiting(GrantRound round, Map<Id, byte[]> accounts) {
    List<byte[]> inOrder =
        round.debtors().stream().filter(accounts::containsKey).map(accounts::get).toList();
    Id what = ChainSubject.id(round.whole());
    return AccountAnswer.document(true, ChainDocument.waiting(what, inOrder));
  }
}

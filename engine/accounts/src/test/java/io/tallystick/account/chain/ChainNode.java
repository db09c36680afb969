package io.tallystick.account.chain;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.FutureReply;
import io.tallystick.account.GuardedActors;
import io.tallystick.account.TestLedger;
import io.tallystick.account.guard.ApprovedChains;
import io.tallystick.account.guard.GuardSettings;
import io.tallystick.account.guard.GuardedAccount;
import io.tallystick.account.journal.EntityJournal;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.protocol.policy.WindowLimit;
import io.tallystick.settlement.Body;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A node's chain submitter and its actors of the guarded accounts, with lost messages between them.
 */
final class ChainNode {
  static final Set<Id> GUARDED = Set.of(TestLedger.VAULT, TestLedger.RESERVE);

  final TestLedger.Node node;
  final Map<Id, ActorRef<AccountCommand>> actors;
  private final ChainIntake chains;
  private volatile Predicate<AccountCommand.Sent> lost = message -> false;

  ChainNode(ActorTestKit kit, TestLedger ledger, EntityJournal journal) {
    this(kit, ledger, journal, 4);
  }

  /**
   * @param waitingMax maximum number of transfers that wait for approvals at each account
   */
  ChainNode(ActorTestKit kit, TestLedger ledger, EntityJournal journal, int waitingMax) {
    node = ledger.new Node();
    GuardSettings settings = new GuardSettings(1_024, 256, waitingMax, 120_000, 20);
    CompletableFuture<ApprovedChains> approved = new CompletableFuture<>();
    ApprovedChains later = ApprovedChains.later(approved);
    actors =
        GUARDED.stream()
            .collect(
                Collectors.toMap(
                    account -> account,
                    account ->
                        kit.spawn(
                            GuardedAccount.create(
                                account, node, journal, later, settings, self -> {}))));
    GuardedActors way =
        (account, message) -> {
          if (!lost.test(message)) {
            actors.get(account).tell(message);
          }
        };
    chains =
        new ChainIntake(
            node, kit.spawn(ChainSubmitter.create(node, way, FutureReply::new, 1_024)), way);
    approved.complete(chains::submitApproved);
  }

  /** Loses these messages to accounts' actors from now on. */
  void loses(Predicate<AccountCommand.Sent> which) {
    lost = which;
  }

  void policy(Id account, long aDay) {
    policy(
        account,
        new Policy(
            false,
            Policy.NO_LIMIT,
            List.of(new WindowLimit(86_400, aDay, Policy.NO_LIMIT)),
            List.of(),
            List.of(),
            0,
            0,
            60,
            0,
            false,
            Map.of()));
  }

  void policy(Id account, Policy policy) {
    policy(account, policy, 0);
  }

  void policy(Id account, Policy policy, long ifVersion) {
    FutureReply reply = new FutureReply();
    actors.get(account).tell(new AccountCommand.SetPolicy(policy, ifVersion, Id.ZERO, reply));
    assertThat(words(reply.answer())).isEqualTo("done");
  }

  CompletableFuture<AccountAnswer> single(long id, long amount) {
    FutureReply reply = new FutureReply();
    actors
        .get(TestLedger.VAULT)
        .tell(new AccountCommand.Submit(TestLedger.transfer(id, amount), System.nanoTime(), reply));
    return reply.answer();
  }

  CompletableFuture<AccountAnswer> chain(Body chain, long withinMs) {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(withinMs);
    return chains.submit(chain, deadline).toCompletableFuture();
  }

  /** Requests waiting for approvals at an account. */
  CompletableFuture<AccountAnswer> waitingNow(Id account) {
    FutureReply reply = new FutureReply();
    actors.get(account).tell(new AccountCommand.ShowWaiting(null, 100, Id.ZERO, reply));
    return reply.answer();
  }

  String result(Body chain) {
    return words(chain(chain, 10_000));
  }

  /** Used amount of the window, as known to the account's actor. */
  String used(Id account) throws Exception {
    FutureReply reply = new FutureReply();
    actors.get(account).tell(new AccountCommand.Show(reply));
    String text =
        new String(reply.answer().get(10, TimeUnit.SECONDS).document(), StandardCharsets.UTF_8);
    int at = text.indexOf("\"used\":");
    int amount = text.indexOf("\"amount\":\"", at) + "\"amount\":\"".length();
    return at < 0 ? "no claim" : text.substring(amount, text.indexOf('"', amount));
  }

  /** Results of all rows, or the code of an error with its field and row. */
  static String words(CompletableFuture<AccountAnswer> answer) {
    try {
      AccountAnswer given = answer.get(20, TimeUnit.SECONDS);
      return given.outcome() == null
          ? given.waits() ? "waits" : "done"
          : IntStream.of(given.outcome().results())
              .mapToObj(result -> TransferResult.of(result).wireName())
              .collect(Collectors.joining(" "));
    } catch (ExecutionException failed) {
      assertThat(failed.getCause()).isInstanceOf(TallystickException.class);
      TallystickException problem = (TallystickException) failed.getCause();
      return problem.field() == null
          ? problem.code()
          : problem.code() + " " + problem.field() + " " + problem.row();
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }
}

package io.tallystick.account.actor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import io.tallystick.account.AccountActorStats;
import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.AccountEngine;
import io.tallystick.account.FutureReply;
import io.tallystick.account.GuardedActors;
import io.tallystick.account.OrdinaryActors;
import io.tallystick.account.ReplyFactory;
import io.tallystick.account.RequestState;
import io.tallystick.account.WaitingCursor;
import io.tallystick.account.chain.Chain;
import io.tallystick.account.chain.ChainIntake;
import io.tallystick.account.chain.ChainSubmitter;
import io.tallystick.account.guard.ApprovedChains;
import io.tallystick.account.guard.GuardedAccount;
import io.tallystick.account.guard.JournalIds;
import io.tallystick.account.journal.EntityJournal;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.member.KeyLimit;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Intake;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/**
 * The entry point to the account actors on a node. A single transfer goes to the actor of the
 * account that it debits. This node also collects the grants of chains that it receives.
 */
public final class NodeAccounts implements Accounts {
  /** A cached account is far smaller than an actor. */
  private static final int CACHED_ACCOUNTS_PER_ACTOR = 4;

  private final AccountEngine engine;
  private final EntityJournal journal;
  private final TransferIntake transfers;
  private final ChainIntake chains;
  private final GuardedActors guards;
  private final ReplyFactory replies;

  private NodeAccounts(
      AccountEngine engine,
      EntityJournal journal,
      TransferIntake transfers,
      ChainIntake chains,
      AccountActors actors) {
    this.engine = engine;
    this.journal = journal;
    this.transfers = transfers;
    this.chains = chains;
    this.guards = actors.guarded();
    this.replies = actors.replies();
  }

  /** For a single node, which hosts all actors. */
  public static NodeAccounts alone(
      ActorSystem<?> system,
      AccountEngine engine,
      EntityJournal journal,
      AccountSettings settings,
      AccountActorStats stats) {
    CompletableFuture<ApprovedChains> approved = new CompletableFuture<>();
    ApprovedChains chains = ApprovedChains.later(approved);
    ActorRef<LocalAccounts.Message> guarded =
        system.systemActorOf(
            LocalAccounts.guarding(
                (account, onIdle) ->
                    GuardedAccount.create(
                        account, engine, journal, chains, settings.guard(), self -> onIdle.run())),
            "guarded-accounts",
            Props.empty());
    AccountActors actors =
        new AccountActors(
            localActors(system, engine, settings, stats),
            (account, command) -> guarded.tell(new LocalAccounts.Deliver(account, command)),
            FutureReply::new);
    NodeAccounts node = start(system, engine, journal, actors, settings, stats);
    approved.complete(node::submitApproved);
    return node;
  }

  /** Starts the parent of ordinary accounts' actors that are not sharded. */
  public static OrdinaryActors localActors(
      ActorSystem<?> system,
      AccountEngine engine,
      AccountSettings settings,
      AccountActorStats stats) {
    ActorRef<LocalAccounts.Message> parent =
        system.systemActorOf(
            LocalAccounts.evicting(
                AccountActor.create(engine, settings.inFlightMax(), stats),
                settings.actorsMax(),
                settings.idleMs()),
            "ordinary-accounts",
            AccountActor.dispatcher());
    return (account, transfer) -> parent.tell(new LocalAccounts.Deliver(account, transfer));
  }

  /** For actors that may run on any node. */
  public static NodeAccounts start(
      ActorSystem<?> system,
      AccountEngine engine,
      EntityJournal journal,
      AccountActors actors,
      AccountSettings settings,
      AccountActorStats stats) {
    ActorRef<ChainSubmitter.Message> chains =
        system.systemActorOf(
            ChainSubmitter.create(engine, actors.guarded(), actors.replies(), settings.chainsMax()),
            "guarded-chains",
            Props.empty());
    int cachedMax = CACHED_ACCOUNTS_PER_ACTOR * settings.actorsMax();
    return new NodeAccounts(
        engine,
        journal,
        new TransferIntake(engine, actors, stats, system.executionContext(), cachedMax),
        new ChainIntake(engine, chains, actors.guarded()),
        actors);
  }

  /**
   * Posts and voids go directly to the engine: they require no grant, and only the ledger knows
   * which account their pending transfer debits.
   */
  @Override
  public CompletionStage<AccountAnswer> submit(Body body, long deadlineNanos) {
    // The actor of a guarded account may run on any node.
    if (!engine.allows(body.rowsFormat())) {
      return CompletableFuture.failedFuture(body.rowsUnreadable());
    }
    if (!isWithinLimits(body)) {
      // The ledger refuses it, so it must not wait for approvals or use a policy's window.
      return engine.submit(body, deadlineNanos).thenApply(AccountAnswer::settled);
    }
    if (body.rows() > 1) {
      return chains.submit(body, deadlineNanos);
    }
    byte[] row = body.records();
    if (Chain.resolves(row, 0)) {
      return engine.submit(body, deadlineNanos).thenApply(AccountAnswer::settled);
    }
    FutureReply reply = new FutureReply();
    transfers.submit(Chain.debtor(row, 0), new AccountCommand.Submit(body, deadlineNanos, reply));
    return reply.answer();
  }

  /**
   * The leader's intake for forwarded bodies.
   *
   * @param actors must submit to the ring, and never to another node
   */
  public Intake forwarded(OrdinaryActors actors, Intake ring) {
    return new ForwardedTransfers(transfers, engine.members(), actors, ring);
  }

  /** Whether the submitter's key has no limits, or they cover every row. */
  static boolean isWithinLimits(Body body) {
    List<KeyLimit> limits = body.submitter().limits();
    return limits.isEmpty()
        || IntStream.range(0, body.rows())
            .allMatch(
                row ->
                    limits.stream()
                        .anyMatch(limit -> limit.covers(body.records(), row * Body.RECORD_BYTES)));
  }

  @Override
  public CompletionStage<RequestState> inquire(Body body) {
    if (!Accounts.concern(body) || !isWithinLimits(body)) {
      return CompletableFuture.completedStage(RequestState.NONE);
    }
    return engine
        .guardedOf(Chain.debtors(body), body.submitter())
        .thenCompose(guarded -> inquire(guarded, body.records()));
  }

  private CompletionStage<RequestState> inquire(Set<Id> guarded, byte[] rows) {
    CompletionStage<RequestState> all = CompletableFuture.completedStage(RequestState.NONE);
    for (Id account : guarded) {
      FutureReply reply = replies.create();
      guards.deliver(account, new AccountCommand.Inquire(rows, reply));
      all =
          all.thenCombine(
              reply.answer(), (others, one) -> others.and(RequestState.read(one.document())));
    }
    return all;
  }

  @Override
  public boolean allowsPartialReversals() {
    return engine.allows(GroupFormat.CAPPED);
  }

  /** Submits a waiting chain; see {@link ChainIntake#submitApproved}. */
  public CompletionStage<AccountAnswer> submitApproved(Body chain, long deadlineNanos) {
    return chains.submitApproved(chain, deadlineNanos);
  }

  @Override
  public CompletionStage<AccountAnswer> setPolicy(
      Id account, Policy policy, long ifVersion, Id maker) {
    FutureReply reply = replies.create();
    guards.deliver(account, new AccountCommand.SetPolicy(policy, ifVersion, maker, reply));
    return reply.answer();
  }

  @Override
  public CompletionStage<AccountAnswer> show(Id account) {
    FutureReply reply = replies.create();
    guards.deliver(account, new AccountCommand.Show(reply));
    return reply.answer();
  }

  @Override
  public CompletionStage<AccountAnswer> waiting(
      Id account, WaitingCursor after, int limit, Id approver) {
    FutureReply reply = replies.create();
    guards.deliver(account, new AccountCommand.ShowWaiting(after, limit, approver, reply));
    return reply.answer();
  }

  @Override
  public CompletionStage<AccountAnswer> past(Id account, WaitingCursor before, int limit) {
    FutureReply reply = replies.create();
    guards.deliver(account, new AccountCommand.ShowPast(before, limit, reply));
    return reply.answer();
  }

  @Override
  public CompletionStage<List<Id>> withWaiting() {
    return journal
        .waiting()
        .thenApply(
            ids ->
                ids.stream()
                    .map(JournalIds::account)
                    .flatMap(Optional::stream)
                    .sorted(Comparator.comparing(Id::toHex))
                    .toList());
  }

  @Override
  public CompletionStage<AccountAnswer> approve(Id account, Id what, Id key, byte[] signature) {
    FutureReply reply = replies.create();
    guards.deliver(account, new AccountCommand.Approve(what, key, signature, reply));
    return reply.answer();
  }

  @Override
  public CompletionStage<AccountAnswer> decline(
      Id account, Id what, Id key, byte[] signature, String reason) {
    FutureReply reply = replies.create();
    guards.deliver(account, new AccountCommand.Decline(what, key, signature, reason, reply));
    return reply.answer();
  }
}

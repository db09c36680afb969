package io.tallystick.account.chain;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.AccountCommand.Conclude;
import io.tallystick.account.AccountCommand.Conclusion;
import io.tallystick.account.AccountEngine;
import io.tallystick.account.AccountReply;
import io.tallystick.account.FutureReply;
import io.tallystick.account.GuardedActors;
import io.tallystick.account.ReplyFactory;
import io.tallystick.account.error.AccountError;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.wire.WireErrors;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Outcome;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submits chains that debit guarded accounts: requests a grant from each debited account's actor,
 * submits the chain with all grants, and reports the outcome to each actor. One per node.
 *
 * <p>Why no window is overspent, and no grant is returned too early:
 *
 * <ul>
 *   <li>An actor counts a grant as used as soon as it issues it, until it learns the outcome or has
 *       submitted a new claim. In the latter case the ledger refuses the grant as stale, unless the
 *       chain was applied before that claim; then it is included in the usage that the actor reads
 *       after the claim.
 *   <li>{@code NOTHING} is reported only if the chain can never take effect with these grants.
 *       Either the round was abandoned, which {@link GrantRound} does not allow after publishing
 *       and which prevents publishing; or the engine reported that the body never entered; or the
 *       ledger applied it and it failed as a whole. A body is ordered at most once. Each round
 *       belongs to this actor alone, so it cannot be abandoned and published at the same time.
 *   <li>If a conclusion is lost or this node fails, the grant counts as used for too long: after
 *       its deadline the account's actor submits a new claim. This errs on the strict side.
 *   <li>A duplicate conclusion, or one after a new claim, finds no such grant and has no effect,
 *       since the ids of rounds are never reused. If a conclusion overtakes its request, an unused
 *       grant remains. It is concluded when it arrives here, or ends at its deadline.
 *   <li>A grant that arrives after the end of its round is never published: only a round that is
 *       collecting accepts grants.
 *   <li>If approvals are missing, the round is abandoned before they are requested, so waiting
 *       requests hold no grants. After the last approval a new round starts.
 * </ul>
 *
 * <p>Actors reserve what they grant and never wait for each other, so chains over the same accounts
 * cannot deadlock. If two chains compete for the rest of a window, one or both are refused.
 */
public final class ChainSubmitter extends AbstractBehavior<ChainSubmitter.Message> {
  private static final Logger LOG = LoggerFactory.getLogger(ChainSubmitter.class);
  private static final Duration LEAST = Duration.ofMillis(1);

  public sealed interface Message {}

  /**
   * Submits a chain.
   *
   * @param guarded the guarded accounts that it debits, at least one
   * @param deadlineNanos {@link System#nanoTime()}
   * @param asks whether to request missing approvals; otherwise the response only lists them
   */
  public record Submit(
      Body chain, Set<Id> guarded, long deadlineNanos, boolean asks, AccountReply reply)
      implements Message {}

  private record Answered(Id round, Id account, AccountAnswer answer, Throwable problem)
      implements Message {}

  private record Settled(Id round, Outcome outcome, Throwable problem) implements Message {}

  private record Late(Id round) implements Message {}

  private record Open(GrantRound round, long deadlineNanos, boolean asks, AccountReply reply) {}

  private final AccountEngine engine;
  private final GuardedActors actors;
  private final ReplyFactory replies;
  private final int openMax;
  private final ChainWaits waits;
  private final TimerScheduler<Message> timers;
  private final SecureRandom random = new SecureRandom();
  private final Map<Id, Open> open = new HashMap<>();

  private ChainSubmitter(
      ActorContext<Message> context,
      TimerScheduler<Message> timers,
      AccountEngine engine,
      GuardedActors actors,
      ReplyFactory replies,
      int openMax) {
    super(context);
    this.timers = timers;
    this.engine = engine;
    this.actors = actors;
    this.replies = replies;
    this.openMax = openMax;
    this.waits = new ChainWaits(actors, replies);
  }

  /**
   * Creates the actor.
   *
   * @param openMax maximum number of chains in progress; further ones get 429
   */
  public static Behavior<Message> create(
      AccountEngine engine, GuardedActors actors, ReplyFactory replies, int openMax) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> new ChainSubmitter(context, timers, engine, actors, replies, openMax)));
  }

  @Override
  public Receive<Message> createReceive() {
    return newReceiveBuilder()
        .onMessage(Submit.class, this::onSubmit)
        .onMessage(Answered.class, this::onAnswered)
        .onMessage(Settled.class, this::onSettled)
        .onMessage(Late.class, this::onLate)
        .onSignal(PostStop.class, stopped -> onStop())
        .build();
  }

  private Behavior<Message> onSubmit(Submit submit) {
    if (open.size() >= openMax) {
      submit.reply.failed(
          AccountError.CHAINS_BUSY.retry(
              "too many chains on this node are waiting for grants", ChainProblems.RETRY_AFTER_MS));
      return this;
    }
    Id id = new Id(random.nextLong(), random.nextLong());
    GrantRound round = new GrantRound(submit.chain, submit.guarded);
    open.put(id, new Open(round, submit.deadlineNanos, submit.asks, submit.reply));
    Duration left = Duration.ofNanos(submit.deadlineNanos - System.nanoTime());
    timers.startSingleTimer(id, new Late(id), left.compareTo(LEAST) < 0 ? LEAST : left);
    ActorRef<Message> self = getContext().getSelf();
    for (Id account : round.debtors()) {
      FutureReply reply = replies.create();
      reply
          .answer()
          .whenComplete((answer, problem) -> self.tell(new Answered(id, account, answer, problem)));
      if (!reply.answer().isDone()) {
        actors.deliver(
            account,
            new AccountCommand.GrantRows(
                id, round.whole(), round.shown(account), submit.deadlineNanos, reply));
      }
    }
    return this;
  }

  private Behavior<Message> onAnswered(Answered answered) {
    Open chain = open.get(answered.round);
    AccountAnswer answer = answered.answer;
    if (chain == null || !chain.round.collects()) {
      if (chain == null && answer != null && answer.granted() != null) {
        // Each actor responds once per round, and a published round had all responses, so this one
        // was abandoned.
        actors.deliver(answered.account, nothing(answered.round));
      }
      return this;
    }
    if (answer != null && answer.granted() != null) {
      try {
        chain.round.take(answered.account, answer.granted());
      } catch (TallystickException defect) {
        LOG.error("invalid grant", defect);
        giveUp(answered.round, chain);
        chain.reply.failed(defect);
        return this;
      }
    } else if (answer != null && answer.waits()) {
      chain.round.waits(answered.account, answer.document());
    } else {
      TallystickException why = problemOf(chain.round, answered);
      if (!chain.round.refuses(answered.account, why)) {
        giveUp(answered.round, chain);
        chain.reply.failed(why);
        return this;
      }
    }
    if (chain.round.complete()) {
      onAllAnswered(answered.round, chain);
    }
    return this;
  }

  private void onAllAnswered(Id id, Open chain) {
    GrantRound.Standing standing = chain.round.standing();
    if (standing == GrantRound.Standing.GRANTED) {
      publish(id, chain);
      return;
    }
    giveUp(id, chain);
    AccountReply reply = chain.reply;
    if (standing == GrantRound.Standing.REFUSED) {
      TallystickException why = chain.round.refusal();
      askLedger(chain, why.code(), () -> reply.failed(why));
    } else if (chain.asks) {
      waits.ask(chain.round, chain.deadlineNanos).whenComplete((a, b) -> pass(reply, a, b));
    } else {
      // If approvals no longer exist, the chain may have settled; if they are still to come, it has
      // not.
      AccountAnswer told = ChainWaits.told(chain.round);
      Runnable waiting = () -> reply.document(true, told.document());
      if (standing == GrantRound.Standing.WAITS) {
        waiting.run();
      } else {
        askLedger(chain, AccountError.CHAIN_NEEDS_APPROVALS.code(), waiting);
      }
    }
  }

  private static void pass(AccountReply reply, AccountAnswer answer, Throwable problem) {
    if (problem != null) {
      reply.failed(ChainProblems.nothingEntered(problem));
    } else if (answer.outcome() != null) {
      reply.settled(answer.outcome());
    } else {
      reply.document(answer.waits(), answer.document());
    }
  }

  private void publish(Id id, Open chain) {
    timers.cancel(id);
    ActorRef<Message> self = getContext().getSelf();
    submit(chain.round.publish(), chain.deadlineNanos)
        .whenComplete((outcome, problem) -> self.tell(new Settled(id, outcome, problem)));
  }

  /** The engine may have accepted the body even if it throws an exception. */
  private CompletionStage<Outcome> submit(Body body, long deadlineNanos) {
    try {
      return engine.submit(body, deadlineNanos);
    } catch (RuntimeException thrown) {
      return CompletableFuture.failedFuture(thrown);
    }
  }

  private Behavior<Message> onSettled(Settled settled) {
    Open chain = open.remove(settled.round);
    if (chain == null) {
      return this;
    }
    if (settled.problem != null) {
      TallystickException problem = WireErrors.ofEngine(settled.problem);
      boolean never =
          problem.kind() == ErrorKind.UNAVAILABLE || problem.kind() == ErrorKind.TOO_MANY;
      Conclusion how = never ? Conclusion.NOTHING : Conclusion.UNKNOWN;
      conclude(settled.round, chain.round, how);
      chain.reply.failed(problem);
      return this;
    }
    try {
      settled(settled.round, chain, settled.outcome);
    } catch (TallystickException defect) {
      LOG.error("invalid outcome", defect);
      conclude(settled.round, chain.round, Conclusion.UNKNOWN);
      chain.reply.failed(WireErrors.ofEngine(new IllegalStateException(defect)));
    }
    return this;
  }

  private void settled(Id id, Open chain, Outcome outcome) {
    boolean all = GrantRound.isSettled(outcome);
    for (Id account : chain.round.debtors()) {
      long[] timestamps = all ? chain.round.timestamps(account, outcome) : new long[0];
      Conclusion how = chain.round.conclusion(account, outcome);
      actors.deliver(account, new Conclude(id, how, timestamps));
    }
    if (GrantRound.holds(outcome, TransferResult.AUTHORISATION_STALE)) {
      chain.reply.failed(ChainProblems.unavailable("another actor has taken over one of them"));
    } else {
      chain.reply.settled(outcome);
    }
  }

  private Behavior<Message> onLate(Late late) {
    Open chain = open.get(late.round);
    if (chain != null && chain.round.collects()) {
      giveUp(late.round, chain);
      chain.reply.failed(ChainProblems.unavailable("not every account's actor responded in time"));
    }
    return this;
  }

  /**
   * Even without grants, the ledger can distinguish a retry of a settled chain from a new one.
   *
   * @param code why there are no grants
   * @param isNew called for a new chain
   */
  private void askLedger(Open chain, String code, Runnable isNew) {
    AccountReply reply = chain.reply;
    submit(chain.round.body(), chain.deadlineNanos)
        .whenComplete(
            (outcome, problem) -> {
              if (problem != null) {
                reply.failed(WireErrors.ofEngine(problem));
              } else if (GrantRound.holds(outcome, TransferResult.AUTHORISATION_REQUIRED)
                  && !code.equals(AccountError.POLICY_MISSING.code())) {
                isNew.run();
              } else {
                reply.settled(outcome);
              }
            });
  }

  /** Releases all debited accounts before anything else is done with the chain. */
  private void giveUp(Id id, Open chain) {
    timers.cancel(id);
    open.remove(id);
    chain.round.abandon();
    conclude(id, chain.round, Conclusion.NOTHING);
  }

  private void conclude(Id id, GrantRound round, Conclusion how) {
    round.debtors().forEach(account -> actors.deliver(account, new Conclude(id, how, new long[0])));
  }

  private static Conclude nothing(Id round) {
    return new Conclude(round, Conclusion.NOTHING, new long[0]);
  }

  private Behavior<Message> onStop() {
    open.values()
        .forEach(
            chain ->
                chain.reply.failed(
                    chain.round.collects()
                        ? ChainProblems.unavailable("the node is stopping")
                        : WireErrors.ofEngine(new IllegalStateException("the node is stopping"))));
    return this;
  }

  /** Converts an actor's refusal; its row number becomes that of the chain. */
  private static TallystickException problemOf(GrantRound round, Answered answered) {
    TallystickException known = ChainProblems.nothingEntered(answered.problem);
    return known.field() == null
        ? known
        : TallystickException.field(
            known.kind(),
            known.code(),
            known.field(),
            known.value(),
            round.row(answered.account, known.row()),
            known.getMessage());
  }
}

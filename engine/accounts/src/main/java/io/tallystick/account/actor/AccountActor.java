package io.tallystick.account.actor;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.AccountEngine;
import io.tallystick.account.Debtor;
import io.tallystick.protocol.Id;
import java.util.ArrayDeque;

/**
 * The thin actor of an account on one node. It determines once who owns the account and whether it
 * is guarded, and registers the {@linkplain TransferRouter router} that routes its single
 * transfers. It grants and claims nothing.
 */
final class AccountActor extends AbstractBehavior<AccountCommand> {
  /** The account's properties; null if it is not known yet. */
  private record Learned(Debtor debtor) implements AccountCommand {}

  private final Id account;
  private final AccountEngine engine;
  private final TransferRouters routers;
  private final TransferRouter router;

  /** Transfers that wait for the account's properties; null if none are being looked up. */
  private ArrayDeque<AccountCommand.Submit> waiting;

  private AccountActor(
      ActorContext<AccountCommand> context,
      Id account,
      AccountEngine engine,
      TransferRouters routers,
      TransferRouter router) {
    super(context);
    this.account = account;
    this.engine = engine;
    this.routers = routers;
    this.router = router;
  }

  /**
   * Creates the actor.
   *
   * @param routers where it registers the account's router
   */
  static Behavior<AccountCommand> create(
      Id account, AccountEngine engine, TransferRouters routers, TransferRouter router) {
    return Behaviors.setup(
        context -> {
          routers.register(account, router);
          return new AccountActor(context, account, engine, routers, router);
        });
  }

  @Override
  public Receive<AccountCommand> createReceive() {
    return newReceiveBuilder()
        .onMessage(AccountCommand.Submit.class, this::onSubmit)
        .onMessage(Learned.class, this::onLearned)
        .onMessage(AccountCommand.Stop.class, stop -> Behaviors.stopped())
        .onSignal(PostStop.class, stopped -> onStopped())
        .build();
  }

  private Behavior<AccountCommand> onStopped() {
    routers.remove(account, router);
    return this;
  }

  private Behavior<AccountCommand> onSubmit(AccountCommand.Submit submit) {
    if (router.pass(submit)) {
      return this;
    }
    if (!router.takePlace()) {
      router.refuse(submit);
      return this;
    }
    if (waiting == null) {
      waiting = new ArrayDeque<>();
      learn();
    }
    waiting.add(submit);
    return this;
  }

  private void learn() {
    var self = getContext().getSelf();
    // The lookup completes on the apply thread, which must not execute the waiting commands.
    engine
        .debtor(account)
        .whenCompleteAsync(
            (known, problem) -> self.tell(new Learned(problem == null ? known.orElse(null) : null)),
            getContext().getSystem().executionContext());
  }

  private Behavior<AccountCommand> onLearned(Learned learned) {
    router.know(learned.debtor);
    ArrayDeque<AccountCommand.Submit> all = waiting;
    waiting = null;
    for (AccountCommand.Submit submit : all) {
      router.leavePlace();
      router.route(submit);
    }
    return this;
  }
}

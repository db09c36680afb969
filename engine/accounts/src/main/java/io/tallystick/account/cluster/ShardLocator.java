package io.tallystick.account.cluster;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.tallystick.account.AccountCommand;

/**
 * An actor in each shard that reports the shard's node. It responds immediately, however busy the
 * shard's accounts are, and costs next to nothing.
 */
final class ShardLocator {
  private ShardLocator() {}

  static Behavior<AccountCommand> create() {
    return Behaviors.receive(AccountCommand.class)
        .onMessage(
            ShardQuery.class,
            where -> {
              where.asker().tell(where.answer());
              return Behaviors.same();
            })
        .onMessage(AccountCommand.Stop.class, stop -> Behaviors.stopped())
        .build();
  }
}

package io.tallystick.account.cluster;

import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.sharding.typed.ShardingMessageExtractor;
import io.tallystick.account.AccountCommand;
import io.tallystick.base.Checks;
import io.tallystick.protocol.Id;
import java.util.Optional;

/**
 * Assigns accounts to shards, whose number must be the same on every node. In addition to its
 * accounts, each shard has a {@link ShardLocator}.
 */
final class AccountShards
    extends ShardingMessageExtractor<ShardingEnvelope<AccountCommand>, AccountCommand> {
  private static final String WITNESS = "witness-";

  private final int count;

  /**
   * @param count {@code akka.cluster.sharding.number-of-shards}
   */
  AccountShards(int count) {
    Checks.that(count > 0, "there are shards");
    this.count = count;
  }

  int count() {
    return count;
  }

  int of(Id account) {
    return of(entity(account));
  }

  int of(String entity) {
    return Math.floorMod(entity.hashCode(), count);
  }

  static String entity(Id account) {
    return account.toHex();
  }

  static String witness(int shard) {
    return WITNESS + shard;
  }

  /** The account of an actor; empty for a witness. */
  static Optional<Id> account(String entity) {
    return entity.startsWith(WITNESS) ? Optional.empty() : Optional.of(id(entity));
  }

  /** Parses {@code 0x} and 32 hex digits. */
  private static Id id(String hex) {
    return new Id(Long.parseUnsignedLong(hex, 2, 18, 16), Long.parseUnsignedLong(hex, 18, 34, 16));
  }

  @Override
  public String entityId(ShardingEnvelope<AccountCommand> envelope) {
    return envelope.entityId();
  }

  @Override
  public String shardId(String entity) {
    return entity.startsWith(WITNESS)
        ? entity.substring(WITNESS.length())
        : Integer.toString(of(entity));
  }

  @Override
  public AccountCommand unwrapMessage(ShardingEnvelope<AccountCommand> envelope) {
    return envelope.message();
  }
}

package io.tallystick.account.cluster;

import akka.actor.Address;
import io.tallystick.base.Checks;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Tracks which shards respond, and on which node they are. While a shard's node or the coordinator
 * is unreachable, Akka Cluster Sharding buffers or drops messages for the shard without informing
 * the sender. So each shard's witness is queried in every <em>round</em>, and a new round starts
 * whenever the set of reachable nodes changes. A shard is open once it has responded in the current
 * round. Makes decisions only; times are {@link System#nanoTime()}.
 */
final class ShardLocations {
  /** Interval for repeating the query to a shard that has not responded. */
  static final long ASK_AGAIN_MS = 500;

  /**
   * Interval for querying an open shard while shards may be moving: sharding forgets the location
   * of a moving shard, and can only learn the new one while its coordinator is available.
   */
  static final long REFRESH_MS = 2_000;

  /**
   * The same in quiet periods. With 120 shards, four of five messages between idle nodes were such
   * queries.
   */
  static final long CALM_REFRESH_MS = 20_000;

  /**
   * How long shards may be moving after the last change of the members, or after a shard was last
   * found on another node: several rounds of moves.
   */
  static final long UNREST_MS = 30_000;

  /** How long after the start of a round commands wait for a shard's response. */
  static final long PATIENCE_MS = 1_000;

  /**
   * How long a command waits for a shard that has not responded since this node started, while the
   * node joins the cluster and shards are assigned. Shorter than the timeout of a request.
   */
  static final long FIRST_PLACE_MS = 8_000;

  /** How long a shard stays closed after its handoff was announced; a handoff takes less. */
  static final long HANDOFF_MS = 2_500;

  enum Way {
    /** Its shard has responded. */
    SEND,
    /** Its shard will respond immediately if it can. */
    HOLD,
    /** Its shard has not responded for some time: refuse, since nothing was sent. */
    REFUSE
  }

  private static final class Shard {
    private long answeredIn;
    private Address home;
    private long askedIn;
    private long askedAtNanos;
    private long closedUntilNanos;
  }

  private final Shard[] shards;
  private final Set<Address> unreachable = new HashSet<>();
  private long round;
  private long begunAtNanos;
  private long unrestAtNanos;

  ShardLocations(int count, long nowNanos) {
    shards = new Shard[count];
    for (int shard = 0; shard < count; shard++) {
      shards[shard] = new Shard();
      shards[shard].closedUntilNanos = nowNanos;
    }
    begunAtNanos = nowNanos;
    unrestAtNanos = nowNanos;
    round = 1;
  }

  /** Starts a round, in which all shards are queried again. */
  void begin(long nowNanos) {
    round++;
    begunAtNanos = nowNanos;
    unrestAtNanos = nowNanos;
  }

  /** Records a change after which shards may move although all nodes are reachable. */
  void unrest(long nowNanos) {
    unrestAtNanos = nowNanos;
  }

  /** A shard is about to be handed off: it is closed until it responds after that. */
  void moving(int number, long nowNanos) {
    Shard shard = at(number);
    shard.answeredIn = 0;
    shard.closedUntilNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(HANDOFF_MS);
    unrestAtNanos = nowNanos;
  }

  long round() {
    return round;
  }

  /** A node is unreachable: everything must be queried again. Returns whether that is new. */
  boolean unreachable(Address node, long nowNanos) {
    boolean isNew = unreachable.add(node);
    if (isNew) {
      begin(nowNanos);
    }
    return isNew;
  }

  /** A node is reachable again. */
  void reachable(Address node, long nowNanos) {
    if (unreachable.remove(node)) {
      begin(nowNanos);
    }
  }

  /** Forgets the unreachable nodes that are no longer members. */
  void retainMembers(Set<Address> members, long nowNanos) {
    if (unreachable.retainAll(members)) {
      begin(nowNanos);
    }
  }

  /** A node left the cluster: its shards get a new location. */
  void removed(Address node, long nowNanos) {
    unreachable.remove(node);
    begin(nowNanos);
  }

  /**
   * A shard responded.
   *
   * @return whether this opens it, which a response to an earlier round does not
   */
  boolean answered(ShardReport here, long nowNanos) {
    Shard shard = at(here.shard());
    if (here.round() != round
        || unreachable.contains(here.home())
        || nowNanos - shard.closedUntilNanos < 0) {
      return false;
    }
    if (moves(here)) {
      unrestAtNanos = nowNanos;
    }
    shard.answeredIn = round;
    shard.home = here.home();
    return true;
  }

  /** Whether a response comes from a different node than the previous one. */
  boolean moves(ShardReport here) {
    return !here.home().equals(at(here.shard()).home);
  }

  private Shard at(int number) {
    Checks.that(
        number >= 0 && number < shards.length, "the shard's number is below the number of shards");
    return shards[number];
  }

  /**
   * Decides how to handle a command.
   *
   * @param sinceNanos when the command arrived
   */
  Way way(int shard, long sinceNanos, long nowNanos) {
    if (at(shard).answeredIn == round) {
      return Way.SEND;
    }
    boolean waits =
        nowNanos - begunAtNanos < TimeUnit.MILLISECONDS.toNanos(PATIENCE_MS)
            || (at(shard).home == null
                && nowNanos - sinceNanos < TimeUnit.MILLISECONDS.toNanos(FIRST_PLACE_MS));
    return waits ? Way.HOLD : Way.REFUSE;
  }

  /** The node of an open shard. */
  Optional<Address> home(int shard) {
    return at(shard).answeredIn == round ? Optional.of(at(shard).home) : Optional.empty();
  }

  /** Whether to query a shard now; if so, the query is recorded. */
  boolean ask(int number, long nowNanos) {
    Shard shard = at(number);
    long pauseMs = pauseMs(shard, nowNanos);
    if (shard.askedIn == round
        && nowNanos - shard.askedAtNanos < TimeUnit.MILLISECONDS.toNanos(pauseMs)) {
      return false;
    }
    shard.askedIn = round;
    shard.askedAtNanos = nowNanos;
    return true;
  }

  private long pauseMs(Shard shard, long nowNanos) {
    if (unreachable.contains(shard.home)) {
      // Artery queues the queries, and votes would wait behind them when the link returns.
      return CALM_REFRESH_MS;
    }
    if (shard.answeredIn != round) {
      return ASK_AGAIN_MS;
    }
    boolean unrest = nowNanos - unrestAtNanos < TimeUnit.MILLISECONDS.toNanos(UNREST_MS);
    return unrest ? REFRESH_MS : CALM_REFRESH_MS;
  }
}

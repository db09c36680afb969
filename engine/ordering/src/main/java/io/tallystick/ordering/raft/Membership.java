package io.tallystick.ordering.raft;

import io.tallystick.ordering.error.OrderingError;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Members of the group, and replicas that left it. Voters form majorities; learners only receive
 * the log. A replica that left may not know of its removal and must not join again.
 *
 * <p>Bytes (little-endian): version u8 | voters u8 | learners u8 | from version 2 on: departed u8 |
 * per replica: node u32, incarnation u64; voters, learners, departed, each part in ascending order.
 * Without departures the version is 1, so that programs that know no other read it.
 *
 * @param departed the newest replica of each node that left; none for a node that joined again
 */
public record Membership(
    SortedSet<ReplicaId> voters, SortedSet<ReplicaId> learners, SortedSet<ReplicaId> departed) {
  /** Maximum number of voters, and of learners. */
  public static final int MEMBERS_MAX = 15;

  /**
   * Maximum number of nodes whose departure is remembered; beyond it that of the oldest replica is
   * dropped, since a membership must fit into the header of a segment.
   */
  public static final int DEPARTED_MAX = 255;

  private static final byte WITHOUT_DEPARTED = 1;
  private static final byte WITH_DEPARTED = 2;
  private static final int MEMBER_BYTES = 12;

  public Membership {
    voters = new TreeSet<>(voters);
    learners = new TreeSet<>(learners);
    departed = new TreeSet<>(departed);
    if (voters.isEmpty() || voters.size() > MEMBERS_MAX || learners.size() > MEMBERS_MAX) {
      throw new IllegalArgumentException("voters " + voters + ", learners " + learners);
    }
    if (learners.stream().anyMatch(voters::contains)) {
      throw new IllegalArgumentException("a member is both voter and learner: " + voters);
    }
    if (departed.size() > DEPARTED_MAX) {
      throw new IllegalArgumentException(departed.size() + " departures");
    }
  }

  /** A group without departures. */
  public Membership(SortedSet<ReplicaId> voters, SortedSet<ReplicaId> learners) {
    this(voters, learners, Collections.emptySortedSet());
  }

  public static Membership ofVoters(Collection<ReplicaId> voters) {
    return new Membership(new TreeSet<>(voters), new TreeSet<>());
  }

  public boolean isVoter(ReplicaId id) {
    return voters.contains(id);
  }

  public boolean contains(ReplicaId id) {
    return voters.contains(id) || learners.contains(id);
  }

  /** All members, voters first. */
  public Collection<ReplicaId> all() {
    var all = new java.util.ArrayList<ReplicaId>(voters);
    all.addAll(learners);
    return all;
  }

  /** Whether the voters that meet the condition form a majority. */
  public boolean majority(Predicate<ReplicaId> condition) {
    int holds = 0;
    for (ReplicaId voter : voters) {
      if (condition.test(voter)) {
        holds++;
      }
    }
    return holds * 2 > voters.size();
  }

  /** The highest value reached by a majority of voters. */
  public long majorityValue(ToLongFunction<ReplicaId> valueOf) {
    long[] values = new long[voters.size()];
    int at = 0;
    for (ReplicaId voter : voters) {
      values[at++] = valueOf.applyAsLong(voter);
    }
    Arrays.sort(values);
    return values[(values.length - 1) / 2];
  }

  /** Whether it has the same voters and learners, regardless of departures. */
  public boolean hasMembersOf(Membership other) {
    return voters.equals(other.voters) && learners.equals(other.learners);
  }

  /** Whether a replica was a member but no longer is, or is older than its node's newest one. */
  public boolean hasLeft(ReplicaId replica) {
    return !contains(replica)
        && named()
            .anyMatch(
                newest ->
                    newest.node() == replica.node()
                        && newest.incarnation() >= replica.incarnation());
  }

  /** A copy with an additional learner, whose node no longer counts as departed. */
  public Membership withLearner(ReplicaId id) {
    SortedSet<ReplicaId> more = new TreeSet<>(learners);
    more.add(id);
    return new Membership(voters, more, departedWithout(id.node()));
  }

  /** A copy in which a learner has become a voter. */
  public Membership withPromoted(ReplicaId id) {
    SortedSet<ReplicaId> fewer = new TreeSet<>(learners);
    fewer.remove(id);
    SortedSet<ReplicaId> more = new TreeSet<>(voters);
    more.add(id);
    return new Membership(more, fewer, departed);
  }

  /** A copy without a member, which has departed. */
  public Membership without(ReplicaId id) {
    SortedSet<ReplicaId> fewerVoters = new TreeSet<>(voters);
    fewerVoters.remove(id);
    SortedSet<ReplicaId> fewerLearners = new TreeSet<>(learners);
    fewerLearners.remove(id);
    SortedSet<ReplicaId> left = departedWithout(id.node());
    makeRoom(left, DEPARTED_MAX - 1);
    left.add(id);
    return new Membership(fewerVoters, fewerLearners, left);
  }

  /** A copy that also counts as departed the replicas that only an earlier membership names. */
  Membership following(Membership earlier) {
    Set<Integer> named = named().map(ReplicaId::node).collect(Collectors.toSet());
    SortedSet<ReplicaId> left = new TreeSet<>(departed);
    earlier.named().filter(replica -> !named.contains(replica.node())).forEach(left::add);
    makeRoom(left, DEPARTED_MAX);
    return new Membership(voters, learners, left);
  }

  private Stream<ReplicaId> named() {
    return Stream.of(voters, learners, departed).flatMap(Collection::stream);
  }

  private static void makeRoom(SortedSet<ReplicaId> left, int sizeMax) {
    while (left.size() > sizeMax) {
      left.remove(Collections.min(left, Comparator.comparingLong(ReplicaId::incarnation)));
    }
  }

  private SortedSet<ReplicaId> departedWithout(int node) {
    SortedSet<ReplicaId> others = new TreeSet<>(departed);
    others.removeIf(replica -> replica.node() == node);
    return others;
  }

  /** Version of the encoding. */
  public int version() {
    return departed.isEmpty() ? WITHOUT_DEPARTED : WITH_DEPARTED;
  }

  public byte[] encode() {
    int replicas = voters.size() + learners.size() + departed.size();
    int headBytes = departed.isEmpty() ? 3 : 4;
    ByteBuffer bytes =
        ByteBuffer.allocate(headBytes + replicas * MEMBER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    bytes.put((byte) version()).put((byte) voters.size()).put((byte) learners.size());
    if (!departed.isEmpty()) {
      bytes.put((byte) departed.size());
    }
    for (SortedSet<ReplicaId> part : List.of(voters, learners, departed)) {
      for (ReplicaId id : part) {
        bytes.putInt(id.node()).putLong(id.incarnation());
      }
    }
    return bytes.array();
  }

  /**
   * Decodes a membership.
   *
   * @throws io.tallystick.base.TallystickException {@code DAMAGED}
   */
  public static Membership decode(byte[] stored, int offset, int length) {
    try {
      ByteBuffer bytes = ByteBuffer.wrap(stored, offset, length).order(ByteOrder.LITTLE_ENDIAN);
      byte version = bytes.get();
      if (version != WITHOUT_DEPARTED && version != WITH_DEPARTED) {
        throw new IllegalArgumentException("version " + version);
      }
      int voterCount = bytes.get();
      int learnerCount = bytes.get();
      int departedCount = version == WITH_DEPARTED ? Byte.toUnsignedInt(bytes.get()) : 0;
      return new Membership(
          replicas(bytes, voterCount),
          replicas(bytes, learnerCount),
          replicas(bytes, departedCount));
    } catch (IllegalArgumentException | BufferUnderflowException e) {
      throw OrderingError.MEMBERSHIP_UNREADABLE.error("invalid encoding of a membership: " + e, e);
    }
  }

  private static SortedSet<ReplicaId> replicas(ByteBuffer bytes, int count) {
    SortedSet<ReplicaId> replicas = new TreeSet<>();
    for (int i = 0; i < count; i++) {
      replicas.add(new ReplicaId(bytes.getInt(), bytes.getLong()));
    }
    return replicas;
  }

  /** The node numbers of the voters. */
  public List<Integer> votingNodes() {
    return voters.stream().map(ReplicaId::node).distinct().toList();
  }
}

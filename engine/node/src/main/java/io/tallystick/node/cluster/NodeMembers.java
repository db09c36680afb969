package io.tallystick.node.cluster;

import io.tallystick.base.BuildVersion;
import io.tallystick.base.CommonError;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.wire.WireErrors;
import io.tallystick.node.error.NodeError;
import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.OrderingStatus;
import io.tallystick.ordering.raft.FollowerStatus;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.ordering.raft.Role;
import io.tallystick.pipeline.Members;
import io.tallystick.settlement.SettlementError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

/** The members as a replica knows them. Changes are sent to the leader. */
public final class NodeMembers implements Members {
  /** Timeout for the leader, ms: a change waits for fsync on a majority of nodes. */
  private static final long ANSWER_MS = 15_000;

  private static final long RETRY_MS = 1_000;

  private final ReplicaId self;
  private final Ordering ordering;
  private final MemberLink link;
  private final MemberAnnouncer announcer;
  private final Function<Integer, String> addressOf;
  private final ReplicaService service;
  private final Supplier<CompletionStage<Long>> barrier;

  /**
   * @param barrier completes once this node has applied everything settled so far
   */
  NodeMembers(
      ReplicaId self,
      Ordering ordering,
      MemberLink link,
      MemberAnnouncer announcer,
      Function<Integer, String> addressOf,
      ReplicaService service,
      Supplier<CompletionStage<Long>> barrier) {
    this.self = self;
    this.ordering = ordering;
    this.link = link;
    this.announcer = announcer;
    this.addressOf = addressOf;
    this.service = service;
    this.barrier = barrier;
  }

  /** The members of a single node, which cannot be changed. */
  public static Members alone(Ordering ordering) {
    return new Members() {
      @Override
      public View view() {
        OrderingStatus status = ordering.status();
        return new View(
            1,
            1,
            status.term(),
            status.membershipIndex(),
            status.commitIndex(),
            List.of(
                new Row(
                    1,
                    "leader",
                    true,
                    "",
                    "",
                    status.durableIndex(),
                    true,
                    BuildVersion.commit())));
      }

      @Override
      public CompletionStage<View> settledView() {
        return CompletableFuture.failedFuture(alone());
      }

      @Override
      public CompletionStage<Void> add(int node, String address) {
        return CompletableFuture.failedFuture(alone());
      }

      @Override
      public CompletionStage<Void> remove(int node) {
        return CompletableFuture.failedFuture(alone());
      }

      @Override
      public CompletionStage<Void> lead(int node) {
        return CompletableFuture.failedFuture(alone());
      }
    };
  }

  private static TallystickException alone() {
    return NodeError.NOT_A_CLUSTER.error(
        "this node is not part of a cluster; start nodes of a cluster with --peers");
  }

  @Override
  public View view() {
    OrderingStatus status = ordering.status();
    Membership members = ordering.membership();
    List<Row> rows = new ArrayList<>();
    members.all().stream()
        .sorted()
        .forEach(member -> rows.add(row(member, members.isVoter(member), status)));
    int leader = status.leader() == null ? 0 : status.leader().node();
    return new View(
        self.node(), leader, status.term(), status.membershipIndex(), status.commitIndex(), rows);
  }

  @Override
  public CompletionStage<View> settledView() {
    return barrier.get().thenApply(applied -> view());
  }

  private Row row(ReplicaId member, boolean voter, OrderingStatus status) {
    boolean leads = member.equals(status.leader());
    Optional<FollowerStatus> follower =
        status.followers().stream().filter(one -> one.replica().equals(member)).findAny();
    boolean me = member.equals(self);
    long match =
        me ? status.durableIndex() : follower.map(FollowerStatus::matchIndex).orElse(Row.UNKNOWN);
    boolean active =
        me || follower.map(FollowerStatus::active).orElseGet(() -> service.isPresent(member));
    return new Row(
        member.node(),
        leads ? "leader" : voter ? "follower" : "learner",
        voter,
        addressOf.apply(member.node()),
        service.urlOf(member.node()),
        status.role() == Role.LEADER || me ? match : Row.UNKNOWN,
        active,
        service.commitOf(member.node()));
  }

  @Override
  public CompletionStage<Void> add(int node, String address) {
    return onLeader(MemberMessage.Act.ADD, node, address);
  }

  @Override
  public CompletionStage<Void> remove(int node) {
    return onLeader(MemberMessage.Act.REMOVE, node, "");
  }

  @Override
  public CompletionStage<Void> lead(int node) {
    return onLeader(MemberMessage.Act.LEAD, node, "");
  }

  private CompletionStage<Void> onLeader(MemberMessage.Act act, int node, String address) {
    OrderingStatus status = ordering.status();
    if (status.role() == Role.LEADER) {
      return announcer.act(act, node, address);
    }
    if (status.leader() == null) {
      return CompletableFuture.failedFuture(
          SettlementError.NO_LEADER.retry("the leader is unknown", RETRY_MS));
    }
    return link.ask(
            status.leader().node(),
            MemberMessage.Done.class,
            number -> new MemberMessage.Ordered(self.node(), number, act, node, address),
            ANSWER_MS)
        .handle(
            (done, problem) -> {
              if (problem != null) {
                throw fate(WireErrors.known(problem), problem);
              }
              return null;
            });
  }

  /** Without a response from the leader, the change may have settled or may still settle. */
  static RuntimeException fate(TallystickException known, Throwable problem) {
    if (known == null || !known.is(NodeError.NODE_SILENT)) {
      return known == null ? new CompletionException(problem) : known;
    }
    return CommonError.OUTCOME_UNKNOWN.error(
        known.getMessage() + "; see the list of members for the outcome of the change", known);
  }
}

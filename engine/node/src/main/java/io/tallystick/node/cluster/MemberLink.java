package io.tallystick.node.cluster;

import akka.actor.ActorPaths;
import akka.actor.ActorRef;
import akka.actor.ActorRefProvider;
import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.wire.WireErrors;
import io.tallystick.node.error.NodeError;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.ordering.transport.PeerAddresses;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges {@link MemberMessage}s with other nodes, through two actors: {@code members-GROUP} for
 * short messages, and {@code batches-GROUP}, on the lane for large messages, for batches.
 */
public final class MemberLink {

  private static final Logger LOG = LoggerFactory.getLogger(MemberLink.class);
  private static final long RETRY_MS = 1_000;

  private final int self;
  private final String group;
  private final PeerAddresses addresses;
  private final ActorRefProvider provider;
  private final MemberService service;
  private final Map<Long, CompletableFuture<MemberMessage.Answer>> waiting =
      new ConcurrentHashMap<>();
  // Starts with the current time, so that a response to a request of the previous process cannot
  // match.
  private final AtomicLong requests =
      new AtomicLong(
          (System.currentTimeMillis() << 20)
              | MemberMessage.WhoAreYou.IN_FULL
              | MemberMessage.WhoAreYou.WITH_DATA_CENTRE);

  /**
   * @param self number of this node
   */
  public MemberLink(
      ActorSystem<?> system,
      int self,
      String group,
      PeerAddresses addresses,
      MemberService service) {
    this.self = self;
    this.group = group;
    this.addresses = addresses;
    this.provider = ((ExtendedActorSystem) system.classicSystem()).provider();
    this.service = service;
    system.systemActorOf(receiver(), name("members"), akka.actor.typed.Props.empty());
    system.systemActorOf(receiver(), name("batches"), akka.actor.typed.Props.empty());
  }

  private String name(String actor) {
    return actor + "-" + group;
  }

  private Behavior<MemberMessage> receiver() {
    return Behaviors.receiveMessage(
        message -> {
          try {
            receive(message);
          } catch (RuntimeException problem) {
            LOG.warn("failed to handle a message from node {}", message.from(), problem);
          }
          return Behaviors.same();
        });
  }

  private void receive(MemberMessage message) {
    if (message instanceof MemberMessage.Answer answer) {
      CompletableFuture<MemberMessage.Answer> asked = waiting.remove(answer.request());
      if (asked == null) {
        return;
      }
      if (answer instanceof MemberMessage.Refused refused) {
        asked.completeExceptionally(refusal(refused));
      } else {
        asked.complete(answer);
      }
    } else if (message instanceof MemberMessage.WhoAreYou who) {
      tellRelease(who.from());
      send("members", who.from(), service.whoAmI(who.request()));
    } else if (message instanceof MemberMessage.WantTime want) {
      send("members", want.from(), new MemberMessage.Time(self, want.request(), service.time()));
    } else if (message instanceof MemberMessage.WantStart want) {
      answer("members", want.from(), want.request(), service.start(want.request()));
    } else if (message instanceof MemberMessage.WantBatches want) {
      answer("batches", want.from(), want.request(), service.batches(want));
    } else if (message instanceof MemberMessage.Ordered order) {
      answer(
          "members",
          order.from(),
          order.request(),
          service.ordered(order).thenApply(done -> new MemberMessage.Done(self, order.request())));
    } else if (message instanceof MemberMessage.Removed removed) {
      service.removed(removed);
    } else if (message instanceof MemberMessage.Hello hello) {
      service.hello(hello);
    } else if (message instanceof MemberMessage.Reads reads) {
      service.reads(reads);
    } else if (message instanceof MemberMessage.ReadsMessages reads) {
      service.readsMessages(reads);
    } else if (message instanceof MemberMessage.Built built) {
      service.built(built);
    } else if (message instanceof MemberMessage.Heap heap) {
      service.heap(heap);
    } else if (message instanceof MemberMessage.LinkPort link) {
      service.linkPort(link);
    } else if (message instanceof MemberMessage.Standing standing) {
      service.standing(standing);
    } else if (message instanceof MemberMessage.Invited invited) {
      service.invited(invited);
    } else if (message instanceof MemberMessage.LogCheckpoint checkpoint) {
      service.signed(checkpoint);
    }
  }

  private void answer(
      String actor, int to, long request, CompletionStage<? extends MemberMessage> answer) {
    answer.whenComplete(
        (message, problem) ->
            send(actor, to, problem == null ? message : refused(request, problem)));
  }

  private MemberMessage refused(long request, Throwable problem) {
    TallystickException ours = WireErrors.known(problem);
    TallystickException known =
        ours == null ? NodeError.INTERNAL.error(String.valueOf(problem.getMessage())) : ours;
    return new MemberMessage.Refused(
        self,
        request,
        known.kind(),
        known.code(),
        String.valueOf(known.getMessage()),
        Objects.requireNonNullElse(known.field(), ""),
        Objects.requireNonNullElse(known.value(), ""));
  }

  private static TallystickException refusal(MemberMessage.Refused refused) {
    ErrorKind kind =
        switch (refused.kind()) {
          // Damage on another node must not stop this one.
          case DAMAGED, INTERNAL -> ErrorKind.UNAVAILABLE;
          default -> refused.kind();
        };
    if (!refused.field().isEmpty()) {
      return TallystickException.field(
          kind, refused.code(), refused.field(), refused.value(), refused.message());
    }
    boolean passes = kind == ErrorKind.UNAVAILABLE || kind == ErrorKind.TOO_MANY;
    return TallystickException.retry(
        kind,
        refused.code(),
        "node " + refused.from() + ": " + refused.message(),
        passes ? RETRY_MS : 0);
  }

  /** Reports to a node which format this one can read. */
  void tellFormat(int node) {
    tell(node, new MemberMessage.Reads(self, GroupFormat.NEWEST));
  }

  /** Reports its format and its messages. Without them, a node of 0.8 takes this one for older. */
  void tellRelease(int node) {
    tellFormat(node);
    tell(node, new MemberMessage.ReadsMessages(self, PeerReleases.MESSAGES));
  }

  /** Sends a message without confirmation. */
  public void tell(int node, MemberMessage message) {
    send("members", node, message);
  }

  private void send(String actor, int node, MemberMessage message) {
    Address address = addresses.addressOf(node);
    if (address != null) {
      // Akka caches paths given as text in a thread-local, which would keep a stopped node and its
      // ledger in the heap for as long as the thread that started it lives.
      provider
          .resolveActorRef(ActorPaths.fromString(address + "/system/" + name(actor)))
          .tell(message, ActorRef.noSender());
    }
  }

  /**
   * Sends a request to a node.
   *
   * @param request creates the message from its request number
   * @return fails with the node's error, or with UNAVAILABLE ({@code node_silent})
   */
  public <A extends MemberMessage.Answer> CompletionStage<A> ask(
      int node, Class<A> type, LongFunction<MemberMessage> request, long timeoutMs) {
    long number = requests.incrementAndGet();
    CompletableFuture<MemberMessage.Answer> answer = new CompletableFuture<>();
    waiting.put(number, answer);
    send("members", node, request.apply(number));
    return answer
        .orTimeout(timeoutMs, TimeUnit.MILLISECONDS)
        .whenComplete((message, problem) -> waiting.remove(number))
        .handle((message, problem) -> known(node, type, timeoutMs, message, problem));
  }

  private static <A extends MemberMessage.Answer> A known(
      int node, Class<A> type, long timeoutMs, MemberMessage.Answer answer, Throwable problem) {
    if (problem != null) {
      TallystickException refusal = WireErrors.known(problem);
      if (refusal != null) {
        throw refusal;
      }
      throw NodeError.NODE_SILENT.retry(
          "node " + node + " did not respond within " + timeoutMs + " ms", RETRY_MS);
    }
    return type.cast(answer);
  }
}

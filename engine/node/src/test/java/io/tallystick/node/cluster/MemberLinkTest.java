package io.tallystick.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.wire.OwnAddress;
import io.tallystick.cluster.wire.WireErrors;
import io.tallystick.ordering.transport.PeerDirectory;
import io.tallystick.pipeline.clock.ClockReport;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two nodes with real sockets between them; node 1 refuses the requests that node 2 forwards. */
@Tag("ci")
class MemberLinkTest {
  private static final long PATIENCE_MS = 30_000;

  private final PeerDirectory peers = new PeerDirectory("tallystick");
  private final ActorSystem<Void> first = system();
  private final ActorSystem<Void> second = system();
  private volatile TallystickException refusal;
  private MemberLink link;

  /** Refuses orders, and a given number of requests for batches. */
  private final class Refusing implements MemberService {
    @Override
    public ClockReport time() {
      return new ClockReport(1, 2, OptionalLong.empty());
    }

    private final AtomicInteger refusals;

    Refusing(int refusals) {
      this.refusals = new AtomicInteger(refusals);
    }

    @Override
    public MemberMessage.IAm whoAmI(long request) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<MemberMessage.StartAt> start(long request) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<MemberMessage.Batches> batches(MemberMessage.WantBatches wanted) {
      return refusals.getAndDecrement() > 0
          ? CompletableFuture.failedFuture(
              TallystickException.of(ErrorKind.UNAVAILABLE, "peer_starting", "it starts"))
          : CompletableFuture.completedFuture(
              new MemberMessage.Batches(
                  1, wanted.request(), wanted.afterHeight() + 1, new int[] {7}, new byte[7]));
    }

    @Override
    public CompletionStage<Void> ordered(MemberMessage.Ordered order) {
      return CompletableFuture.failedFuture(refusal);
    }

    @Override
    public void removed(MemberMessage.Removed removed) {}

    @Override
    public void hello(MemberMessage.Hello hello) {}

    @Override
    public void reads(MemberMessage.Reads reads) {}

    @Override
    public void readsMessages(MemberMessage.ReadsMessages reads) {}

    @Override
    public void linkPort(MemberMessage.LinkPort link) {}

    @Override
    public void built(MemberMessage.Built built) {}

    @Override
    public void heap(MemberMessage.Heap heap) {}

    @Override
    public void signed(MemberMessage.LogCheckpoint checkpoint) {}

    @Override
    public void standing(MemberMessage.Standing standing) {}

    @Override
    public void invited(MemberMessage.Invited invited) {}
  }

  private static ActorSystem<Void> system() {
    return ActorSystem.create(
        Behaviors.empty(),
        "tallystick",
        ConfigFactory.parseString(
                """
                akka.loglevel = WARNING
                akka.actor.provider = cluster
                akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                akka.remote.artery.bind.bind-timeout = 30s
                akka.cluster.jmx.multi-mbeans-in-same-jvm = on
                akka.coordinated-shutdown.run-by-actor-system-terminate = off
                akka.coordinated-shutdown.run-by-jvm-shutdown-hook = off
                akka.coordinated-shutdown.exit-jvm = off
                """)
            .withFallback(ConfigFactory.load()));
  }

  @BeforeEach
  void connect() {
    peers.put(1, "127.0.0.1:" + OwnAddress.of(first).getPort().orElseThrow());
    peers.put(2, "127.0.0.1:" + OwnAddress.of(second).getPort().orElseThrow());
    new MemberLink(first, 1, "main", peers, new Refusing(Integer.MAX_VALUE));
    link = new MemberLink(second, 2, "main", peers, new Refusing(3));
  }

  @AfterEach
  void stop() throws Exception {
    for (ActorSystem<Void> each : List.of(first, second)) {
      each.terminate();
      each.getWhenTerminated().toCompletableFuture().get(20, TimeUnit.SECONDS);
    }
  }

  private TallystickException ask(int node, long timeoutMs) {
    return link.ask(
            node,
            MemberMessage.Done.class,
            number -> new MemberMessage.Ordered(2, number, MemberMessage.Act.REMOVE, 9, ""),
            timeoutMs)
        .handle((done, problem) -> WireErrors.known(problem))
        .toCompletableFuture()
        .join();
  }

  private TallystickException askRefused(TallystickException by) {
    refusal = by;
    return ask(1, PATIENCE_MS);
  }

  @Test
  void aRefusalArrivesAsTheOtherNodeMeantIt() {
    TallystickException unknown =
        askRefused(
            TallystickException.field(
                ErrorKind.NOT_FOUND, "node_not_found", "node", "9", -1, "is no member"));
    assertThat(unknown).hasMessage("is no member");
    assertThat(unknown.kind()).isEqualTo(ErrorKind.NOT_FOUND);
    assertThat(unknown.code()).isEqualTo("node_not_found");
    assertThat(unknown.field()).isEqualTo("node");
    assertThat(unknown.value()).isEqualTo("9");
    assertThat(unknown.retryAfterMs()).isZero();

    TallystickException passing =
        askRefused(TallystickException.of(ErrorKind.UNAVAILABLE, "not_leader", "does not lead"));
    assertThat(passing).hasMessage("node 1: does not lead");
    assertThat(passing.code()).isEqualTo("not_leader");
    assertThat(passing.retryAfterMs()).isPositive();
  }

  @Test
  void whatIsDamagedOnAnotherNodeIsNotTakenForDamageHere() {
    TallystickException there =
        askRefused(TallystickException.of(ErrorKind.DAMAGED, "segments_damaged", "a bit"));
    assertThat(there.kind()).isEqualTo(ErrorKind.UNAVAILABLE);
    assertThat(there.code()).isEqualTo("segments_damaged");
  }

  @Test
  void onlyWhoDoesNotAnswerIsSilent() {
    assertThat(ask(3, 10).code()).isEqualTo("node_silent");
  }

  /** {@code node add} accepts such a name. An exception would abort the leader's announcements. */
  @Test
  void aNodeWhoseHostIsNotValidInAUriIsSilent() {
    peers.put(3, "node_3.invalid:25520");
    assertThat(ask(3, 10).code()).isEqualTo("node_silent");
  }

  /** Otherwise a replica would stop fetching its history because the leader restarts. */
  @Test
  void batchesAreAskedForUntilANodeHasThem() {
    // Node 3 is at the second address, and refuses less often than node 1.
    peers.put(3, peers.placeOf(2));
    PeerBatchSource source = new PeerBatchSource(link, 2, List.of(1, 3), 4, 6);
    assertThat(source.next()).isPresent();
    assertThat(source.next()).isPresent();
    assertThat(source.next()).isEmpty();
    assertThat(source.bytes()).isEqualTo(14);
  }
}

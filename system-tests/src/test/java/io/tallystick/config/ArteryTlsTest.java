package io.tallystick.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.AbstractActor;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.Props;
import akka.actor.typed.javadsl.Adapter;
import akka.cluster.Cluster;
import akka.pattern.Patterns;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.tallystick.base.tls.KeyStores;
import io.tallystick.cluster.link.DirectLinks;
import io.tallystick.cluster.link.LinkSettings;
import io.tallystick.cluster.link.PeerClocks;
import io.tallystick.cluster.wire.WireWriter;
import io.tallystick.config.tls.DevCertificates;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Remoting and direct links over TLS as {@code tallystick-tls.conf} sets it, with certificates of
 * {@code tls create}.
 */
@Tag("cluster")
final class ArteryTlsTest {
  private static final Duration ANSWERED = Duration.ofSeconds(60);
  private static final Duration NEVER = Duration.ofSeconds(4);

  @TempDir Path folder;
  private final List<ActorSystem> systems = new ArrayList<>();

  private static final class Echo extends AbstractActor {
    @Override
    public Receive createReceive() {
      return receiveBuilder().matchAny(text -> getSender().tell(text, getSelf())).build();
    }
  }

  private ActorSystem node(Path certificates) {
    Config config =
        ConfigFactory.parseString(
                "tallystick-tls.folder = \""
                    + certificates
                    + "\"\n"
                    + """
                    akka {
                      loglevel = OFF
                      stdout-loglevel = OFF
                      actor.provider = cluster
                      cluster.jmx.enabled = off
                      remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
                      coordinated-shutdown.run-by-actor-system-terminate = off
                      coordinated-shutdown.run-by-jvm-shutdown-hook = off
                      # All systems of a test end at once: nobody confirms that last words came.
                      remote.artery.advanced.shutdown-flush-timeout = 50ms
                    }
                    """)
            .withFallback(ConfigFactory.parseResources("tallystick-tls.conf"));
    ActorSystem system = ActorSystem.create("tls", ConfigFactory.load(config));
    systems.add(system);
    system.actorOf(Props.create(Echo.class), "echo");
    return system;
  }

  @AfterEach
  void stop() throws Exception {
    for (ActorSystem system : systems) {
      system.terminate();
    }
    // How long Akka takes to close a connection that is stuck in a refused handshake is not tested.
    CompletableFuture.allOf(
            systems.stream()
                .map(system -> system.getWhenTerminated().toCompletableFuture())
                .toArray(CompletableFuture[]::new))
        .completeOnTimeout(null, 20, TimeUnit.SECONDS)
        .get();
  }

  private static CompletableFuture<Object> ask(ActorSystem from, ActorSystem to, Duration within) {
    Address address = Cluster.get(to).selfAddress();
    return Patterns.ask(from.actorSelection(address + "/user/echo"), "money", within)
        .toCompletableFuture();
  }

  private static Object answer(ActorSystem from, ActorSystem to) throws Exception {
    return ask(from, to, ANSWERED).get(ANSWERED.toSeconds() + 5, TimeUnit.SECONDS);
  }

  @Test
  void nodesOfOneCaTalkAndOthersDoNot() throws Exception {
    DevCertificates.withShortKeys().make(folder.resolve("tls"), 2, List.of());
    DevCertificates.withShortKeys().make(folder.resolve("other"), 1, List.of());
    ActorSystem one = node(folder.resolve("tls/node-1"));
    ActorSystem two = node(folder.resolve("tls/node-2"));
    assertThat(answer(one, two)).isEqualTo("money");
    assertThat(answer(two, one)).isEqualTo("money");

    ActorSystem ofAnotherCa = node(folder.resolve("other/node-1"));
    ActorSystem caller = node(folder.resolve("tls/client"));
    CompletableFuture<Object> asksFromOutside = ask(ofAnotherCa, one, NEVER);
    CompletableFuture<Object> asksWithoutTheName = ask(caller, one, NEVER);
    assertThatThrownBy(asksFromOutside::get).isInstanceOf(ExecutionException.class);
    assertThatThrownBy(asksWithoutTheName::get)
        .as("a certificate of this CA without the nodes' name")
        .isInstanceOf(ExecutionException.class);
  }

  @ParameterizedTest
  @CsvSource({
    "tls/node-1, tls/node-2,   true",
    "tls/node-1, other/node-1, false",
    "tls/node-1, tls/client,   false",
  })
  void onlyNodesOfOneCaGetADirectLink(String accepting, String dialling, boolean opens) {
    DevCertificates.withShortKeys().make(folder.resolve("tls"), 2, List.of());
    DevCertificates.withShortKeys().make(folder.resolve("other"), 1, List.of());
    try (DirectLinks one = links(1, accepting);
        DirectLinks two = links(2, dialling)) {
      Callable<Boolean> isOpenOnEitherSide =
          () -> {
            two.announced(1, one.port());
            return one.carries(2) || two.carries(1);
          };
      if (opens) {
        Awaitility.await().atMost(ANSWERED).until(isOpenOnEitherSide);
      } else {
        Awaitility.await().during(NEVER).atMost(ANSWERED).until(isOpenOnEitherSide, open -> !open);
      }
    }
  }

  /** Unlike a node, this caller does not check the other side's name first. */
  @ParameterizedTest
  @CsvSource({"tls/node-2, true", "tls/client, false"})
  void aDirectLinkGreetsOnlyACertificateWithTheNodesName(String certificates, boolean greets)
      throws Exception {
    DevCertificates.withShortKeys().make(folder.resolve("tls"), 2, List.of());
    Path own = folder.resolve(certificates);
    SSLContext tls = SSLContext.getInstance("TLSv1.3");
    tls.init(
        KeyStores.presenting(own.resolve("tls.crt"), own.resolve("tls.key")),
        KeyStores.trusting(own.resolve("ca.crt")),
        null);
    ByteBuffer hello = ByteBuffer.allocate(28).putInt(24);
    WireWriter.begin(hello, 1, 1).i32(2).i32(1).i64(7).finish();

    try (DirectLinks one = links(1, "tls/node-1");
        Socket socket = tls.getSocketFactory().createSocket("127.0.0.1", one.port())) {
      socket.setSoTimeout((int) ANSWERED.toMillis());
      socket.getOutputStream().write(hello.array());
      assertThat(socket.getInputStream().read() >= 0).isEqualTo(greets);
    }
  }

  private DirectLinks links(int node, String certificates) {
    ActorSystem system = node(folder.resolve(certificates));
    return new DirectLinks(
        Adapter.toTyped(system),
        new LinkSettings(node, 7, OptionalInt.empty(), 600_000, 1 << 20, 1 << 20),
        peer -> Cluster.get(system).selfAddress(),
        peer -> true,
        new PeerClocks(node));
  }

  @Test
  void whileACaIsReplacedNodesOfTheOldAndOfTheNewOneTalk() throws Exception {
    Path before = folder.resolve("before/node-1");
    Path after = folder.resolve("after/node-1");
    DevCertificates.withShortKeys().make(before.getParent(), 1, List.of());
    DevCertificates.withShortKeys().make(after.getParent(), 1, List.of());
    String both =
        Files.readString(before.resolve("ca.crt")) + Files.readString(after.resolve("ca.crt"));
    Files.writeString(before.resolve("ca.crt"), both);
    Files.writeString(after.resolve("ca.crt"), both);
    ActorSystem one = node(before);
    ActorSystem two = node(after);
    assertThat(answer(one, two)).isEqualTo("money");
    assertThat(answer(two, one)).isEqualTo("money");
  }
}

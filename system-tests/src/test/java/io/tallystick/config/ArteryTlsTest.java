package io.tallystick.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.AbstractActor;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.actor.Props;
import akka.cluster.Cluster;
import akka.pattern.Patterns;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.tallystick.config.tls.DevCertificates;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Remoting over TLS as {@code tallystick-tls.conf} sets it, with certificates of {@code tls
 * create}.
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

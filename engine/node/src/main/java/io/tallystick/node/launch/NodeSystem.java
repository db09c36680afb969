package io.tallystick.node.launch;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.membership.IdleResolver;
import io.tallystick.config.NodeAddress;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodeSettings;
import io.tallystick.node.error.NodeError;
import java.net.BindException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node's actor system. Only the node itself stops it. */
public final class NodeSystem {
  private static final Logger LOG = LoggerFactory.getLogger(NodeSystem.class);
  private static final long STOP_S_MAX = 10;

  private NodeSystem() {}

  interface Factory {
    ActorSystem<Void> start(NodeOptions.Place place, NodeConfiguration configuration);
  }

  /**
   * Ignores system properties, which may name the real node's addresses and keys. Akka refuses
   * messages between systems with different names.
   */
  static ActorSystem<Void> startForWarmUp(
      NodeOptions.Place place, NodeConfiguration configuration) {
    Config all =
        own(configuration, remoting(place, configuration.settings()))
            .withFallback(ConfigFactory.defaultReferenceUnresolved())
            .resolve();
    return ActorSystem.create(Behaviors.empty(), "warm-up", IdleResolver.enforce(all));
  }

  /**
   * An actor system with the same name on every node, and with remoting if there are other nodes.
   *
   * @throws TallystickException UNAVAILABLE, {@code remoting_not_bound}
   */
  public static ActorSystem<Void> start(NodeOptions.Place place, NodeConfiguration configuration) {
    try {
      return start(configuration, remoting(place, configuration.settings()));
    } catch (RuntimeException problem) {
      for (Throwable cause = problem; cause != null; cause = cause.getCause()) {
        if (cause instanceof BindException) {
          throw NodeError.REMOTING_NOT_BOUND.error(
              "node %d cannot listen at %s. Check that --node is this machine's, and that no node or recover runs here"
                  .formatted(place.node(), place.address()),
              problem);
        }
      }
      throw problem;
    }
  }

  /** For a node that is not part of a cluster. */
  static ActorSystem<Void> startWithoutRemoting(NodeConfiguration configuration) {
    return start(configuration, ConfigFactory.empty());
  }

  /**
   * Checks that remoting is reachable only from this machine, or requires certificates, since any
   * program that reaches it can act as a node.
   *
   * @throws TallystickException INVALID, {@code remoting_without_tls}
   */
  public static void requireTls(NodeOptions.Place place, NodeConfiguration configuration) {
    if (place.address() == null || place.isAlone()) {
      return;
    }
    Config artery = settings(place, configuration).getConfig("akka.remote.artery");
    String bound = artery.getString("bind.hostname");
    String host = bound.isEmpty() ? artery.getString("canonical.hostname") : bound;
    if (!artery.getString("transport").equals("tls-tcp") && !isOfThisMachineAlone(host)) {
      throw NodeError.REMOTING_WITHOUT_TLS.error(
          "remoting listens on "
              + host
              + ", which other machines can reach, and without TLS it requires no credentials: include"
              + " classpath(\"tallystick-tls.conf\") in the file for --config");
    }
  }

  static boolean hasTls(NodeOptions.Place place, NodeConfiguration configuration) {
    return settings(place, configuration)
        .getString("akka.remote.artery.transport")
        .equals("tls-tcp");
  }

  /** Those with which {@link #start} would create the system. */
  static Config settings(NodeOptions.Place place, NodeConfiguration configuration) {
    return all(configuration, remoting(place, configuration.settings()));
  }

  private static boolean isOfThisMachineAlone(String host) {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException unknown) {
      return false;
    }
  }

  private static ActorSystem<Void> start(NodeConfiguration configuration, Config remoting) {
    return ActorSystem.create(Behaviors.empty(), "tallystick", all(configuration, remoting));
  }

  private static Config all(NodeConfiguration configuration, Config remoting) {
    return IdleResolver.enforce(ConfigFactory.load(own(configuration, remoting)));
  }

  private static Config own(NodeConfiguration configuration, Config remoting) {
    Config own =
        ConfigFactory.parseString(
            """
            include required(classpath("tallystick-dispatchers.conf"))
            akka {
              loglevel = WARNING
              loggers = ["akka.event.slf4j.Slf4jLogger"]
              logging-filter = "akka.event.slf4j.Slf4jLoggingFilter"
              log-dead-letters = off
              log-dead-letters-during-shutdown = off
              # The node's own end stops this system. By a hook of Akka's remoting would be gone before: no word that this
              # node leaves, or hands over the lead, would reach the others.
              jvm-shutdown-hooks = off
              coordinated-shutdown.exit-jvm = off
              actor.default-dispatcher.fork-join-executor {
                parallelism-min = 2
                parallelism-factor = 1.0
                parallelism-max = 16
              }
              scheduler.tick-duration = 20ms
            }
            """);
    return configuration.libraries().withFallback(own).withFallback(remoting);
  }

  private static Config remoting(NodeOptions.Place place, NodeSettings settings) {
    if (place.isAlone()) {
      return ConfigFactory.empty();
    }
    NodeAddress at = place.address();
    NodeSettings.Cluster cluster = settings.cluster();
    return ConfigFactory.parseMap(
            Map.of(
                "akka.remote.artery.canonical.hostname", at.host(),
                "akka.remote.artery.canonical.port", at.port(),
                "akka.cluster.roles", List.of(place.role().name().toLowerCase(Locale.ROOT)),
                "tallystick.group.name", settings.group().name(),
                "tallystick.cluster.frame-bytes-max", cluster.frameBytesMax(),
                "tallystick.cluster.large-frame-bytes-max", cluster.largeFrameBytesMax(),
                "tallystick.cluster.large-frames-pooled", cluster.largeFramesPooled()))
        .withFallback(ConfigFactory.parseResources("tallystick-cluster.conf"));
  }

  public static void stop(ActorSystem<Void> system) {
    system.terminate();
    try {
      system.getWhenTerminated().toCompletableFuture().get(STOP_S_MAX, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException problem) {
      LOG.warn("the actor system did not stop within {} s", STOP_S_MAX, problem);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }
}

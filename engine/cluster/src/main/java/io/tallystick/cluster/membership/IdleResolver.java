package io.tallystick.cluster.membership;

import akka.coordination.lease.LeaseSettings;
import akka.coordination.lease.javadsl.Lease;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Keeps Akka's split-brain resolver from removing nodes: it would down both ends of a broken link.
 * It must stay configured, with its strategy and thus with a lease, because Akka stops a joining
 * node whose downing provider or strategy differs from the cluster's.
 */
public final class IdleResolver {
  private static final String MARGIN = "akka.cluster.down-removal-margin";

  private IdleResolver() {}

  /** Overrides whatever the settings of a cluster node say about the resolver's timers. */
  public static Config enforce(Config settings) {
    Map<String, String> idle = new HashMap<>();
    idle.put("akka.cluster.split-brain-resolver.stable-after", "36500d");
    idle.put("akka.cluster.split-brain-resolver.down-all-when-unstable", "off");
    idle.put("akka.coordination.order-lease.lease-class", UnusedLease.class.getName());
    if (settings.getString(MARGIN).equalsIgnoreCase("off")
        || settings.getDuration(MARGIN).isZero()) {
      // Akka would take stable-after instead, and never move a lost node's shards.
      idle.put(MARGIN, "1ms");
    }
    return ConfigFactory.parseMap(idle).withFallback(settings);
  }

  /**
   * Created by Akka when the resolver starts. A grant and a refusal would both down nodes, so it
   * gives neither.
   */
  public static final class UnusedLease extends Lease {
    private final LeaseSettings settings;

    public UnusedLease(LeaseSettings settings) {
      this.settings = settings;
    }

    @Override
    public LeaseSettings getSettings() {
      return settings;
    }

    @Override
    public CompletionStage<Boolean> acquire() {
      return new CompletableFuture<>();
    }

    @Override
    public CompletionStage<Boolean> acquire(Consumer<Optional<Throwable>> lost) {
      return acquire();
    }

    @Override
    public CompletionStage<Boolean> release() {
      return CompletableFuture.completedStage(true);
    }

    @Override
    public boolean checkLease() {
      return false;
    }
  }
}

package io.tallystick.persistence.journal;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigParseOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Combines the settings of a deployment with {@code tallystick-journal.conf}. */
public final class JournalConfig {
  public static final String FILE = "tallystick-journal.conf";

  /** Plugin for journal units. */
  public static final String SETTLEMENT_JOURNAL = "settlement-journal";

  /** Plugin for policies and workflows. */
  public static final String ENTITY_JOURNAL = "entity-journal";

  private static final String BALANCING = "datastax-java-driver.basic.load-balancing-policy.";
  private static final String OWN_SYSTEM = "tallystick.journal.actor-system";

  private static final List<String> PROFILES =
      List.of(
          "akka-persistence-cassandra-profile",
          "akka-persistence-cassandra-snapshot-profile",
          "tallystick-units");

  private JournalConfig() {}

  /** The settings over the file. */
  private static Config unresolved(JournalSettings settings) {
    Map<String, Object> values = new HashMap<>();
    values.put("datastax-java-driver.basic.contact-points", settings.contactPoints());
    if (settings.datacenter().isEmpty()) {
      values.put(BALANCING + "class", "DcInferringLoadBalancingPolicy");
    } else {
      values.put(BALANCING + "local-datacenter", settings.datacenter());
    }
    keyspaces(values, SETTLEMENT_JOURNAL, settings.keyspace());
    keyspaces(values, ENTITY_JOURNAL, settings.entityKeyspace());
    values.put(
        SETTLEMENT_JOURNAL + ".journal.target-partition-size", JournalSettings.UNITS_PER_PARTITION);
    return settings
        .overrides()
        .withFallback(ConfigFactory.parseMap(values))
        .withFallback(
            ConfigFactory.parseResources(
                JournalConfig.class.getClassLoader(),
                FILE,
                ConfigParseOptions.defaults().setAllowMissing(false)));
  }

  private static void keyspaces(Map<String, Object> values, String plugin, String keyspace) {
    values.put(plugin + ".journal.keyspace", keyspace);
    values.put(plugin + ".snapshot.keyspace", keyspace);
  }

  /** The complete configuration, resolved, including the libraries' defaults. */
  public static Config resolved(JournalSettings settings) {
    ClassLoader loader = JournalConfig.class.getClassLoader();
    Config own = unresolved(settings);
    String quorum = Consistency.of(ConfigFactory.load(loader, own)).quorum().name();
    Map<String, String> levels = new HashMap<>();
    for (String profile : PROFILES) {
      levels.put("datastax-java-driver.profiles." + profile + ".basic.request.consistency", quorum);
    }
    return ConfigFactory.load(loader, own.withFallback(ConfigFactory.parseMap(levels)));
  }

  /** The configuration of an actor system that only runs plugins. */
  public static Config ownSystem(JournalSettings settings) {
    Config all = resolved(settings);
    return all.getConfig(OWN_SYSTEM).withFallback(all);
  }
}

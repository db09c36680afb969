package io.tallystick.persistence.journal;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.net.InetSocketAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JournalConfigTest {
  private final Config config =
      JournalConfig.resolved(
          JournalSettings.at(new InetSocketAddress("127.0.0.1", 9999), "dc9")
              .withKeyspaces("units", "entities"));

  @Test
  void theSettingsOfADeploymentReachDriverAndPlugins() {
    assertThat(config.getStringList("datastax-java-driver.basic.contact-points"))
        .isEqualTo(List.of("127.0.0.1:9999"));
    assertThat(
            config.getString("datastax-java-driver.basic.load-balancing-policy.local-datacenter"))
        .isEqualTo("dc9");
    assertThat(config.getString("settlement-journal.journal.keyspace")).isEqualTo("units");
    assertThat(config.getString("settlement-journal.snapshot.keyspace")).isEqualTo("units");
    assertThat(config.getString("entity-journal.journal.keyspace")).isEqualTo("entities");
    assertThat(config.getInt("settlement-journal.journal.target-partition-size"))
        .isEqualTo(JournalSettings.UNITS_PER_PARTITION);
  }

  /** The plugin limits its pages only through the profile; units have up to 1.5 MB. */
  @Test
  void unitsAreReadAFewRowsAtATime() {
    for (String reader : List.of("settlement-journal", "settlement-journal.query")) {
      String profile =
          "datastax-java-driver.profiles." + config.getString(reader + ".read-profile");
      assertThat(config.getInt(profile + ".basic.request.page-size")).isEqualTo(8);
      assertThat(config.getString(profile + ".basic.request.consistency"))
          .isEqualTo("LOCAL_QUORUM");
    }
  }

  /** Covers hazards 4 and 6 of {@link JournalHazardsTest} as far as they depend on settings. */
  @Test
  void noReplayFilterDropsAcknowledgedUnitsAndNoBreakerStaysOpenForLong() {
    assertThat(config.getString("settlement-journal.journal.replay-filter.mode")).isEqualTo("off");
    for (String plugin : List.of("settlement-journal", "entity-journal")) {
      for (String part : List.of("journal", "snapshot")) {
        assertThat(
                config
                    .getDuration(plugin + "." + part + ".circuit-breaker.reset-timeout")
                    .toSeconds())
            .isLessThanOrEqualTo(2);
      }
      assertThat(config.getBoolean(plugin + ".events-by-tag.enabled")).isFalse();
      assertThat(config.getBoolean(plugin + ".journal.tables-autocreate")).isFalse();
    }
  }

  @ParameterizedTest
  @CsvSource({"QUORUM, QUORUM", "ALL, QUORUM", "LOCAL_QUORUM, LOCAL_QUORUM", "ONE, LOCAL_QUORUM"})
  void thePluginsFollowTheConfiguredLevelButAlwaysUseAMajority(String configured, String used) {
    Config all =
        JournalConfig.resolved(
            JournalSettings.at(List.of("127.0.0.1:9999"))
                .withOverrides(
                    ConfigFactory.parseString(
                        "datastax-java-driver.basic.request.consistency = " + configured)));

    for (String plugin : List.of("settlement-journal.", "entity-journal.")) {
      for (String use : List.of("read", "write", "query.read", "snapshot.read", "snapshot.write")) {
        String profile = all.getString(plugin + use + "-profile");
        assertThat(
                all.getString(
                    "datastax-java-driver.profiles." + profile + ".basic.request.consistency"))
            .as(plugin + use)
            .isEqualTo(used);
      }
    }
  }
}

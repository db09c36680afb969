package io.tallystick.storage.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.persistence.journal.JournalConfig;
import io.tallystick.persistence.journal.JournalSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A value at the root of a file replaces the environment variable of that name. */
class CassandraVariablesTest {
  @TempDir Path folder;

  @Test
  void theVariablesForTlsAndLoginApplyWithoutAnInclude() throws IOException {
    NodeConfiguration configuration =
        configuration(
            """
            TALLYSTICK_CASSANDRA_TLS = DefaultSslEngineFactory
            TALLYSTICK_CASSANDRA_TRUSTSTORE = trust.p12
            TALLYSTICK_CASSANDRA_USERNAME = overridden
            datastax-java-driver.advanced.auth-provider.username = operator
            """);
    Config driver =
        JournalConfig.resolved(
                ExternalCassandra.settings(CassandraChoice.external("c", 9_142), configuration)
                    .orElseThrow())
            .getConfig("datastax-java-driver.advanced");
    assertThat(driver.getString("ssl-engine-factory.class")).isEqualTo("DefaultSslEngineFactory");
    assertThat(driver.getString("ssl-engine-factory.truststore-path")).isEqualTo("trust.p12");
    assertThat(driver.getString("auth-provider.username")).isEqualTo("operator");
  }

  @Test
  void aTrustStoreWithoutTlsIsRefused() throws IOException {
    NodeConfiguration configuration = configuration("TALLYSTICK_CASSANDRA_TRUSTSTORE = trust.p12");
    assertThatThrownBy(
            () -> ExternalCassandra.settings(CassandraChoice.external("c", 9_142), configuration))
        .hasFieldOrPropertyWithValue("code", "configuration_invalid")
        .hasMessageContaining("TALLYSTICK_CASSANDRA_TLS=DefaultSslEngineFactory");
  }

  @Test
  void aLaterFallbackSuppliesTheLoginThatNoVariableSets() {
    JournalSettings settings =
        ExternalCassandra.settings(
                CassandraChoice.external("c", 9_142), NodeConfiguration.defaults())
            .orElseThrow();
    String name = "datastax-java-driver.advanced.auth-provider.username";
    Config login = ConfigFactory.parseMap(Map.of(name, "child"));
    assertThat(
            JournalConfig.resolved(settings.withOverrides(settings.overrides().withFallback(login)))
                .getString(name))
        .isEqualTo("child");
  }

  private NodeConfiguration configuration(String hocon) throws IOException {
    return NodeConfiguration.ofFile(Files.writeString(folder.resolve("node.conf"), hocon));
  }
}

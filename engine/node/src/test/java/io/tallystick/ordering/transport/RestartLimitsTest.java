package io.tallystick.ordering.transport;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Artery terminates the whole actor system if a stream restarts too often within a few seconds, or
 * if it could not bind in time.
 */
class RestartLimitsTest {
  /** All lanes and streams to one peer are counted together. */
  private static final int STREAMS = 10;

  private final Config akka =
      ConfigFactory.load(ConfigFactory.parseResources("tallystick-cluster.conf")).getConfig("akka");

  private final Config remoting = akka.getConfig("remote.artery");

  private final Config artery = remoting.getConfig("advanced");

  @Test
  void aFaultOfWeeksNeitherQuarantinesAPeerNorDiscardsItsAssociation() {
    assertThat(artery.getDuration("give-up-system-message-after").toDays()).isGreaterThan(90);
    assertThat(artery.getDuration("remove-quarantined-association-after").toDays())
        .isBetween(21L, TimeUnit.MILLISECONDS.toDays(Integer.MAX_VALUE));
  }

  @Test
  void aPeerThatIsDownCanNotBeTriedOftenEnoughToEndWhoeverTries() {
    long tries =
        STREAMS
            * artery.getDuration("outbound-restart-timeout").toMillis()
            / artery.getDuration("outbound-restart-backoff").toMillis();
    assertThat(artery.getLong("outbound-max-restarts")).isGreaterThan(tries);
  }

  @Test
  void connectionsThatBreakEndNoNodeHoweverMany() {
    assertThat(artery.getLong("inbound-max-restarts")).isGreaterThan(100_000);
  }

  @Test
  void aBusyMachineHasTimeToOpenThePort() {
    assertThat(remoting.getDuration("bind.bind-timeout").toSeconds()).isGreaterThanOrEqualTo(30);
  }

  @Test
  void aBusyMachineHasTimeToStartTheClustersActorsAndThreadsThatReadMessagesAreNotNeededForIt() {
    assertThat(akka.getDuration("actor.creation-timeout").toSeconds()).isGreaterThanOrEqualTo(60);
    assertThat(akka.getString("cluster.use-dispatcher"))
        .isNotEqualTo(artery.getString("use-dispatcher"));
  }
}

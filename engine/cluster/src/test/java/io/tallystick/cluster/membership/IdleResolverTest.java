package io.tallystick.cluster.membership;

import static org.assertj.core.api.Assertions.assertThat;

import akka.cluster.ClusterSettings;
import akka.cluster.sbr.SplitBrainResolverSettings;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class IdleResolverTest {
  @ParameterizedTest
  @CsvSource({"7s, 7000", "off, 1", "0s, 1"})
  void noSettingWakesTheResolverOrMakesShardsWaitForIt(String margin, long marginMs) {
    Config enforced =
        IdleResolver.enforce(
            ConfigFactory.load(
                ConfigFactory.parseMap(
                    Map.of(
                        "akka.cluster.down-removal-margin",
                        margin,
                        "akka.cluster.split-brain-resolver.stable-after",
                        "7s",
                        "akka.cluster.split-brain-resolver.down-all-when-unstable",
                        "5s"))));

    SplitBrainResolverSettings resolver = new SplitBrainResolverSettings(enforced);
    assertThat(resolver.DowningStableAfter().toDays()).isGreaterThan(10_000);
    assertThat(resolver.DownAllWhenUnstable().toMillis()).isZero();
    assertThat(new ClusterSettings(enforced, "tallystick").DownRemovalMargin().toMillis())
        .isEqualTo(marginMs);
  }
}

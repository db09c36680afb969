package io.tallystick.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.config.NodeAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class UsableAddressTest {
  @ParameterizedTest
  @ValueSource(strings = {"10.0.0.4", "node-4", "Node-4.example.com.", "[::1]", "[fe80::4%2]"})
  void aHostThatAkkaCanParseIsUsable(String host) {
    assertThat(UsableAddress.parse("address", host + ":25520")).hasToString(host + ":25520");
  }

  @ParameterizedTest
  @ValueSource(strings = {"node_4", "node_4.example.com", "-node", "a..b", "10.0.0.256", "[1:2]"})
  void anyOtherHostIsAcceptedOnlyInAListOfPeers(String host) {
    String text = host + ":25520";
    assertThat(NodeAddress.parse("peers", text)).hasToString(text);
    assertThatThrownBy(() -> UsableAddress.parse("address", text))
        .isInstanceOfSatisfying(
            TallystickException.class,
            refused -> {
              assertThat(refused.code()).isEqualTo("address_malformed");
              assertThat(refused.value()).isEqualTo(text);
            })
        .hasMessageContaining("letters, digits, hyphens and dots");
  }
}

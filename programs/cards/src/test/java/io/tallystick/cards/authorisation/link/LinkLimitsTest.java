package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LinkLimitsTest {
  private final LinkLimits limits = new LinkLimits();

  private static List<EmbeddedChannel> channels(int count) {
    return Stream.generate(EmbeddedChannel::new).limit(count).toList();
  }

  @Test
  void aMemberFillsOnlyItsOwnPlaces() {
    List<EmbeddedChannel> ofA = channels(LinkLimits.LINKS_MAX);
    assertThat(ofA).allMatch(link -> limits.admit(link, "a"));
    assertThat(limits.admit(new EmbeddedChannel(), "a")).isFalse();
    assertThat(limits.admit(new EmbeddedChannel(), "c")).isTrue();
    ofA.get(0).finish();
    assertThat(limits.admit(new EmbeddedChannel(), "a")).isTrue();
  }

  @Test
  void idleConnectionsDisplaceOnlyEachOther() {
    Channel admitted = new EmbeddedChannel();
    limits.beginHandshake(admitted);
    assertThat(limits.admit(admitted, "a")).isTrue();
    List<EmbeddedChannel> idle = channels(LinkLimits.HANDSHAKES_MAX + 1);
    idle.forEach(limits::beginHandshake);
    assertThat(idle).filteredOn(link -> !link.isOpen()).containsExactly(idle.get(0));
    assertThat(admitted.isOpen()).isTrue();
  }
}

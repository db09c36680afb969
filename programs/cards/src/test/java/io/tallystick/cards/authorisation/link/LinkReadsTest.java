package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LinkReadsTest {
  private long nowMs;

  /** A read is its time in milliseconds, with "+" if it fills the buffer. */
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          0+ 300+ 600+ 900+,             false
          0+ 300+ 600+ 900+ 1000+,       true
          0+ 300+ 600+ 900+ 1000+ 1100,  false
          0+ 300+ 600 900+ 1200+ 1500+,  false
          0+ 60000+ 60001+,              false
          0+ 2000+ 4000+,                true
          """)
  void aLinkIsBehindAfterASecondOfFullReads(String script, boolean isBehind) {
    LinkReads reads = new LinkReads(() -> nowMs * 1_000_000);
    EmbeddedChannel channel = new EmbeddedChannel(reads);
    for (String read : script.split(" ", -1)) {
      nowMs = Long.parseLong(read.replace("+", ""));
      channel.writeInbound(
          Unpooled.wrappedBuffer(new byte[read.endsWith("+") ? LinkReads.READ_BYTES : 200]));
    }
    assertThat(reads.isBehind()).isEqualTo(isBehind);
  }
}

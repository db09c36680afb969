package io.tallystick.iso8583;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The bytes of each setting. */
class DialectTest {
  private static final String BCD = "bitmap=binary numbers=bcd ";

  private static byte[] hex(String digits) {
    return HexFormat.of().parseHex(digits.replace(" ", ""));
  }

  private static ReceivedMessage read(byte[] frame, Dialect dialect) {
    EmbeddedChannel channel = new EmbeddedChannel(new FrameDecoder(dialect));
    for (byte one : frame) {
      channel.writeInbound(Unpooled.wrappedBuffer(new byte[] {one}));
    }
    return channel.readInbound();
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          '',                           32, 123,       3033 313233
          text=ebcdic,                  32, 123,       F0F3 F1F2F3
          text=ebcdic numbers=ascii,    44, Aé[,       3033 C151BA
          numbers=bcd,                  32, 123,       03 0123
          numbers=bcd pad=right,        32, 123,       03 1230
          numbers=bcd pad=right-f,      32, 123,       03 123F
          numbers=bcd pad=right-f,      32, 1234,      04 1234
          numbers=bcd pad=right-f,      22, 051,       0051
          numbers=bcd,                  35, 41=2912,   07 041D2912
          numbers=bcd text=ebcdic,      28, D00000150, C4 00000150
          numbers=bcd,                  48, PA,        0002 5041
          numbers=bcd,                  49, 978,       0978
          numbers=bcd currency=text,    49, 978,       393738
          bitmap=binary,                55, 9D00,      303032 9D00
          bitmap=binary bytes=hex,      55, 9D00,      303034 39443030
          bitmap=binary text=ebcdic,    55, 9D00,      F0F0F2 9D00
          text=ebcdic,                  55, 9D00,      F0F0F4 F9C4F0F0
          bytes=binary,                 52, 0123456789ABCDEF, 0123456789ABCDEF
          """)
  void anElementIsWrittenAndReadAsItsDialectSays(
      String settings, int element, String value, String bytes) {
    Dialect dialect = Dialect.parse(settings);
    int from = new MessageDraft(100).frame(dialect).length;
    byte[] frame = new MessageDraft(100).set(element, value).frame(dialect);
    assertThat(Arrays.copyOfRange(frame, from, frame.length)).isEqualTo(hex(bytes));
    assertThat(read(frame, dialect).fault()).isEmpty();
    assertThat(read(frame, dialect).text(element)).isEqualTo(value);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          length=binary2,    000D 0110 0000000000000002
          length=binary4,    0000000D 0110 0000000000000002
          length=ascii4,     30303133 0110 0000000000000002
          length=bcd2,       0013 0110 0000000000000002
          header=6000010000, 0012 6000010000 0110 0000000000000002
          network_id=62,     000D 0110 0000000000000004
          network_id=127,    0015 0110 8000000000000000 0000000000000002
          """)
  void aFrameBeginsAsItsDialectSays(String settings, String beginning) {
    Dialect dialect = Dialect.parse(BCD + settings);
    byte[] frame = new MessageDraft(110).set(Elements.NETWORK_ID, "7").frame(dialect);
    assertThat(frame).isEqualTo(hex(beginning + "0001 37"));
    assertThat(read(frame, dialect).text(Elements.NETWORK_ID)).isEqualTo("7");
  }

  @ParameterizedTest
  @CsvSource({
    "binary2,2001",
    "binary4,FFFFFFFF",
    "ascii4,00B33031",
    "ascii4,38313933",
    "bcd2,00B3"
  })
  void aMalformedLengthIsRefused(String length, String prefix) {
    assertThatThrownBy(() -> read(hex(prefix), Dialect.parse("length=" + length)))
        .hasMessageContaining("at most 8192 bytes, after its length as ");
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          header=60000100, 0100,                          0
          pad=left,        01A0 0000000000000000,         0
          pad=left,        0100 8000000000000000,         1
          pad=left,        0100 0000000100000000 03 1230, 32
          pad=right,       0100 0000000100000000 03 0123, 32
          pad=left,        0100 0000000100000000 0A 1234567890, 32
          network_id=62,   0100 0000000000000004 0002 37, 63
          """)
  void aMalformedElementIsNamed(String settings, String bytes, int element) {
    assertThat(new ReceivedMessage(hex(bytes), Dialect.parse(BCD + settings)).fault())
        .hasValue(element);
  }

  @ParameterizedTest
  @CsvSource({"499,true", "500,false"})
  void chipDataMustFitInHexadecimal(int bytes, boolean isRead) {
    byte[] wire = hex("0100 0000000000000200 0" + bytes + "9F".repeat(bytes));
    assertThat(new ReceivedMessage(wire, Dialect.parse(BCD)).fault().isEmpty()).isEqualTo(isRead);
  }

  @Test
  void privateDataIsNeverTakenForAMovedNetworkId() {
    Dialect dialect = Dialect.parse(BCD + "network_id=62");
    ReceivedMessage message = new ReceivedMessage(hex("0100 0000000000000002 0001 37"), dialect);
    assertThat(message.fault()).isEmpty();
    assertThat(message.has(62) || message.has(Elements.NETWORK_ID)).isFalse();
    assertThat(new MessageDraft(100).set(62, "7").frame(dialect))
        .isEqualTo(new MessageDraft(100).frame(dialect));
  }

  @ParameterizedTest
  @CsvSource({"55,9F2", "55,9G", "23,1", "35,;41=29?", "28,D1"})
  void whatIsNotPortableIsOmittedFromPackedBytes(int element, String value) {
    MessageDraft draft = new MessageDraft(100).set(element, value);
    CopiedElements copy = CopiedElements.of(read(draft.frame(), Dialect.DEFAULT), any -> true);
    assertThat(copy.lostIn(Dialect.parse(BCD))).containsExactly(element);
    assertThat(draft.frame(Dialect.parse(BCD))).isEqualTo(hex("000A 0100 0000000000000000"));
  }

  @Test
  void erasingLeavesNoFormOfTheCardNumber() {
    byte[] wire = hex("0100 4000000000000000 16 4111111111111111");
    ReceivedMessage message = new ReceivedMessage(wire, Dialect.parse(BCD));
    byte[] decoded = message.cardNumber((digits, from, to) -> digits);
    message.erase();
    assertThat(wire).containsOnly(0);
    assertThat(decoded).containsOnly(0);
  }
}

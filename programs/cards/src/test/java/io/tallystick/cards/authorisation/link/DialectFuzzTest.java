package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.tallystick.base.Seeds;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.iso8583.Dialect;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.FrameDecoder;
import io.tallystick.iso8583.Management;
import io.tallystick.iso8583.MessageDraft;
import io.tallystick.iso8583.ReceivedMessage;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Damaged messages in every dialect. */
class DialectFuzzTest {
  private static final List<String> CHOICES =
      List.of(
          "bitmap=hex|bitmap=binary",
          "bytes=hex|bytes=binary",
          "numbers=ascii|numbers=ebcdic|numbers=bcd|numbers=bcd pad=right currency=text|numbers=bcd pad=right-f",
          "text=ascii|text=ebcdic",
          "length=binary2|length=binary4|length=ascii4|length=bcd2",
          "|header=6000010000",
          "|network_id=47|network_id=120");

  private final Random random = new Random(Seeds.or(8583));

  private static List<Dialect> combinations() {
    Stream<String> all = Stream.of("");
    for (String choice : CHOICES) {
      all =
          all.flatMap(
              before -> Stream.of(choice.split("\\|", -1)).map(word -> before + ' ' + word));
    }
    return all.map(Dialect::parse).toList();
  }

  private MessageDraft request() {
    boolean isReversal = random.nextInt(3) == 0;
    MessageDraft draft = new MessageDraft(isReversal ? 400 : 100);
    Map<Integer, String> elements = Switch.purchase(1, 1);
    elements.put(Elements.TRACK_2, Samples.CARD + "=2912" + random.nextInt(200));
    elements.remove(random.nextBoolean() ? Elements.EXPIRY : Elements.TRACK_2);
    elements.forEach(draft::set);
    if (isReversal) {
      draft
          .set(Elements.NETWORK_ID, "123456789012345")
          .set(Elements.ORIGINAL, "0100000001" + "0".repeat(32))
          .set(Elements.REPLACEMENT_AMOUNTS, "0".repeat(42));
    }
    return draft
        .set(Elements.AMOUNT, 1)
        .set(Elements.STAN, random.nextInt(Management.STANS))
        .set(Elements.FEE, "D00000150")
        .set(Elements.ACQUIRER, "0".repeat(random.nextInt(6)) + "541333")
        .set(Elements.CHIP_DATA, "9F2608%016X".formatted(random.nextLong()));
  }

  /** Changes, cuts or extends the bytes after the first {@code kept}. */
  private byte[] damaged(byte[] sound, int kept) {
    int length =
        random.nextInt(4) == 0 ? kept + 1 + random.nextInt(sound.length + 8) : sound.length;
    byte[] bytes = Arrays.copyOf(sound, length);
    for (int change = random.nextInt(3); change >= 0; change--) {
      int at = kept + random.nextInt(length - kept);
      bytes[at] =
          (byte) (random.nextBoolean() ? bytes[at] ^ (1 << random.nextInt(8)) : random.nextInt());
    }
    return bytes;
  }

  private static ReceivedMessage decoded(byte[] frame, Dialect dialect) {
    EmbeddedChannel channel = new EmbeddedChannel(new FrameDecoder(dialect));
    channel.writeInbound(Unpooled.wrappedBuffer(frame));
    return channel.readInbound();
  }

  /** All that a switch could forward. */
  private static MessageDraft copy(ReceivedMessage message) {
    MessageDraft draft = new MessageDraft(Math.max(0, message.type()));
    for (int element = Elements.CARD_NUMBER; element <= Elements.REPLACEMENT_AMOUNTS; element++) {
      boolean isForwarded = element <= Elements.ORIGINAL || element == Elements.REPLACEMENT_AMOUNTS;
      if (isForwarded && message.has(element)) {
        draft.set(element, message.bytes(element));
      }
    }
    return draft;
  }

  @Test
  void soundMessagesSurviveEveryDialectAndDamagedOnesAreForwardedWellFormed() {
    List<Dialect> dialects = combinations();
    for (Dialect from : dialects) {
      MessageDraft request = request();
      assertThat(copy(decoded(request.frame(from), from)).frame())
          .as("%s", from)
          .isEqualTo(request.frame());
      byte[] frame = request.frame(from);
      int lengthBytes = from.toString().matches(".*length=[a-z]+4.*") ? 4 : 2;
      byte[] sound = Arrays.copyOfRange(frame, lengthBytes, frame.length);
      for (int round = Seeds.size(5, 500); round > 0; round--) {
        Dialect to = dialects.get(random.nextInt(dialects.size()));
        ReceivedMessage message = new ReceivedMessage(damaged(sound, 0), from);
        assertThat(decoded(copy(message).frame(to), to).fault()).as("%s to %s", from, to).isEmpty();
      }
    }
  }

  /** The header and the type are kept, since another type may get no response. */
  @Tag("ci")
  @ParameterizedTest
  @CsvSource({
    "bitmap=binary, 4",
    "text=ebcdic network_id=120, 4",
    "numbers=bcd pad=right-f, 2",
    "bitmap=binary numbers=bcd pad=right currency=text header=6000010000, 7",
    "bitmap=binary numbers=bcd text=ebcdic network_id=62, 2"
  })
  void theAcceptorAnswersAnyDamageInTheLinksDialect(String settings, int kept) throws IOException {
    Dialect dialect = Dialect.parse(settings);
    Set<String> codes = new TreeSet<>();
    try (Issuing issuing = new Issuing()) {
      Clearer.load(issuing.ledger, Map.of(TableName.LINKS, "A,,yes,," + settings));
      issuing.directory.refresh();
      Acceptor acceptor = issuing.start(issuing.ledger, Acceptor.Settings.onLoopback());
      try (Socket link =
          new Socket(acceptor.address().getAddress(), acceptor.address().getPort())) {
        link.setSoTimeout(20_000);
        MessageDraft signOn = Management.request(Management.SIGN_ON, 1, issuing.clock.instant());
        assertThat(exchange(link, signOn.frame(dialect), dialect)).isEqualTo("00");
        for (int round = Seeds.size(100, 2_000); round > 0; round--) {
          byte[] frame = damaged(request().frame(dialect), MessageDraft.LENGTH_BYTES + kept);
          ByteBuffer.wrap(frame).putShort((short) (frame.length - MessageDraft.LENGTH_BYTES));
          codes.add(exchange(link, frame, dialect));
        }
      }
    }
    assertThat(codes).contains("00", "30").doesNotContain("91", "96");
  }

  /** Returns element 39 of the well-formed response. */
  private static String exchange(Socket link, byte[] frame, Dialect dialect) throws IOException {
    link.getOutputStream().write(frame);
    DataInputStream in = new DataInputStream(link.getInputStream());
    ReceivedMessage response = new ReceivedMessage(in.readNBytes(in.readUnsignedShort()), dialect);
    assertThat(response.fault()).isEmpty();
    return response.text(Elements.RESPONSE_CODE);
  }
}

package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.solab.iso8583.IsoMessage;
import com.solab.iso8583.IsoType;
import com.solab.iso8583.MessageFactory;
import com.solab.iso8583.parse.FieldParseInfo;
import java.io.IOException;
import java.math.BigInteger;
import java.net.Socket;
import java.text.ParseException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;

/** An acquirer's or issuer's host whose dialect j8583 writes and reads. */
final class BankHost implements AutoCloseable {
  private static final int TIMEOUT_MS = 20_000;
  private static final String FORMATS =
      "2 DIGITS;3 NUMERIC 6;4 NUMERIC 12;7 NUMERIC 10;11 NUMERIC 6;12 NUMERIC 6;13 NUMERIC 4;"
          + "14 NUMERIC 4;18 NUMERIC 4;22 NUMERIC 3;23 NUMERIC 3;32 DIGITS;35 DIGITS;37 ALPHA 12;"
          + "38 ALPHA 6;39 ALPHA 2;41 ALPHA 8;42 ALPHA 15;43 ALPHA 40;44 LLVAR;48 LLLVAR;"
          + "49 NUMERIC 3;54 LLLVAR;55 LLLBIN;62 LLLVAR;63 LLLVAR;70 NUMERIC 3;90 NUMERIC 42;"
          + "95 ALPHA 42;119 LLLVAR;120 LLLVAR";

  /** Dialects that j8583 can speak. */
  enum Speech {
    ASCII("", 63),
    BINARY_BITMAP("bitmap=binary bytes=hex length=binary4", 63),
    EBCDIC("text=ebcdic network_id=120", 120),
    BCD("bitmap=binary numbers=bcd header=6000010000", 63),
    BCD_EBCDIC("bitmap=binary numbers=bcd text=ebcdic network_id=62", 62);

    final String settings;
    final int networkId;

    Speech(String settings, int networkId) {
      this.settings = settings;
      this.networkId = networkId;
    }
  }

  private final MessageFactory<IsoMessage> factory = new MessageFactory<>();
  private final Map<Integer, FieldParseInfo> formats = new HashMap<>();
  private final Socket socket;
  private final byte[] header;
  private final int lengthBytes;

  BankHost(Socket socket, Speech speech) throws IOException {
    this.socket = socket;
    socket.setSoTimeout(TIMEOUT_MS);
    socket.setTcpNoDelay(true);
    header = HexFormat.of().parseHex(speech == Speech.BCD ? "6000010000" : "");
    lengthBytes = speech == Speech.BINARY_BITMAP ? 4 : 2;
    boolean isBcd = speech.settings.contains("numbers=bcd");
    String charset = speech.settings.contains("text=ebcdic") ? "IBM037" : "ISO-8859-1";
    for (String format : FORMATS.replace("DIGITS", isBcd ? "LLBCDBIN" : "LLVAR").split(";", -1)) {
      String[] words = format.split(" ", -1);
      int length = words.length > 2 ? Integer.parseInt(words[2]) : 0;
      formats.put(
          Integer.parseInt(words[0]),
          FieldParseInfo.getInstance(IsoType.valueOf(words[1]), length, charset, false));
    }
    if (speech == Speech.EBCDIC) {
      // j8583 reads the digits of a binary element as ASCII, whatever the character set is.
      formats.put(55, FieldParseInfo.getInstance(IsoType.LLLVAR, 0, charset, false));
    }
    for (int type : new int[] {0x100, 0x110, 0x410, 0x420, 0x421, 0x810}) {
      factory.setParseMap(type, formats);
    }
    factory.setCharacterEncoding(charset);
    factory.setForceStringEncoding(speech == Speech.EBCDIC);
    factory.setUseBinaryBitmap(speech.settings.contains("bitmap=binary"));
    factory.setBinaryHeader(isBcd);
    factory.setBinaryFields(isBcd);
  }

  private IsoMessage message(String type, Map<Integer, String> elements) {
    IsoMessage message = factory.newMessage(Integer.parseInt(type, 16));
    message.setBinaryIsoHeader(header);
    elements.forEach(
        (number, text) -> {
          FieldParseInfo format = formats.get(number);
          switch (format.getType()) {
            case LLLBIN ->
                message.setValue(number, HexFormat.of().parseHex(text), IsoType.LLLBIN, 0);
            case LLBCDBIN ->
                message.setValue(number, text.replace('=', 'D'), IsoType.LLBCDBIN, text.length());
            default -> message.setValue(number, text, format.getType(), format.getLength());
          }
        });
    return message;
  }

  void write(String type, Map<Integer, String> elements) throws IOException {
    socket.getOutputStream().write(message(type, elements).writeToBuffer(lengthBytes).array());
  }

  /** The next message, with its type as element 0. It has the bytes that j8583 would write. */
  Map<Integer, String> read() throws IOException {
    int length = new BigInteger(1, socket.getInputStream().readNBytes(lengthBytes)).intValue();
    byte[] bytes = socket.getInputStream().readNBytes(length);
    IsoMessage message;
    try {
      message = factory.parseMessage(bytes, header.length, true);
    } catch (ParseException e) {
      throw new IOException(e);
    }
    Map<Integer, String> elements = new TreeMap<>();
    formats.keySet().stream()
        .filter(message::hasField)
        .forEach(number -> elements.put(number, message.getField(number).toString()));
    elements.computeIfPresent(35, (number, track) -> track.replace('D', '='));
    String type = "%04x".formatted(message.getType());
    assertThat(bytes)
        .asHexString()
        .isEqualToIgnoringCase(HexFormat.of().formatHex(message(type, elements).writeData()));
    elements.put(0, type);
    return elements;
  }

  Map<Integer, String> send(String type, Map<Integer, String> elements) throws IOException {
    write(type, elements);
    return read();
  }

  void signOn(String bin) throws IOException {
    assertThat(send("0800", Map.of(7, "1221180000", 11, "1", 32, bin, 70, "001")))
        .containsEntry(39, "00");
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}

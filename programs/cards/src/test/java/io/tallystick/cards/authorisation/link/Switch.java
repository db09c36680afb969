package io.tallystick.cards.authorisation.link;

import com.solab.iso8583.IsoMessage;
import com.solab.iso8583.IsoType;
import com.solab.iso8583.MessageFactory;
import com.solab.iso8583.parse.FieldParseInfo;
import io.tallystick.cards.scheme.file.Samples;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import javax.net.ssl.SSLException;

/** An acquirer's switch built on j8583, which shares no code with the acceptor. */
public final class Switch implements AutoCloseable {
  private static final int TIMEOUT_MS = 20_000;
  private static final String FORMATS =
      "2 LLVAR;3 NUMERIC 6;4 NUMERIC 12;7 NUMERIC 10;11 NUMERIC 6;12 NUMERIC 6;13 NUMERIC 4;"
          + "14 NUMERIC 4;18 NUMERIC 4;22 NUMERIC 3;25 NUMERIC 2;32 LLVAR;35 LLVAR;37 ALPHA 12;"
          + "38 ALPHA 6;39 ALPHA 2;41 ALPHA 8;42 ALPHA 15;43 ALPHA 40;44 LLVAR;48 LLLVAR;"
          + "49 NUMERIC 3;52 BINARY 8;54 LLLVAR;55 LLLBIN;63 LLLVAR;70 NUMERIC 3;90 ALPHA 42;"
          + "95 ALPHA 42;102 LLVAR;128 BINARY 8";

  private final MessageFactory<IsoMessage> factory = new MessageFactory<>();
  private final Map<Integer, FieldParseInfo> formats = new HashMap<>();
  private final Socket socket;
  private final DataInputStream in;

  public Switch(Socket socket) throws IOException {
    this.socket = socket;
    socket.setSoTimeout(TIMEOUT_MS);
    socket.setTcpNoDelay(true);
    in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    factory.setCharacterEncoding("ISO-8859-1");
    for (String format : FORMATS.split(";", -1)) {
      String[] words = format.split(" ", -1);
      int length = words.length > 2 ? Integer.parseInt(words[2]) : 0;
      formats.put(
          Integer.parseInt(words[0]),
          FieldParseInfo.getInstance(IsoType.valueOf(words[1]), length, "ISO-8859-1", false));
    }
    for (int type : new int[] {0x110, 0x130, 0x210, 0x410, 0x430, 0x800, 0x810}) {
      factory.setParseMap(type, formats);
    }
  }

  /** A purchase with all mandatory elements. */
  public static Map<Integer, String> purchase(int number, long amount) {
    Map<Integer, String> elements =
        new TreeMap<>(
            Map.of(
                2,
                Samples.CARD,
                3,
                "000000",
                4,
                Long.toString(amount),
                7,
                "1221180000",
                11,
                Integer.toString(number),
                12,
                "190000",
                13,
                "1221",
                14,
                "2912",
                18,
                "5411",
                22,
                "051"));
    elements.putAll(
        Map.of(
            32, "541333", 37, "RRN" + number, 41, "T-1", 42, "M-1", 43, "Café Müller", 49, "978"));
    return elements;
  }

  /** The message after its length. */
  public byte[] frame(String type, Map<Integer, String> elements) {
    IsoMessage message = factory.newMessage(Integer.parseInt(type, 16));
    elements.forEach(
        (number, text) -> {
          FieldParseInfo format = formats.get(number);
          boolean isBinary =
              format.getType() == IsoType.BINARY || format.getType() == IsoType.LLLBIN;
          message.setValue(
              number,
              isBinary ? HexFormat.of().parseHex(text) : text,
              format.getType(),
              format.getLength());
        });
    return message.writeToBuffer(2).array();
  }

  public void write(byte[] bytes) throws IOException {
    socket.getOutputStream().write(bytes);
  }

  String readText() throws IOException {
    return new String(in.readNBytes(in.readUnsignedShort()), StandardCharsets.ISO_8859_1);
  }

  /** The next message, with its type as element 0. */
  public Map<Integer, String> read() throws IOException {
    try {
      IsoMessage message = factory.parseMessage(in.readNBytes(in.readUnsignedShort()), 0);
      Map<Integer, String> elements = new TreeMap<>(Map.of(0, "%04x".formatted(message.getType())));
      formats.keySet().stream()
          .filter(message::hasField)
          .forEach(number -> elements.put(number, message.getField(number).toString()));
      return elements;
    } catch (ParseException e) {
      throw new IOException(e);
    }
  }

  public Map<Integer, String> send(String type, Map<Integer, String> elements) throws IOException {
    write(frame(type, elements));
    return read();
  }

  /** Returns the response code. */
  public String manage(String code) throws IOException {
    return send("0800", Map.of(7, "1221180000", 11, "1", 70, code)).get(39);
  }

  /** Whether the acceptor closes the link before it sends anything else. */
  public boolean isClosedNext() throws IOException {
    try {
      return in.read() < 0;
    } catch (SocketException | SSLException reset) {
      return true;
    }
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}

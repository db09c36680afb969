package io.tallystick.cards.simulation;

import com.solab.iso8583.IsoMessage;
import com.solab.iso8583.IsoType;
import com.solab.iso8583.MessageFactory;
import com.solab.iso8583.parse.FieldParseInfo;
import java.io.IOException;
import java.text.ParseException;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Frames messages with j8583, which shares no code with the acceptor. */
final class Codec {
  private static final String FORMATS =
      "2 LLVAR 0;3 NUMERIC 6;4 NUMERIC 12;7 NUMERIC 10;11 NUMERIC 6;12 NUMERIC 6;13 NUMERIC 4;"
          + "14 NUMERIC 4;18 NUMERIC 4;22 NUMERIC 3;32 LLVAR 0;37 ALPHA 12;38 ALPHA 6;39 ALPHA 2;"
          + "41 ALPHA 8;42 ALPHA 15;43 ALPHA 40;44 LLVAR 0;48 LLLVAR 0;49 NUMERIC 3;54 LLLVAR 0;"
          + "55 LLLVAR 0;63 LLLVAR 0;70 NUMERIC 3;90 ALPHA 42;95 ALPHA 42;119 LLLVAR 0";

  private final MessageFactory<IsoMessage> factory = new MessageFactory<>();
  private final Map<Integer, FieldParseInfo> formats = new HashMap<>();

  Codec() {
    for (String format : FORMATS.split(";", -1)) {
      String[] words = format.split(" ", -1);
      formats.put(
          Integer.parseInt(words[0]),
          FieldParseInfo.getInstance(
              IsoType.valueOf(words[1]), Integer.parseInt(words[2]), "ISO-8859-1", false));
    }
    Stream.of(0x100, 0x101, 0x110, 0x120, 0x121, 0x130, 0x410, 0x420, 0x421, 0x430, 0x810)
        .forEach(type -> factory.setParseMap(type, formats));
  }

  byte[] frame(Message message) {
    IsoMessage iso = factory.newMessage(message.type());
    message
        .elements()
        .forEach(
            (number, text) ->
                iso.setValue(
                    number, text, formats.get(number).getType(), formats.get(number).getLength()));
    return iso.writeToBuffer(2).array();
  }

  Message parse(byte[] frame) {
    try {
      IsoMessage iso = factory.parseMessage(Arrays.copyOfRange(frame, 2, frame.length), 0);
      Map<Integer, String> elements = new TreeMap<>();
      formats.keySet().stream()
          .filter(iso::hasField)
          .forEach(number -> elements.put(number, iso.getField(number).toString()));
      return new Message(iso.getType(), elements);
    } catch (ParseException | IOException e) {
      throw new IllegalStateException("the acceptor's message is malformed", e);
    }
  }
}

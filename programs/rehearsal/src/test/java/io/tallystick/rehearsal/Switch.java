package io.tallystick.rehearsal;

import com.solab.iso8583.IsoMessage;
import com.solab.iso8583.IsoType;
import com.solab.iso8583.MessageFactory;
import com.solab.iso8583.parse.FieldParseInfo;
import io.tallystick.cards.authorisation.AcceptorEvents;
import io.tallystick.cards.authorisation.link.EmbeddedAcceptor;
import io.tallystick.cards.scheme.token.CardKeys;
import java.io.IOException;
import java.text.ParseException;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Currency;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The acquirers' ISO 8583 link to the acceptor. */
final class Switch implements AcceptorEvents {
  private static final String FORMATS =
      "2 LLVAR 0;3 NUMERIC 6;4 NUMERIC 12;7 NUMERIC 10;11 NUMERIC 6;12 NUMERIC 6;13 NUMERIC 4;"
          + "14 NUMERIC 4;18 NUMERIC 4;22 NUMERIC 3;32 LLVAR 0;37 ALPHA 12;38 ALPHA 6;39 ALPHA 2;"
          + "41 ALPHA 8;42 ALPHA 15;43 ALPHA 40;44 LLVAR 0;49 NUMERIC 3;63 LLLVAR 0;70 NUMERIC 3;"
          + "90 ALPHA 42";
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("MMddHHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final MessageFactory<IsoMessage> factory = new MessageFactory<>();
  private final Map<Integer, FieldParseInfo> formats = new HashMap<>();
  private final World world;
  private final EmbeddedAcceptor acceptor;

  Switch(World world, CardKeys keys) {
    this.world = world;
    for (String format : FORMATS.split(";", -1)) {
      String[] words = format.split(" ", -1);
      formats.put(
          Integer.parseInt(words[0]),
          FieldParseInfo.getInstance(
              IsoType.valueOf(words[1]), Integer.parseInt(words[2]), "ISO-8859-1", false));
    }
    Stream.of(0x110, 0x430, 0x810).forEach(type -> factory.setParseMap(type, formats));
    acceptor =
        world.as(Program.CARDS, () -> new EmbeddedAcceptor(world.ledger, keys, world.clock, this));
    send(0x800, Map.of(7, TIME.format(world.now()), 11, "1", 70, "001"));
  }

  /** Requests a sale's amount. Returns the network id; empty if it is declined. */
  String authorise(Sale sale) {
    IsoMessage response = send(0x100, elements(sale));
    world.log("%s asks for %s: %s", sale.acquirer, sale, response.getField(39));
    return response.hasField(63) ? response.getField(63).toString() : "";
  }

  void reverse(Sale sale) {
    Map<Integer, String> elements = elements(sale);
    elements.put(90, "0100%06d%s%022d".formatted(sale.number, elements.get(7), 0));
    world.log("%s reverses %s: %s", sale.acquirer, sale, send(0x420, elements).getField(39));
  }

  private static Map<Integer, String> elements(Sale sale) {
    String time = TIME.format(sale.made);
    Map<Integer, String> elements = new TreeMap<>();
    elements.putAll(Map.of(2, sale.card, 3, "000000", 4, Long.toString(sale.amount), 7, time));
    elements.putAll(Map.of(11, Integer.toString(sale.number), 12, time.substring(4)));
    elements.putAll(Map.of(13, time.substring(0, 4), 14, "3912", 18, "5812", 22, "051"));
    elements.putAll(Map.of(32, Scheme.bin(sale.acquirer), 37, "R" + sale.number, 41, "T-1"));
    elements.putAll(Map.of(42, "M-1", 43, "A shop"));
    elements.put(49, Currency.getInstance(sale.currency).getNumericCodeAsString());
    return elements;
  }

  private IsoMessage send(int type, Map<Integer, String> elements) {
    IsoMessage message = factory.newMessage(type);
    elements.forEach(
        (number, text) ->
            message.setValue(
                number, text, formats.get(number).getType(), formats.get(number).getLength()));
    byte[] frame =
        world.as(Program.CARDS, () -> acceptor.respond(message.writeToBuffer(2).array()));
    try {
      return factory.parseMessage(Arrays.copyOfRange(frame, 2, frame.length), 0);
    } catch (ParseException | IOException e) {
      throw new IllegalStateException("the acceptor's response is malformed", e);
    }
  }

  @Override
  public void link(String peer, String what) {}

  @Override
  public void alarm(String code, String text) {
    world.quote("acceptor: " + text);
  }

  @Override
  public void failure(String text) {
    world.quote("acceptor: " + text);
  }
}

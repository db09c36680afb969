package io.tallystick.nostro.message;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.util.ArrayDeque;
import java.util.Deque;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Streams an XML document as paths and texts. Ignores namespaces and prefixes, which differ between
 * banks.
 */
final class XmlEvents {
  /** Messages are about 15 levels deep. */
  private static final int DEPTH_MAX = 100;

  /** ISO 20022 has no text longer than 9,000 characters. */
  private static final int TEXT_MAX = 10_000;

  private final XMLStreamReader reader;
  private final Deque<Integer> lengths = new ArrayDeque<>();
  private final StringBuilder path = new StringBuilder();
  private final StringBuilder text = new StringBuilder();
  private String currency = "";

  /** Receives the content of a document. */
  interface Handler {
    /** An element begins; the path ends with its name, such as {@code /Document/…/Ntry}. */
    void open(String path);

    /**
     * An element without children.
     *
     * @param currency its attribute {@code Ccy}, or empty
     */
    void value(String path, String text, String currency);

    /** An element with children ends. */
    void close(String path);
  }

  private XmlEvents(XMLStreamReader reader) {
    this.reader = reader;
  }

  /** Reads a whole document. */
  static void read(XmlText in, String name, Handler handler) {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    try {
      new XmlEvents(factory.createXMLStreamReader(in)).run(in, name, handler);
    } catch (XMLStreamException e) {
      String line = e.getLocation() == null ? "" : " line " + e.getLocation().getLineNumber();
      throw TallystickException.of(
          ErrorKind.INVALID,
          "message_malformed",
          name + line + ": this is not well-formed XML; ask the bank to send the file again",
          e);
    }
  }

  private void run(XmlText in, String name, Handler handler) throws XMLStreamException {
    boolean isLeaf = false;
    while (reader.hasNext()) {
      in.eventEnded();
      switch (reader.next()) {
        case XMLStreamConstants.START_ELEMENT -> {
          begin(name, handler);
          isLeaf = true;
        }
        case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA -> append();
        case XMLStreamConstants.END_ELEMENT -> {
          if (isLeaf) {
            handler.value(path.toString(), text.toString().strip(), currency);
          } else {
            handler.close(path.toString());
          }
          isLeaf = false;
          text.setLength(0);
          path.setLength(lengths.pop());
        }
        default -> {
          // Comments and processing instructions contain no data.
        }
      }
    }
  }

  private void begin(String name, Handler handler) {
    if (lengths.size() == DEPTH_MAX) {
      throw TallystickException.of(
          ErrorKind.INVALID,
          "message_malformed",
          name + " nests more than " + DEPTH_MAX + " elements: this is not a bank message");
    }
    lengths.push(path.length());
    path.append('/').append(reader.getLocalName());
    String stated = reader.getAttributeValue(null, "Ccy");
    currency = stated == null ? "" : stated;
    text.setLength(0);
    handler.open(path.toString());
  }

  private void append() {
    int room = Math.min(TEXT_MAX - text.length(), reader.getTextLength());
    if (room > 0) {
      text.append(reader.getTextCharacters(), reader.getTextStart(), room);
    }
  }
}

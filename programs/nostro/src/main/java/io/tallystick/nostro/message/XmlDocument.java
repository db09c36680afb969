package io.tallystick.nostro.message;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.error.BankError;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.function.Consumer;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Streams the elements of an XML document. Ignores namespaces and prefixes, which differ between
 * banks.
 */
public final class XmlDocument {
  /** Messages are about 15 levels deep. */
  private static final int DEPTH_MAX = 100;

  /** ISO 20022 has no text longer than 9,000 characters. */
  private static final int TEXT_MAX = 10_000;

  private final XmlText in;
  private final MessageSource source;
  private final XMLStreamReader reader;

  /** For each open element, the length of its parent's path. */
  private final Deque<Integer> lengths = new ArrayDeque<>();

  private final StringBuilder path = new StringBuilder();
  private final StringBuilder text = new StringBuilder();

  /** Whether the reader stands on the start tag of an element that is not passed on yet. */
  private boolean isAtStart;

  /**
   * @param path ends with its name, such as {@code /Document/…/Ntry}
   * @param text empty unless it is a leaf
   * @param currency its attribute {@code Ccy}, or empty
   */
  record Element(
      XmlDocument document, String path, int depth, boolean isLeaf, String text, String currency) {
    String name() {
      return path.substring(path.lastIndexOf('/') + 1);
    }

    /** Its path below an outer element, such as {@code Acct/Id/IBAN}. */
    String placeIn(Element outer) {
      return path.substring(outer.path.length() + 1);
    }

    /**
     * Reads to its end, and passes on the elements within it, at any depth. If {@code each} calls
     * this for one of them, that one's content is not passed on again.
     */
    void read(Consumer<Element> each) {
      document.read(depth, each);
    }
  }

  private XmlDocument(XmlText in, MessageSource source) throws XMLStreamException {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    this.in = in;
    this.source = source;
    this.reader = factory.createXMLStreamReader(in);
  }

  /** Reads a whole document, as {@link Element#read} does. */
  static void read(XmlText in, MessageSource source, Consumer<Element> each) {
    try {
      new XmlDocument(in, source).read(0, each);
    } catch (XMLStreamException e) {
      throw notWellFormed(source, e);
    }
  }

  private void read(int depth, Consumer<Element> each) {
    try {
      while (lengths.size() >= depth && reader.hasNext()) {
        if (isAtStart) {
          each.accept(begin());
        } else {
          advance();
        }
      }
    } catch (XMLStreamException e) {
      throw notWellFormed(source, e);
    }
  }

  /** Reads on to the element's first child, or to its end. */
  private Element begin() throws XMLStreamException {
    if (lengths.size() == DEPTH_MAX) {
      throw BankError.MESSAGE_MALFORMED.error(
          source.name()
              + " nests more than "
              + DEPTH_MAX
              + " elements: this is not a bank message");
    }
    lengths.push(path.length());
    int depth = lengths.size();
    String own = path.append('/').append(reader.getLocalName()).toString();
    String currency =
        source.currency(Objects.requireNonNullElse(reader.getAttributeValue(null, "Ccy"), ""));
    text.setLength(0);
    isAtStart = false;
    while (!isAtStart && lengths.size() == depth) {
      advance();
    }
    return new Element(
        this, own, depth, !isAtStart, isAtStart ? "" : text.toString().strip(), currency);
  }

  private void advance() throws XMLStreamException {
    in.eventEnded();
    switch (reader.next()) {
      case XMLStreamConstants.START_ELEMENT -> isAtStart = true;
      case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA -> append();
      case XMLStreamConstants.END_ELEMENT -> path.setLength(lengths.pop());
      default -> {
        // Comments and processing instructions contain no data.
      }
    }
  }

  private void append() {
    int room = Math.min(TEXT_MAX - text.length(), reader.getTextLength());
    if (room > 0) {
      text.append(reader.getTextCharacters(), reader.getTextStart(), room);
    }
  }

  private static TallystickException notWellFormed(MessageSource source, XMLStreamException e) {
    MessageSource place =
        e.getLocation() == null ? source : source.line(e.getLocation().getLineNumber());
    return BankError.MESSAGE_MALFORMED.error(
        place.name() + ": this is not well-formed XML; ask the bank to send the file again", e);
  }
}

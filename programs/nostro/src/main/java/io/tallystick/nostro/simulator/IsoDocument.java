package io.tallystick.nostro.simulator;

import io.tallystick.program.file.XmlTree;
import java.io.ByteArrayOutputStream;
import javax.xml.stream.XMLStreamException;

/** Writes ISO 20022 messages by paths such as {@code Acct/Id/IBAN}. */
final class IsoDocument {
  private static final String SPACE = "urn:iso:std:iso:20022:tech:xsd:";

  private final XmlTree xml;

  interface Content {
    void write(IsoDocument document) throws XMLStreamException;
  }

  private IsoDocument(XmlTree xml) {
    this.xml = xml;
  }

  static byte[] bytes(Content content) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try {
      XmlTree.write(out, xml -> content.write(new IsoDocument(xml)));
    } catch (XMLStreamException e) {
      throw new IllegalStateException("elements are opened and closed in pairs", e);
    }
    return out.toByteArray();
  }

  /** Opens a message of a version such as {@code camt.053.001.08}: two elements to close. */
  void message(String version, String element) throws XMLStreamException {
    xml.root("Document", SPACE + version);
    xml.open(element);
  }

  /** Opens the elements of a path, and returns their number. */
  int open(String path) throws XMLStreamException {
    String[] names = path.split("/", -1);
    for (String name : names) {
      xml.open(name);
    }
    return names.length;
  }

  void close(int elements) throws XMLStreamException {
    for (int closed = 0; closed < elements; closed++) {
      xml.close();
    }
  }

  /** Writes nothing for an empty text. */
  void text(String path, String text) throws XMLStreamException {
    if (!text.isEmpty()) {
      int last = path.lastIndexOf('/');
      int opened = last < 0 ? 0 : open(path.substring(0, last));
      xml.text(path.substring(last + 1), text);
      close(opened);
    }
  }

  void amount(String element, String currency, String amount) throws XMLStreamException {
    xml.text(element, "Ccy", currency, amount);
  }
}

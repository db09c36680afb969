package io.tallystick.program.file;

import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import javax.xml.stream.XMLOutputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/** Writes indented XML. */
public final class XmlTree {
  private static final String INDENT = "  ";

  private final XMLStreamWriter writer;
  private int depth;

  private XmlTree(XMLStreamWriter writer) {
    this.writer = writer;
  }

  /** Writes the elements of a document. */
  public interface Content {
    void write(XmlTree xml) throws XMLStreamException;
  }

  /** Writes a whole document in UTF-8. The stream stays open. */
  public static void write(OutputStream out, Content content) throws XMLStreamException {
    String encoding = StandardCharsets.UTF_8.name();
    XMLStreamWriter writer = XMLOutputFactory.newFactory().createXMLStreamWriter(out, encoding);
    writer.writeStartDocument(encoding, "1.0");
    content.write(new XmlTree(writer));
    writer.writeEndDocument();
    writer.flush();
  }

  /** Opens the outermost element. */
  public void root(String name, String namespace) throws XMLStreamException {
    open(name);
    writer.writeDefaultNamespace(namespace);
  }

  /** Opens an element with child elements. */
  public void open(String name) throws XMLStreamException {
    line();
    writer.writeStartElement(name);
    depth++;
  }

  /** Closes the innermost open element. */
  public void close() throws XMLStreamException {
    depth--;
    line();
    writer.writeEndElement();
  }

  /** Writes an element with text. */
  public void text(String name, String text) throws XMLStreamException {
    line();
    writer.writeStartElement(name);
    writer.writeCharacters(text);
    writer.writeEndElement();
  }

  /** The same with an attribute. */
  public void text(String name, String attribute, String value, String text)
      throws XMLStreamException {
    line();
    writer.writeStartElement(name);
    writer.writeAttribute(attribute, value);
    writer.writeCharacters(text);
    writer.writeEndElement();
  }

  private void line() throws XMLStreamException {
    writer.writeCharacters("\n" + INDENT.repeat(depth));
  }
}

package io.tallystick.tables;

import java.io.InputStream;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.poi.util.XMLHelper;

/** Reads the XML parts of a spreadsheet, without document types or external references. */
final class XmlParts {
  private XmlParts() {}

  static XMLStreamReader open(InputStream in) throws XMLStreamException {
    XMLInputFactory factory = XMLHelper.newXMLInputFactory();
    factory.setProperty(XMLInputFactory.IS_COALESCING, false);
    return factory.createXMLStreamReader(in);
  }

  /** Advances to the next start element with this name; false at the end. */
  static boolean nextStart(XMLStreamReader xml) throws XMLStreamException {
    while (xml.hasNext()) {
      if (xml.next() == XMLStreamConstants.START_ELEMENT) {
        return true;
      }
    }
    return false;
  }

  /** An attribute by its local name, since the two formats use different namespaces. */
  static String attribute(XMLStreamReader xml, String name) {
    for (int i = 0; i < xml.getAttributeCount(); i++) {
      if (xml.getAttributeLocalName(i).equals(name)) {
        return xml.getAttributeValue(i);
      }
    }
    return null;
  }

  /** The text of the current element, without phonetic guides above East Asian characters. */
  static String text(XMLStreamReader xml) throws XMLStreamException {
    StringBuilder text = new StringBuilder();
    int depth = 1;
    int readingDepth = 0;
    while (depth > 0) {
      int event = xml.next();
      if (event == XMLStreamConstants.START_ELEMENT) {
        depth++;
        if (readingDepth == 0 && xml.getLocalName().equals("rPh")) {
          readingDepth = depth;
        }
      } else if (event == XMLStreamConstants.END_ELEMENT) {
        readingDepth = depth == readingDepth ? 0 : readingDepth;
        depth--;
      } else if (isText(event) && readingDepth == 0) {
        text.append(xml.getTextCharacters(), xml.getTextStart(), xml.getTextLength());
        if (text.length() > TableLimits.ROW_CHARS_MAX) {
          throw new XMLStreamException("a cell has more characters than spreadsheets allow");
        }
      }
    }
    return CellEscapes.decoded(text.toString());
  }

  private static boolean isText(int event) {
    return event == XMLStreamConstants.CHARACTERS
        || event == XMLStreamConstants.CDATA
        || event == XMLStreamConstants.SPACE;
  }
}

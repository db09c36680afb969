package io.tallystick.tables;

import java.io.InputStream;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.poi.ss.usermodel.DateUtil;

/** Finds the styles that display a number as a date, since nothing else in a cell shows this. */
final class CellStyles {
  private final BitSet dates = new BitSet();

  /** Reads the styles; none if the spreadsheet has no such part. */
  static CellStyles read(InputStream in) throws XMLStreamException {
    CellStyles styles = new CellStyles();
    if (in == null) {
      return styles;
    }
    Map<Integer, String> formats = new HashMap<>();
    XMLStreamReader xml = XmlParts.open(in);
    boolean ofCells = false;
    int style = 0;
    while (xml.hasNext()) {
      int event = xml.next();
      if (event == XMLStreamConstants.END_ELEMENT && xml.getLocalName().equals("cellXfs")) {
        return styles;
      }
      if (event != XMLStreamConstants.START_ELEMENT) {
        continue;
      }
      String element = xml.getLocalName();
      if (element.equals("numFmt")) {
        formats.put(number(xml, "numFmtId"), XmlParts.attribute(xml, "formatCode"));
      } else if (element.equals("cellXfs")) {
        ofCells = true;
      } else if (ofCells && element.equals("xf")) {
        int format = number(xml, "numFmtId");
        styles.dates.set(style++, DateUtil.isADateFormat(format, formats.get(format)));
      }
    }
    return styles;
  }

  boolean isDate(int style) {
    return style >= 0 && dates.get(style);
  }

  private static int number(XMLStreamReader xml, String attribute) {
    String text = XmlParts.attribute(xml, attribute);
    return text == null ? 0 : Integer.parseInt(text);
  }
}

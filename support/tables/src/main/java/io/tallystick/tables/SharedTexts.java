package io.tallystick.tables;

import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/**
 * Texts shared by the cells of a spreadsheet. Cells use them in any order, so they stay in memory,
 * as large blocks of UTF-8 that take a third of the space of strings.
 */
final class SharedTexts {
  static final int BYTES_MAX = 128 << 20;

  private static final int PIECE_BYTES = 1 << 20;
  private static final int FIRST_PLACES = 1_024;

  private final List<byte[]> pieces = new ArrayList<>();
  private int used = PIECE_BYTES;
  private int[] ends = new int[FIRST_PLACES];
  private int count;

  /** Reads the texts; none if the spreadsheet has no such part. */
  static SharedTexts read(InputStream in) throws XMLStreamException {
    SharedTexts texts = new SharedTexts();
    if (in != null) {
      XMLStreamReader xml = XmlParts.open(in);
      while (XmlParts.nextStart(xml)) {
        if (xml.getLocalName().equals("si")) {
          texts.add(XmlParts.text(xml));
        }
      }
    }
    return texts;
  }

  /**
   * @throws XMLStreamException if the text does not exist
   */
  String get(int number) throws XMLStreamException {
    if (number < 0 || number >= count) {
      throw new XMLStreamException("a cell refers to shared text " + number + " of " + count);
    }
    int from = number == 0 ? 0 : ends[number - 1];
    int to = ends[number];
    byte[] bytes = new byte[to - from];
    for (int copied = 0; copied < bytes.length; ) {
      int at = from + copied;
      int length = Math.min(bytes.length - copied, PIECE_BYTES - at % PIECE_BYTES);
      System.arraycopy(pieces.get(at / PIECE_BYTES), at % PIECE_BYTES, bytes, copied, length);
      copied += length;
    }
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private void add(String text) throws XMLStreamException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    int end = (count == 0 ? 0 : ends[count - 1]) + bytes.length;
    if (end > BYTES_MAX) {
      throw new XMLStreamException(
          "more than " + BYTES_MAX + " bytes of text; save the file as CSV");
    }
    for (int copied = 0; copied < bytes.length; ) {
      if (used == PIECE_BYTES) {
        pieces.add(new byte[PIECE_BYTES]);
        used = 0;
      }
      int length = Math.min(bytes.length - copied, PIECE_BYTES - used);
      System.arraycopy(bytes, copied, pieces.get(pieces.size() - 1), used, length);
      copied += length;
      used += length;
    }
    if (count == ends.length) {
      ends = Arrays.copyOf(ends, 2 * count);
    }
    ends[count++] = end;
  }
}

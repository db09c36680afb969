package io.tallystick.tables;

import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipFile;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.apache.poi.openxml4j.exceptions.OpenXML4JException;
import org.apache.poi.openxml4j.opc.OPCPackage;
import org.apache.poi.openxml4j.opc.PackageAccess;

/**
 * A table in a spreadsheet (.xlsx). Apache POI opens it part by part, and refuses parts that expand
 * to more than 4 GiB or a hundred times their size.
 */
final class Spreadsheet implements TableFile {
  private final OPCPackage file;
  private final WorkbookParts parts;
  private final SharedTexts texts;
  private final CellStyles styles;
  private final List<Sheet> sheets = new ArrayList<>();
  private boolean from1904;
  private Sheet sheet;
  private FoundHeader header;

  /**
   * A sheet of the workbook.
   *
   * @param part id of the part with its rows
   */
  private record Sheet(String name, String part, boolean hidden) {}

  private Spreadsheet(OPCPackage file) throws IOException, OpenXML4JException, XMLStreamException {
    this.file = file;
    this.parts = WorkbookParts.of(file);
    try (InputStream in = parts.workbook()) {
      readWorkbook(XmlParts.open(in));
    }
    try (InputStream in = parts.styles()) {
      this.styles = CellStyles.read(in);
    }
    try (InputStream in = parts.sharedTexts()) {
      this.texts = SharedTexts.read(in);
    }
  }

  /**
   * Opens a file and finds the sheet with the columns.
   *
   * @param wanted name of the sheet, or null
   */
  static Spreadsheet of(Path path, List<Column> columns, String wanted) throws IOException {
    // POI reads a damaged archive into memory completely, so refuse it first.
    try (ZipFile whole = new ZipFile(path.toFile())) {
      if (whole.size() == 0) {
        throw new IOException("an empty archive");
      }
    } catch (IOException e) {
      throw damaged("as an archive", e);
    }
    OPCPackage file = null;
    try {
      file = OPCPackage.open(path.toFile(), PackageAccess.READ);
      Spreadsheet spreadsheet = new Spreadsheet(file);
      spreadsheet.choose(columns, wanted);
      return spreadsheet;
    } catch (TallystickException e) {
      closeQuietly(file);
      throw e;
    } catch (IOException | OpenXML4JException | XMLStreamException | RuntimeException e) {
      closeQuietly(file);
      throw damaged("as a spreadsheet", e);
    }
  }

  static TallystickException damaged(String where, Exception cause) {
    if (cause instanceof TallystickException known) {
      return known;
    }
    return TableError.SPREADSHEET_UNREADABLE.error(
        "the file cannot be read "
            + where
            + "; open it in a spreadsheet and save it as .xlsx or CSV ("
            + Refusal.shortened(String.valueOf(cause.getMessage())).lines().findFirst().orElse("")
            + ")",
        cause);
  }

  private static void closeQuietly(OPCPackage file) {
    if (file != null) {
      file.revert();
    }
  }

  private void readWorkbook(XMLStreamReader xml) throws XMLStreamException {
    while (XmlParts.nextStart(xml)) {
      String element = xml.getLocalName();
      if (element.equals("workbookPr")) {
        String value = XmlParts.attribute(xml, "date1904");
        from1904 = value != null && (value.equals("1") || value.equals("true"));
      } else if (element.equals("sheet")) {
        String state = XmlParts.attribute(xml, "state");
        sheets.add(
            new Sheet(
                XmlParts.attribute(xml, "name"),
                XmlParts.attribute(xml, "id"),
                state != null && !state.equals("visible")));
      }
    }
  }

  private void choose(List<Column> columns, String wanted) throws IOException {
    for (Sheet candidate : sheets) {
      if (wanted == null ? candidate.hidden : !candidate.name.equals(wanted)) {
        continue;
      }
      FoundHeader found;
      try (RowSource rows = open(candidate)) {
        found = FoundHeader.in(rows, columns);
      }
      if (header != null && header.isWhole() && found.isWhole()) {
        throw TableError.SHEET_AMBIGUOUS.error(
            "the sheets '"
                + sheet.name
                + "' and '"
                + candidate.name
                + "' both contain the columns; choose one with --sheet");
      }
      if (header == null || found.isBetterThan(header)) {
        sheet = candidate;
        header = found;
      }
    }
    if (header == null) {
      throw TableError.SHEET_NOT_FOUND.error(
          wanted == null ? "the spreadsheet has no sheets" : "there is no sheet '" + wanted + "'");
    }
  }

  private RowSource open(Sheet wanted) throws IOException {
    try {
      return new SheetRows(parts.sheet(wanted.part), texts, styles, from1904);
    } catch (OpenXML4JException | XMLStreamException | RuntimeException e) {
      throw damaged("as a spreadsheet", e);
    }
  }

  @Override
  public RowSource open() throws IOException {
    return open(sheet);
  }

  @Override
  public FoundHeader header() {
    return header;
  }

  @Override
  public Form form() {
    List<String> others =
        sheets.stream().filter(other -> !other.equals(sheet)).map(Sheet::name).toList();
    return new Form("", "", sheet.name, others);
  }

  @Override
  public void close() {
    file.revert();
  }
}

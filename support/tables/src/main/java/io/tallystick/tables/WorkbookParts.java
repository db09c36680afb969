package io.tallystick.tables;

import java.io.IOException;
import java.io.InputStream;
import org.apache.poi.openxml4j.exceptions.InvalidFormatException;
import org.apache.poi.openxml4j.opc.OPCPackage;
import org.apache.poi.openxml4j.opc.PackagePart;
import org.apache.poi.openxml4j.opc.PackageRelationship;

/**
 * Finds the parts of a workbook. Excel saves .xlsx in two formats, "Excel Workbook" and "Strict
 * Open XML Spreadsheet" (ISO/IEC 29500 transitional and strict). Their parts are similar, but are
 * referenced by URIs that only share their endings, and Apache POI's own reader supports only the
 * first format.
 */
final class WorkbookParts {
  private static final String WORKBOOK = "/officeDocument";

  private final PackagePart workbook;

  private WorkbookParts(PackagePart workbook) {
    this.workbook = workbook;
  }

  static WorkbookParts of(OPCPackage file) throws IOException, InvalidFormatException {
    for (PackageRelationship relationship : file.getRelationships()) {
      if (relationship.getRelationshipType().endsWith(WORKBOOK)) {
        PackagePart workbook = file.getPart(relationship);
        if (workbook != null) {
          return new WorkbookParts(workbook);
        }
      }
    }
    throw new IOException("it has no workbook");
  }

  /** Names of the sheets, and the start of day numbers. */
  InputStream workbook() throws IOException {
    return workbook.getInputStream();
  }

  /** Cell styles; null if there are none. */
  InputStream styles() throws IOException, InvalidFormatException {
    return first("/styles");
  }

  /** Texts shared by cells; null if there are none. */
  InputStream sharedTexts() throws IOException, InvalidFormatException {
    return first("/sharedStrings");
  }

  private InputStream first(String ending) throws IOException, InvalidFormatException {
    for (PackageRelationship relationship : workbook.getRelationships()) {
      if (relationship.getRelationshipType().endsWith(ending)) {
        return open(relationship);
      }
    }
    return null;
  }

  /**
   * The rows of a sheet.
   *
   * @param id the workbook's reference to the sheet
   */
  InputStream sheet(String id) throws IOException, InvalidFormatException {
    PackageRelationship relationship = workbook.getRelationship(id);
    if (relationship == null) {
      throw new IOException("a sheet is missing");
    }
    return open(relationship);
  }

  private InputStream open(PackageRelationship relationship)
      throws IOException, InvalidFormatException {
    PackagePart part = workbook.getRelatedPart(relationship);
    if (part == null) {
      throw new IOException("a part is missing: " + relationship.getTargetURI());
    }
    return part.getInputStream();
  }
}

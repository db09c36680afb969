package io.tallystick.fx.formats.fix;

import io.tallystick.base.Checks;
import io.tallystick.base.WholeFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import quickfix.DataDictionary;

/** QuickFIX/J's dictionary of FIX 4.4, with the UTI added to the trade capture report. */
public final class FixDictionary {
  /** RegulatoryTradeID, of FIX 5.0 SP2. */
  static final int UTI = 1903;

  /** Also that of the standard dictionary, which QuickFIX/J finds among its resources. */
  static final String NAME = "FIX44.xml";

  private static final String FIELDS = "<fields>";
  private static final String REPORT =
      "<message name=\"TradeCaptureReport\" msgtype=\"AE\" msgcat=\"app\">";

  private FixDictionary() {}

  /** The build writes the package's copy, for banks' engines, to the folder that it names. */
  public static void main(String[] arguments) throws IOException {
    write(Files.createDirectories(Path.of(arguments[0])));
  }

  static Path write(Path folder) throws IOException {
    String standard;
    try (InputStream in = DataDictionary.class.getResourceAsStream('/' + NAME)) {
      standard = new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
    Checks.that(
        standard.contains(FIELDS) && standard.contains(REPORT),
        "the dictionary has the known form");
    String extended =
        standard
            .replace(
                FIELDS,
                FIELDS
                    + "\n    <field number=\""
                    + UTI
                    + "\" name=\"RegulatoryTradeID\" type=\"STRING\"/>")
            .replace(REPORT, REPORT + "\n    <field name=\"RegulatoryTradeID\" required=\"N\"/>");
    Path file = folder.resolve(NAME);
    WholeFile.write(file, out -> out.write(extended.getBytes(StandardCharsets.UTF_8)));
    return file;
  }
}

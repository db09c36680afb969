package io.tallystick.transparency.receipt;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** The page that checks receipts in a browser: one file, with its script inside. */
public final class ReceiptPage {
  private static final String FOLDER = "/io/tallystick/transparency/";
  private static final String MODULE = "receipt-check.js";
  private static final String IMPORTED = "receipt-trust.js";
  private static final Pattern IMPORT = Pattern.compile("import \\{[^}]*} from '[^']*';");

  private ReceiptPage() {}

  /** The whole page. */
  public static String html() {
    String script = resource(IMPORTED) + IMPORT.matcher(resource(MODULE)).replaceFirst("");
    return resource("receipt-page.html").replace("/* " + MODULE + " */", script);
  }

  private static String resource(String name) {
    try (InputStream in = ReceiptPage.class.getResourceAsStream(FOLDER + name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}

package io.tallystick.nostro.message;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.error.BankError;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Year;
import java.util.HashSet;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file as a settlement bank delivers it. Its first bytes decide how it is read.
 *
 * @param scales decimal places of a currency
 * @param currencies those of the nostro accounts, which decide the meaning of CNY
 * @param now decides the century of two-digit years
 */
public record BankFile(Path file, ToIntFunction<String> scales, Set<String> currencies, Year now) {

  private static final int FIRST_BYTES = 4_096;

  /** A byte order mark, or two characters that each have a zero byte. */
  private static final Pattern UTF_16 =
      Pattern.compile("\\xFE\\xFF|\\xFF\\xFE|(\\x00[ -~\\s]){2}|([ -~\\s]\\x00){2}");

  /** Where XML or an MT message begins, after byte order marks, control bytes and header lines. */
  private static final Pattern FIRST =
      Pattern.compile("^[^!-~]*<(?=[?!A-Za-z])|<(?=\\?xml|(\\w{1,20}:)?Document[\\s>])|:20:");

  private static final Set<String> CAMT =
      Set.of("BkToCstmrAcctRpt", "BkToCstmrStmt", "BkToCstmrDbtCdtNtfctn");
  private static final Set<String> PACS = Set.of("FIToFIPmtStsRpt", "PmtRtr");

  /** A file whose currency codes are taken as they are. */
  public BankFile(Path file, ToIntFunction<String> scales, Year now) {
    this(file, scales, Set.of(), now);
  }

  /**
   * Reads all messages; those of a ZIP archive in the order of its files' names. Can be called
   * repeatedly.
   *
   * @throws TallystickException {@code message_malformed}, {@code message_unsupported}, {@code
   *     message_type_missing} or {@code amount_malformed} (INVALID); {@code archive_too_large}
   *     (TOO_LARGE)
   */
  public void read(BankMessages messages) throws IOException {
    MessageSource source =
        new MessageSource(file.getFileName().toString(), scales, currencies, now, messages);
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      if (isArchive(start(in))) {
        BankArchive.read(file, source);
      } else {
        read(in, source);
      }
    }
  }

  /** Reads a file that is no archive, from a stream that supports marks. */
  static void read(InputStream in, MessageSource source) throws IOException {
    String start = start(in);
    boolean isUtf16 = UTF_16.matcher(start).lookingAt();
    Matcher first = FIRST.matcher(isUtf16 ? start.replace("\0", "") : start);
    if (start.isEmpty()) {
      throw unsupported(source, "the file is empty");
    } else if (isArchive(start)) {
      throw unsupported(source, "this is an archive in an archive: unpack it");
    } else if (first.find() && first.group().endsWith("<")) {
      in.skipNBytes(isUtf16 ? 0 : first.end() - 1);
      readXml(new XmlText(in, isUtf16 ? utf16(start) : XmlText.declared(start)), source);
    } else if (isUtf16) {
      throw unsupported(source, "this text is saved as UTF-16 (Unicode): save it as UTF-8");
    } else if (!MtFields.read(in, source)) {
      throw unsupported(
          source, "this is not a message from a bank: it holds no fields such as :20:");
    }
  }

  /**
   * Finds ISO 20022 messages by their first known element, since banks add their own envelopes and
   * business headers.
   */
  private static void readXml(XmlText in, MessageSource source) {
    Set<String> found = new HashSet<>();
    XmlDocument.read(
        in,
        source,
        element -> {
          if (!element.isLeaf() && CAMT.contains(element.name())) {
            found.add(element.name());
            CamtReader.readMessage(element, source);
          } else if (!element.isLeaf() && PACS.contains(element.name())) {
            found.add(element.name());
            new PacsReader(source).read(element);
          } else if (!element.isLeaf() && element.name().equals(ResolutionReader.MESSAGE)) {
            found.add(element.name());
            new ResolutionReader(source).read(element);
          }
        });
    if (found.isEmpty()) {
      throw unsupported(
          source, "this XML is not a camt.029, camt.052, camt.053, camt.054, pacs.002 or pacs.004");
    }
  }

  /** The first bytes, one character each. Does not advance the stream. */
  private static String start(InputStream in) throws IOException {
    in.mark(FIRST_BYTES);
    byte[] bytes = in.readNBytes(FIRST_BYTES);
    in.reset();
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  private static Charset utf16(String start) {
    return start.charAt(0) == 0 || start.charAt(0) == 0xFE
        ? StandardCharsets.UTF_16BE
        : StandardCharsets.UTF_16LE;
  }

  /** An archive begins with its first file or, if it is empty, with its directory. */
  private static boolean isArchive(String start) {
    return start.startsWith("PK\3\4") || start.startsWith("PK\5\6");
  }

  private static TallystickException unsupported(MessageSource source, String what) {
    return source.refused(
        BankError.MESSAGE_UNSUPPORTED,
        what
            + "; the bank can send camt.052, camt.053, camt.054, MT940, MT942, MT950, MT900 or MT910");
  }
}

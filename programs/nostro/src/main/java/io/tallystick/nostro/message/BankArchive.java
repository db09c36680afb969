package io.tallystick.nostro.message;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.error.BankError;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** A ZIP archive of bank messages, as EBICS delivers them. Nothing is unpacked to disk. */
final class BankArchive {
  private static final int FILES_MAX = 10_000;
  private static final int MEBIBYTES_MAX = 1_024;
  private static final long BYTES_MAX = (long) MEBIBYTES_MAX << 20;

  /** Folders, hidden files, what macOS and Windows add, and printed copies of statements. */
  private static final Pattern SKIPPED =
      Pattern.compile("(?i)/$|(^|/)(\\.[^/]*|Thumbs\\.db)$|^__MACOSX/|\\.pdf$");

  private BankArchive() {}

  /** Reads the files in the order of their names. */
  static void read(Path file, MessageSource source) throws IOException {
    // Any bytes are a valid name in this charset; names that are marked as UTF-8 are read as such.
    try (ZipFile zip = new ZipFile(file.toFile(), StandardCharsets.ISO_8859_1)) {
      for (ZipEntry entry : files(zip, source)) {
        // Checked first, so that damage is not reported as a fault of the message.
        verify(zip, entry);
        try (InputStream in = new BufferedInputStream(zip.getInputStream(entry))) {
          BankFile.read(in, source.part(entry.getName()));
        }
      }
    } catch (ZipException | EOFException e) {
      throw damaged(source.name(), e);
    }
  }

  private static List<? extends ZipEntry> files(ZipFile zip, MessageSource source) {
    String name = source.name();
    if (zip.size() > FILES_MAX) {
      throw tooLarge(name + " holds more than " + FILES_MAX + " files");
    }
    List<? extends ZipEntry> files;
    try {
      files =
          zip.stream()
              .filter(entry -> !SKIPPED.matcher(entry.getName()).find())
              .sorted(Comparator.comparing(ZipEntry::getName))
              .toList();
    } catch (IllegalArgumentException nameNotUtf8) {
      throw damaged(name, nameNotUtf8);
    }
    if (files.isEmpty()) {
      throw source.refused(BankError.MESSAGE_UNSUPPORTED, "this ZIP archive holds no bank message");
    }
    if (files.stream().mapToDouble(ZipEntry::getSize).sum() > BYTES_MAX) {
      throw tooLarge(name + " unpacks to more than " + MEBIBYTES_MAX + " MiB");
    }
    return files;
  }

  /** {@link ZipFile} checks neither the stated size nor the checksum. */
  private static void verify(ZipFile zip, ZipEntry entry) throws IOException {
    try (CheckedInputStream in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
      byte[] buffer = new byte[8_192];
      long size = 0;
      for (int read = 0; read >= 0 && size <= entry.getSize(); read = in.read(buffer)) {
        size += read;
      }
      if (size != entry.getSize() || in.getChecksum().getValue() != entry.getCrc()) {
        throw new ZipException("wrong size or checksum");
      }
    }
  }

  private static TallystickException damaged(String name, Exception cause) {
    return BankError.MESSAGE_MALFORMED.error(
        name
            + ": this ZIP archive is incomplete, damaged or encrypted; download it again, or unpack it and load the files in it",
        cause);
  }

  private static TallystickException tooLarge(String what) {
    return BankError.ARCHIVE_TOO_LARGE.error(what + ": unpack it and load the files in it");
  }
}

package io.tallystick.tables;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/** Changes parts of ZIP archives, such as spreadsheets. */
final class Archives {
  private Archives() {}

  static byte[] changed(byte[] archive, String part, UnaryOperator<byte[]> change)
      throws IOException {
    return changed(archive, part::equals, change);
  }

  static byte[] changed(byte[] archive, UnaryOperator<byte[]> change) throws IOException {
    return changed(archive, part -> true, change);
  }

  private static byte[] changed(
      byte[] archive, Predicate<String> parts, UnaryOperator<byte[]> change) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipInputStream in = new ZipInputStream(new ByteArrayInputStream(archive));
        ZipOutputStream out = new ZipOutputStream(bytes)) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        byte[] content = in.readAllBytes();
        out.putNextEntry(new ZipEntry(entry.getName()));
        out.write(parts.test(entry.getName()) ? change.apply(content) : content);
      }
    }
    return bytes.toByteArray();
  }
}

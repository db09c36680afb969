package io.tallystick.fx.formats.fix;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.DataInputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import quickfix.FieldConvertError;
import quickfix.FileUtil;
import quickfix.SessionID;
import quickfix.field.converter.UtcTimestampConverter;

/**
 * Sets aside the files of a release up to 0.6 that QuickFIX/J's store could not read. It does not
 * sync them, so a power failure or a full disk can tear them. It creates missing ones, and no trade
 * depends on them.
 */
final class DamagedStore {
  /** An entry of the index of sent messages: sequence number, offset and length. */
  private static final int INDEX_ENTRY_BYTES = Integer.BYTES + Long.BYTES + Integer.BYTES;

  private static final String INDEX = "header";
  private static final String CREATION_TIME = "session";
  private static final List<String> ENDINGS =
      List.of(INDEX, CREATION_TIME, "senderseqnums", "targetseqnums");

  private DamagedStore() {}

  /** Returns the new names of the files that were damaged. */
  static List<Path> setAside(Path folder, SessionID session) throws IOException {
    List<Path> moved = new ArrayList<>();
    for (String ending : ENDINGS) {
      Path file = folder.resolve(FileUtil.sessionIdFileName(session) + '.' + ending);
      if (Files.isRegularFile(file) && Files.size(file) > 0 && !isWhole(file, ending)) {
        moved.add(Files.move(file, freeName(file)));
      }
    }
    return moved;
  }

  private static boolean isWhole(Path file, String ending) throws IOException {
    if (ending.equals(INDEX)) {
      return Files.size(file) % INDEX_ENTRY_BYTES == 0 && hasAllMessages(file);
    }
    byte[] bytes = Files.readAllBytes(file);
    try {
      String text = new DataInputStream(new ByteArrayInputStream(bytes)).readUTF();
      return ending.equals(CREATION_TIME)
          ? UtcTimestampConverter.convert(text) != null
          : Integer.parseInt(text) > 0;
    } catch (IOException | FieldConvertError | RuntimeException torn) {
      return false;
    }
  }

  /** The index is written before the message, so a crash can leave an entry without one. */
  private static boolean hasAllMessages(Path index) throws IOException {
    long bodyBytes = new File(index.toString().replaceFirst(INDEX + '$', "body")).length();
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(index)))) {
      for (long left = Files.size(index); left > 0; left -= INDEX_ENTRY_BYTES) {
        in.skipNBytes(Integer.BYTES);
        if (in.readLong() + in.readInt() > bodyBytes) {
          return false;
        }
      }
    }
    return true;
  }

  static Path freeName(Path file) {
    for (int number = 1; ; number++) {
      Path name = file.resolveSibling(file.getFileName() + ".damaged-" + number);
      if (!Files.exists(name)) {
        return name;
      }
    }
  }
}

package io.tallystick.cards.exchange;

import io.tallystick.cards.file.FileHeader;
import io.tallystick.cards.file.FileWriter;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Records for a member in a temporary file, where the member cannot disturb their writing. */
final class RecordSpool implements Closeable {
  private final FileChannel channel;
  private final FileWriter writer;

  /**
   * @param folder of the temporary file; no member may write to it
   */
  RecordSpool(Path folder, FileHeader header) throws IOException {
    channel =
        FileChannel.open(
            Files.createTempFile(folder, ".spool-", ""),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
    writer =
        new FileWriter(
            new BufferedOutputStream(Channels.newOutputStream(channel)) {
              @Override
              public void close() throws IOException {
                flush();
              }
            },
            header);
  }

  /** Closing it writes the trailer, and leaves this spool open. */
  FileWriter writer() {
    return writer;
  }

  void copyTo(OutputStream out) throws IOException {
    Channels.newInputStream(channel.position(0)).transferTo(out);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}

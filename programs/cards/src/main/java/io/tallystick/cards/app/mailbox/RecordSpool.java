package io.tallystick.cards.app.mailbox;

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
  private final OutputStream out;

  /**
   * @param folder of the temporary file; no member may write to it
   */
  RecordSpool(Path folder) throws IOException {
    channel =
        FileChannel.open(
            Files.createTempFile(folder, ".spool-", ""),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
    out =
        new BufferedOutputStream(Channels.newOutputStream(channel)) {
          @Override
          public void close() throws IOException {
            flush();
          }
        };
  }

  /** Closing it leaves this spool open. */
  OutputStream out() {
    return out;
  }

  void copyTo(OutputStream target) throws IOException {
    out.flush();
    Channels.newInputStream(channel.position(0)).transferTo(target);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}

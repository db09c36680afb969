package io.tallystick.persistence.archive;

import io.tallystick.base.Checks;
import io.tallystick.persistence.file.ChannelWriter;
import io.tallystick.persistence.segment.FamilyReader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.security.MessageDigest;
import java.util.Map;

/** Writes one pack's file block by block, so that its size does not matter to the heap. */
final class PackContent implements PackFolder.Content {
  private final FamilyReader batches;
  private final Map<String, byte[]> attachments;
  private final MessageDigest body = PackHead.sha256();
  private final ByteBuffer directory;
  private PackHead head;
  private int position;

  /** {@code draft} lacks only the digest of the body. */
  PackContent(PackHead draft, FamilyReader batches, Map<String, byte[]> attachments) {
    this.head = draft;
    this.batches = batches;
    this.attachments = attachments;
    this.position = draft.directoryEnd();
    this.directory =
        ByteBuffer.allocate(position - PackHead.bytes(draft.settings()))
            .order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Complete after {@link #write}. */
  PackHead head() {
    return head;
  }

  @Override
  public void write(FileChannel channel) throws IOException {
    for (int family = 0; family < head.from().length; family++) {
      writeFamily(channel, family);
    }
    append(channel, Attachments.encode(attachments));
    directory.putInt(position);
    body.update(directory.array());
    head = head.withBody(body.digest());
    byte[] headBytes = head.encode();
    ChannelWriter.writeFully(channel, headBytes.length, directory.flip());
    ChannelWriter.writeFully(channel, 0, ByteBuffer.wrap(headBytes));
  }

  private void writeFamily(FileChannel channel, int family) throws IOException {
    int each = head.blockEntries(family);
    int entryBytes = head.entryBytes(family);
    long end = head.end().counts()[family];
    byte[] entries = new byte[each * entryBytes];
    for (long first = head.from()[family]; first < end; first += each) {
      int count = (int) Math.min(each, end - first);
      batches.read(family, first, count, entries, 0);
      append(channel, PackBlock.encode(entries, first, count, entryBytes));
    }
  }

  private void append(FileChannel channel, byte[] part) throws IOException {
    Checks.inRange((long) position + part.length, 0, Pack.FILE_BYTES_MAX, "bytes of a pack");
    directory.putInt(position);
    body.update(part);
    ChannelWriter.writeFully(channel, position, ByteBuffer.wrap(part));
    position += part.length;
  }
}

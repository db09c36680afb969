package io.tallystick.storage.archive;

import io.tallystick.storage.folder.GroupIdentity;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;

/**
 * The facts about an archive's node that a recovery requires once the data folder is lost. They are
 * attachments of every pack, so the newest pack is enough. Packs of 0.5.0 and earlier have none.
 *
 * @param isOfCluster whether the node has peers
 * @param recoveredNs {@link GroupIdentity.RecoveryStamp#timeNs} of the pack's epoch, if known
 */
public record WriterNote(boolean isOfCluster, Optional<Long> recoveredNs) {
  /** An attachment without content. */
  private static final String CLUSTER = "cluster";

  /** A big-endian i64. */
  private static final String RECOVERED = "recovered";

  static WriterNote of(GroupIdentity identity, boolean isAlone) {
    return new WriterNote(!isAlone, identity.recovery().map(GroupIdentity.RecoveryStamp::timeNs));
  }

  public static WriterNote in(Map<String, byte[]> attachments) {
    return new WriterNote(
        attachments.containsKey(CLUSTER),
        Optional.ofNullable(attachments.get(RECOVERED)).map(ns -> ByteBuffer.wrap(ns).getLong()));
  }

  void addTo(Map<String, byte[]> attachments) {
    if (isOfCluster) {
      attachments.put(CLUSTER, new byte[0]);
    }
    recoveredNs.ifPresent(
        ns -> attachments.put(RECOVERED, ByteBuffer.allocate(Long.BYTES).putLong(ns).array()));
  }
}

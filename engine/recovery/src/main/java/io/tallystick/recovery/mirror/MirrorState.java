package io.tallystick.recovery.mirror;

import io.tallystick.batch.SealState;
import io.tallystick.persistence.archive.Pack;
import io.tallystick.persistence.archive.PackHead;
import io.tallystick.persistence.archive.PackLink;
import io.tallystick.storage.archive.NodeArchive;
import io.tallystick.storage.archive.WriterNote;
import io.tallystick.storage.folder.GroupIdentity;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/**
 * How far a mirror has verified and stored its archive.
 *
 * @param archive the folder or S3 address that it follows
 * @param epoch the archive's when the mirror began; it reads no pack of a later one
 * @param pack the last pack whose batches and policies are durable
 * @param end the history after that pack
 * @param note of that pack
 * @param checkpoint the newest signed checkpoint of the public log
 * @param isSuperseded whether the mirror has seen a later epoch
 */
public record MirrorState(
    String archive,
    String groupName,
    long epoch,
    PackLink pack,
    SealState end,
    WriterNote note,
    Optional<byte[]> checkpoint,
    boolean isSuperseded) {
  private static final int FIELDS = 10;

  /** Before the first pack of an archive. */
  static MirrorState empty(String archive, Pack newest) {
    PackHead head = newest.head();
    return new MirrorState(
        archive,
        head.groupName(),
        head.epoch(),
        PackLink.START,
        SealState.genesis(head.groupId(), 1),
        WriterNote.in(newest.attachments()),
        Optional.empty(),
        false);
  }

  /** Only the name and the id are meaningful: a mirror is no member of any epoch. */
  public GroupIdentity group() {
    return GroupIdentity.create(groupName, end.head().groupId());
  }

  MirrorState after(PackLink next, SealState nextEnd, Map<String, byte[]> attachments) {
    return new MirrorState(
        archive,
        groupName,
        epoch,
        next,
        nextEnd,
        WriterNote.in(attachments),
        Optional.ofNullable(attachments.get(NodeArchive.CHECKPOINT)).or(() -> checkpoint),
        isSuperseded);
  }

  MirrorState following(String address) {
    return new MirrorState(address, groupName, epoch, pack, end, note, checkpoint, isSuperseded);
  }

  MirrorState superseded() {
    return new MirrorState(archive, groupName, epoch, pack, end, note, checkpoint, true);
  }

  /** One field a line. The address comes last, since a path may contain a line break. */
  byte[] encode() {
    HexFormat hex = HexFormat.of();
    return String.join(
            "\n",
            groupName,
            Long.toString(epoch),
            Long.toString(pack.number()),
            pack.hash(),
            hex.formatHex(end.encode()),
            Boolean.toString(note.isOfCluster()),
            note.recoveredNs().map(String::valueOf).orElse(""),
            checkpoint.map(hex::formatHex).orElse(""),
            Boolean.toString(isSuperseded),
            archive)
        .getBytes(StandardCharsets.UTF_8);
  }

  static MirrorState decode(byte[] bytes) {
    HexFormat hex = HexFormat.of();
    String[] lines = new String(bytes, StandardCharsets.UTF_8).split("\n", FIELDS);
    byte[] end = hex.parseHex(lines[4]);
    return new MirrorState(
        lines[9],
        lines[0],
        Long.parseLong(lines[1]),
        new PackLink(Long.parseLong(lines[2]), lines[3]),
        SealState.decode(end, 0, end.length),
        new WriterNote(Boolean.parseBoolean(lines[5]), unlessEmpty(lines[6]).map(Long::parseLong)),
        unlessEmpty(lines[7]).map(hex::parseHex),
        Boolean.parseBoolean(lines[8]));
  }

  private static Optional<String> unlessEmpty(String line) {
    return Optional.of(line).filter(text -> !text.isEmpty());
  }
}

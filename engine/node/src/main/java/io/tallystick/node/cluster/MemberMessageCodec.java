package io.tallystick.node.cluster;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.node.error.NodeError;
import io.tallystick.ordering.raft.LogStart;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.pipeline.clock.ClockReport;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.journal.DataCentreUse;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.zip.CRC32C;

/**
 * Encodes a {@link MemberMessage}: type u8, sender i32, the fields in the order of the record, and
 * a CRC32C u32 of everything before. Numbers are big-endian, as written by {@link
 * DataOutputStream}; texts are its modified UTF-8 with a length; byte strings have an i32 length; a
 * membership uses {@link Membership#encode}.
 *
 * <p>A new message gets a type of its own. The reports that travel as {@code DONE} or {@code
 * REFUSED} with a negative request number keep that layout because 0.8 reads it.
 */
final class MemberMessageCodec {
  private static final int CHECKSUM_BYTES = 4;
  private static final int WHO = 1;
  private static final int I_AM = 2;
  private static final int WANT_START = 3;
  private static final int START_AT = 4;
  private static final int WANT_BATCHES = 5;
  private static final int BATCHES = 6;
  private static final int REFUSED = 7;
  private static final int HELLO = 8;
  private static final int REMOVED = 9;
  private static final int ORDERED = 10;
  private static final int DONE = 11;
  private static final int STANDING = 12;
  private static final int INVITED = 13;
  private static final int LOG_CHECKPOINT = 14;
  private static final int TIME = 15;
  private static final int LINK_PORT = 16;

  /** A refusal with this request number is a {@link MemberMessage.Built}. */
  private static final long BUILT_REQUEST = -1;

  /** A refusal with this request number is a {@link MemberMessage.Heap}. */
  private static final long HEAP_REQUEST = -2;

  /** A refusal with this request number is a {@link MemberMessage.ReadsMessages}. */
  private static final long MESSAGES_REQUEST = -3;

  /** A refusal with this request number is a {@link MemberMessage.WantTime}. */
  private static final long TIME_REQUEST = -4;

  private MemberMessageCodec() {}

  static byte[] encode(MemberMessage message) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      write(message, out);
      out.writeInt(checksum(bytes.toByteArray(), bytes.size()));
    } catch (IOException never) {
      throw new UncheckedIOException(never);
    }
    return bytes.toByteArray();
  }

  private static void write(MemberMessage message, DataOutputStream out) throws IOException {
    if (message instanceof MemberMessage.WhoAreYou who) {
      request(out, WHO, who.from(), who.request());
    } else if (message instanceof MemberMessage.IAm iAm) {
      iAm(out, iAm);
    } else if (message instanceof MemberMessage.WantStart want) {
      request(out, WANT_START, want.from(), want.request());
    } else if (message instanceof MemberMessage.StartAt start) {
      request(out, START_AT, start.from(), start.request());
      out.writeLong(start.start().index());
      out.writeLong(start.start().term());
      bytes(out, start.start().membership().encode());
      out.writeLong(start.height());
    } else if (message instanceof MemberMessage.WantBatches want) {
      request(out, WANT_BATCHES, want.from(), want.request());
      out.writeLong(want.afterHeight());
      out.writeInt(want.bytesMax());
    } else if (message instanceof MemberMessage.Batches batches) {
      request(out, BATCHES, batches.from(), batches.request());
      out.writeLong(batches.firstHeight());
      out.writeInt(batches.lengths().length);
      for (int length : batches.lengths()) {
        out.writeInt(length);
      }
      bytes(out, batches.bytes());
    } else if (message instanceof MemberMessage.Refused refused) {
      refused(out, refused);
    } else if (message instanceof MemberMessage.Ordered ordered) {
      request(out, ORDERED, ordered.from(), ordered.request());
      out.writeByte(ordered.act().ordinal());
      out.writeInt(ordered.node());
      out.writeUTF(ordered.address());
    } else if (message instanceof MemberMessage.Done done) {
      request(out, DONE, done.from(), done.request());
    } else if (message instanceof MemberMessage.Reads reads) {
      // Request numbers are above 0.
      request(out, DONE, reads.from(), -reads.format());
    } else if (message instanceof MemberMessage.Removed removed) {
      request(out, REMOVED, removed.from(), 0);
      replica(out, removed.replica());
    } else if (message instanceof MemberMessage.Hello hello) {
      request(out, HELLO, hello.from(), 0);
      replica(out, hello.replica());
      out.writeUTF(hello.address());
      out.writeUTF(hello.url());
      out.writeBoolean(hello.member());
      out.writeBoolean(hello.complete());
      out.writeBoolean(hello.fit());
    } else if (message instanceof MemberMessage.Standing standing) {
      request(out, STANDING, standing.from(), 0);
      out.writeLong(standing.steadyNanos());
      out.writeLong(standing.journalledHeight());
    } else if (message instanceof MemberMessage.Invited invited) {
      request(out, INVITED, invited.from(), 0);
      out.writeInt(invited.node());
      out.writeUTF(invited.address());
    } else if (message instanceof MemberMessage.LogCheckpoint checkpoint) {
      request(out, LOG_CHECKPOINT, checkpoint.from(), 0);
      bytes(out, checkpoint.note());
    } else {
      writeReport(message, out);
    }
  }

  private static void writeReport(MemberMessage message, DataOutputStream out) throws IOException {
    if (message instanceof MemberMessage.Built built) {
      report(out, built.from(), BUILT_REQUEST, "built", built.commit());
    } else if (message instanceof MemberMessage.WantTime want) {
      report(out, want.from(), TIME_REQUEST, "time", Long.toString(want.request()));
    } else if (message instanceof MemberMessage.Time time) {
      request(out, TIME, time.from(), time.request());
      out.writeLong(time.clocks().wallNanos());
      out.writeLong(time.clocks().steadyNanos());
      out.writeLong(time.clocks().agreedNanos().orElse(0));
    } else if (message instanceof MemberMessage.LinkPort link) {
      request(out, LINK_PORT, link.from(), 0);
      out.writeShort(link.port());
    } else if (message instanceof MemberMessage.Heap heap) {
      report(out, heap.from(), HEAP_REQUEST, "heap", Long.toString(heap.bytes()));
    } else if (message instanceof MemberMessage.ReadsMessages reads) {
      report(out, reads.from(), MESSAGES_REQUEST, "messages", Integer.toString(reads.messages()));
    }
  }

  private static void iAm(DataOutputStream out, MemberMessage.IAm iAm) throws IOException {
    request(out, I_AM, iAm.from(), iAm.request());
    replica(out, iAm.replica());
    out.writeBoolean(iAm.founding().isPresent());
    if (iAm.founding().isPresent()) {
      founding(out, iAm.founding().get());
    }
    out.writeLong(iAm.logFirstIndex());
    out.writeBoolean(iAm.leads());
    if ((iAm.request() & MemberMessage.WhoAreYou.IN_FULL) == 0) {
      return;
    }
    Optional<GroupIdentity.RecoveryStamp> recovery =
        iAm.identity().flatMap(GroupIdentity::recovery);
    out.writeBoolean(recovery.isPresent());
    if (recovery.isPresent()) {
      uuid(out, recovery.get().id());
      out.writeLong(recovery.get().timeNs());
    }
    out.writeBoolean(iAm.view().isPresent());
    if (iAm.view().isPresent()) {
      out.writeInt(iAm.view().get().voters());
      out.writeBoolean(iAm.view().get().knowsLeader());
      out.writeLong(iAm.view().get().sinceMs());
    }
    if ((iAm.request() & MemberMessage.WhoAreYou.WITH_DATA_CENTRE) != 0
        && iAm.dataCentre().isPresent()) {
      out.writeUTF(iAm.dataCentre().get().name());
      out.writeBoolean(iAm.dataCentre().get().isLocal());
    }
  }

  private static void uuid(DataOutputStream out, UUID id) throws IOException {
    out.writeLong(id.getMostSignificantBits());
    out.writeLong(id.getLeastSignificantBits());
  }

  private static void request(DataOutputStream out, int type, int from, long request)
      throws IOException {
    out.writeByte(type);
    out.writeInt(from);
    out.writeLong(request);
  }

  /** Writes a text as a refusal of a request that was never made. */
  private static void report(DataOutputStream out, int from, long request, String code, String text)
      throws IOException {
    refused(
        out, new MemberMessage.Refused(from, request, ErrorKind.UNAVAILABLE, code, text, "", ""));
  }

  private static void refused(DataOutputStream out, MemberMessage.Refused refused)
      throws IOException {
    request(out, REFUSED, refused.from(), refused.request());
    out.writeUTF(refused.kind().name());
    out.writeUTF(refused.code());
    out.writeUTF(refused.message());
    if (!refused.field().isEmpty()) {
      out.writeUTF(refused.field());
      out.writeUTF(refused.value());
    }
  }

  private static void replica(DataOutputStream out, ReplicaId replica) throws IOException {
    out.writeInt(replica.node());
    out.writeLong(replica.incarnation());
  }

  private static void bytes(DataOutputStream out, byte[] bytes) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  private static void founding(DataOutputStream out, Founding founding) throws IOException {
    GroupIdentity identity = founding.identity();
    out.writeUTF(identity.name());
    uuid(out, identity.id());
    out.writeLong(identity.epoch());
    out.writeLong(identity.restoredHeight());
    bytes(out, identity.restoredHash());
    out.writeLong(identity.termBase());
    bytes(out, founding.members().encode());
  }

  /**
   * Decodes a message.
   *
   * @throws TallystickException DAMAGED, {@code member_message_damaged}
   */
  static MemberMessage decode(byte[] bytes) {
    int covered = bytes.length - CHECKSUM_BYTES;
    if (covered < 0) {
      throw damaged(bytes.length + " bytes", null);
    }
    try (DataInputStream end =
            new DataInputStream(new ByteArrayInputStream(bytes, covered, CHECKSUM_BYTES));
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes, 0, covered))) {
      if (end.readInt() != checksum(bytes, covered)) {
        throw damaged("the checksum does not match", null);
      }
      MemberMessage message = read(in);
      if (in.available() > 0) {
        throw damaged(in.available() + " bytes are left over", null);
      }
      return message;
    } catch (IOException | IllegalArgumentException | ArithmeticException e) {
      throw damaged(e.toString(), e);
    }
  }

  private static MemberMessage read(DataInputStream in) throws IOException {
    int type = in.readByte();
    int from = in.readInt();
    long request = in.readLong();
    return switch (type) {
      case WHO -> new MemberMessage.WhoAreYou(from, request);
      case I_AM -> readIAm(in, from, request);
      case WANT_START -> new MemberMessage.WantStart(from, request);
      case START_AT -> {
        LogStart start = new LogStart(in.readLong(), in.readLong(), readMembership(in));
        yield new MemberMessage.StartAt(from, request, start, in.readLong());
      }
      case WANT_BATCHES ->
          new MemberMessage.WantBatches(from, request, in.readLong(), in.readInt());
      case BATCHES -> readBatches(in, from, request);
      case REFUSED -> readRefused(in, from, request);
      case HELLO ->
          new MemberMessage.Hello(
              from,
              readReplica(in),
              in.readUTF(),
              in.readUTF(),
              in.readBoolean(),
              in.readBoolean(),
              in.readBoolean());
      case ORDERED ->
          new MemberMessage.Ordered(from, request, act(in.readByte()), in.readInt(), in.readUTF());
      case DONE ->
          request < 0
              ? new MemberMessage.Reads(from, Math.toIntExact(-request))
              : new MemberMessage.Done(from, request);
      case REMOVED -> new MemberMessage.Removed(from, readReplica(in));
      case STANDING -> new MemberMessage.Standing(from, in.readLong(), in.readLong());
      case TIME -> new MemberMessage.Time(from, request, readClocks(in));
      case LINK_PORT -> new MemberMessage.LinkPort(from, in.readUnsignedShort());
      case INVITED -> new MemberMessage.Invited(from, in.readInt(), in.readUTF());
      case LOG_CHECKPOINT -> new MemberMessage.LogCheckpoint(from, readBytes(in));
      default -> throw new IllegalArgumentException("type " + type);
    };
  }

  private static ClockReport readClocks(DataInputStream in) throws IOException {
    long wall = in.readLong();
    long steady = in.readLong();
    long agreed = in.readLong();
    return new ClockReport(
        wall, steady, agreed == 0 ? OptionalLong.empty() : OptionalLong.of(agreed));
  }

  private static MemberMessage readIAm(DataInputStream in, int from, long request)
      throws IOException {
    ReplicaId replica = readReplica(in);
    Optional<Founding> founding =
        in.readBoolean() ? Optional.of(readFounding(in)) : Optional.empty();
    long logFirstIndex = in.readLong();
    boolean leads = in.readBoolean();
    boolean isInFull = in.available() > 0;
    if (isInFull && in.readBoolean()) {
      GroupIdentity.RecoveryStamp stamp =
          new GroupIdentity.RecoveryStamp(new UUID(in.readLong(), in.readLong()), in.readLong());
      founding = founding.map(known -> new Founding(known.identity().with(stamp), known.members()));
    }
    Optional<MemberMessage.GroupView> view =
        isInFull && in.readBoolean()
            ? Optional.of(
                new MemberMessage.GroupView(in.readInt(), in.readBoolean(), in.readLong()))
            : Optional.empty();
    Optional<DataCentreUse> dataCentre =
        in.available() > 0
            ? Optional.of(new DataCentreUse(in.readUTF(), in.readBoolean()))
            : Optional.empty();
    return new MemberMessage.IAm(
        from, request, replica, founding, logFirstIndex, leads, view, dataCentre);
  }

  private static MemberMessage.Act act(int number) {
    MemberMessage.Act[] acts = MemberMessage.Act.values();
    if (number < 0 || number >= acts.length) {
      throw new IllegalArgumentException("act " + number);
    }
    return acts[number];
  }

  private static MemberMessage readRefused(DataInputStream in, int from, long request)
      throws IOException {
    ErrorKind kind = ErrorKind.valueOf(in.readUTF());
    String code = in.readUTF();
    String message = in.readUTF();
    if (request == BUILT_REQUEST) {
      return new MemberMessage.Built(from, message);
    }
    if (request == HEAP_REQUEST) {
      return new MemberMessage.Heap(from, Long.parseLong(message));
    }
    if (request == MESSAGES_REQUEST) {
      return new MemberMessage.ReadsMessages(from, Integer.parseInt(message));
    }
    if (request == TIME_REQUEST) {
      return new MemberMessage.WantTime(from, Long.parseLong(message));
    }
    boolean ofField = in.available() > 0;
    return new MemberMessage.Refused(
        from,
        request,
        kind,
        code,
        message,
        ofField ? in.readUTF() : "",
        ofField ? in.readUTF() : "");
  }

  private static MemberMessage readBatches(DataInputStream in, int from, long request)
      throws IOException {
    long first = in.readLong();
    int count = in.readInt();
    if (count < 0 || count > in.available() / Integer.BYTES) {
      throw new IllegalArgumentException(count + " batches");
    }
    int[] lengths = new int[count];
    long sum = 0;
    for (int i = 0; i < count; i++) {
      lengths[i] = in.readInt();
      sum += lengths[i];
    }
    byte[] bytes = readBytes(in);
    if (sum != bytes.length) {
      throw new IllegalArgumentException(bytes.length + " bytes instead of " + sum);
    }
    return new MemberMessage.Batches(from, request, first, lengths, bytes);
  }

  private static ReplicaId readReplica(DataInputStream in) throws IOException {
    return new ReplicaId(in.readInt(), in.readLong());
  }

  private static byte[] readBytes(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > in.available()) {
      throw new IllegalArgumentException("a byte string of " + length);
    }
    return in.readNBytes(length);
  }

  private static Membership readMembership(DataInputStream in) throws IOException {
    byte[] bytes = readBytes(in);
    return Membership.decode(bytes, 0, bytes.length);
  }

  private static Founding readFounding(DataInputStream in) throws IOException {
    GroupIdentity identity =
        new GroupIdentity(
            in.readUTF(),
            new UUID(in.readLong(), in.readLong()),
            in.readLong(),
            in.readLong(),
            readBytes(in),
            in.readLong(),
            Optional.empty());
    return new Founding(identity, readMembership(in));
  }

  private static int checksum(byte[] bytes, int length) {
    CRC32C crc = new CRC32C();
    crc.update(bytes, 0, length);
    return (int) crc.getValue();
  }

  private static TallystickException damaged(String what, Exception cause) {
    return NodeError.MEMBER_MESSAGE_DAMAGED.error(
        "invalid message from another node: " + what, cause);
  }
}

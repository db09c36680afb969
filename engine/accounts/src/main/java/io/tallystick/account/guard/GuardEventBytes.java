package io.tallystick.account.guard;

import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.protocol.policy.Approval;
import io.tallystick.protocol.policy.PolicyBytes;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * Bytes of events in the journal; little-endian, beginning with layout (u8 = 1) and kind (u8):
 *
 * <pre>
 * 1 policy set: i64 version, bytes (PolicyBytes)
 * 2 opened:     u128 what, u8 kind, i64 opened at, i64 expires at, i32 needed, u128 maker,
 *               i32 maker's key number, bytes of the subject
 * 3 approved:   u128 what, u128 key, i64 at, u16 length and bytes of public key, then of signature
 * 4 ended:      u128 what, u8 how (in the order of End), i32 detail
 * 5 opened, of a chain: as 2. A release that knows no chains that wait cannot take it for a policy
 * 6 opened, with names or notes beside its transfers: as 2, but in front of the subject i32 length
 *               and bytes of those (Annotations)
 * 7 declined:   u128 what, u128 transfer, u128 key, i64 at, bytes of the signature
 * 8 declined with a reason: as 7, but in front of the signature u16 length and bytes of UTF-8
 * 9 past:       the request's opening, approvals and end, as a GuardSnapshot
 * </pre>
 */
final class GuardEventBytes {
  private static final int LAYOUT = 1;
  private static final int POLICY_SET = 1;
  private static final int OPENED = 2;
  private static final int APPROVED = 3;
  private static final int ENDED = 4;
  private static final int CHAIN_OPENED = 5;
  private static final int ANNOTATED_OPENED = 6;
  private static final int DECLINED = 7;
  private static final int DECLINED_WITH_REASON = 8;
  private static final int PAST = 9;
  private static final int FIXED_MAX = 80;

  private GuardEventBytes() {}

  static byte[] write(GuardEvent event) {
    if (event instanceof GuardEvent.PolicySet set) {
      byte[] policy = PolicyBytes.write(set.policy());
      return exact(begin(POLICY_SET, policy.length).putLong(set.version()).put(policy));
    }
    if (event instanceof GuardEvent.Opened opened) {
      Approval a = opened.approval();
      ByteBuffer out = id(begin(kindOf(a), a.annotations().length + a.subject().length), a.what());
      out.put((byte) a.kind().number()).putLong(a.openedAt()).putLong(a.expiresAt());
      id(out.putInt(a.needed()), a.maker()).putInt(a.makerKey());
      if (a.annotations().length > 0) {
        out.putInt(a.annotations().length).put(a.annotations());
      }
      return exact(out.put(a.subject()));
    }
    if (event instanceof GuardEvent.Approved approved) {
      Approval.Signed s = approved.signed();
      ByteBuffer out = begin(APPROVED, s.publicKey().length + s.signature().length);
      id(id(out, approved.what()), s.key()).putLong(s.at());
      out.putShort((short) s.publicKey().length).put(s.publicKey());
      return exact(out.putShort((short) s.signature().length).put(s.signature()));
    }
    if (event instanceof GuardEvent.Declined d) {
      return declined(d);
    }
    if (event instanceof GuardEvent.Past past) {
      List<GuardEvent> events = GuardEvent.of(past.request());
      events.add(past.end());
      byte[] all = GuardSnapshot.write(events);
      return exact(begin(PAST, all.length).put(all));
    }
    GuardEvent.Ended ended = (GuardEvent.Ended) event;
    ByteBuffer out = id(begin(ENDED, 0), ended.what());
    return exact(out.put((byte) ended.how().ordinal()).putInt(ended.detail()));
  }

  private static byte[] declined(GuardEvent.Declined d) {
    byte[] reason = d.reason().getBytes(StandardCharsets.UTF_8);
    int kind = reason.length == 0 ? DECLINED : DECLINED_WITH_REASON;
    ByteBuffer out = id(begin(kind, reason.length + d.signature().length), d.what());
    id(id(out, d.transfer()), d.key()).putLong(d.at());
    if (reason.length > 0) {
      out.putShort((short) reason.length).put(reason);
    }
    return exact(out.put(d.signature()));
  }

  private static int kindOf(Approval opened) {
    if (opened.annotations().length > 0) {
      return ANNOTATED_OPENED;
    }
    return opened.kind() == Approval.Kind.CHAIN ? CHAIN_OPENED : OPENED;
  }

  private static ByteBuffer begin(int kind, int more) {
    return ByteBuffer.allocate(FIXED_MAX + more)
        .order(ByteOrder.LITTLE_ENDIAN)
        .put((byte) LAYOUT)
        .put((byte) kind);
  }

  private static byte[] exact(ByteBuffer out) {
    return java.util.Arrays.copyOf(out.array(), out.position());
  }

  private static ByteBuffer id(ByteBuffer out, Id id) {
    return out.putLong(id.low()).putLong(id.high());
  }

  /**
   * Decodes an event.
   *
   * @throws io.tallystick.base.TallystickException {@code policy_damaged} (DAMAGED)
   */
  static GuardEvent read(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    try {
      int layout = in.get();
      int kind = in.get();
      GuardEvent event = layout == LAYOUT ? read(kind, in) : null;
      if (event == null || in.hasRemaining()) {
        throw damaged();
      }
      return event;
    } catch (BufferUnderflowException | NegativeArraySizeException shorter) {
      throw damaged();
    }
  }

  private static GuardEvent read(int kind, ByteBuffer in) {
    switch (kind) {
      case POLICY_SET -> {
        long version = in.getLong();
        return new GuardEvent.PolicySet(version, PolicyBytes.read(bytes(in, in.remaining())));
      }
      case OPENED -> {
        Id what = id(in);
        boolean transfer = in.get() == Approval.Kind.TRANSFER.number();
        return opened(what, transfer ? Approval.Kind.TRANSFER : Approval.Kind.POLICY, false, in);
      }
      case CHAIN_OPENED -> {
        Id what = id(in);
        boolean chain = in.get() == Approval.Kind.CHAIN.number();
        return chain ? opened(what, Approval.Kind.CHAIN, false, in) : null;
      }
      case ANNOTATED_OPENED -> {
        Id what = id(in);
        boolean chain = in.get() == Approval.Kind.CHAIN.number();
        return opened(what, chain ? Approval.Kind.CHAIN : Approval.Kind.TRANSFER, true, in);
      }
      case APPROVED -> {
        Id what = id(in);
        Id key = id(in);
        long at = in.getLong();
        byte[] publicKey = bytes(in, in.getShort());
        byte[] signature = bytes(in, in.getShort());
        return new GuardEvent.Approved(what, new Approval.Signed(key, at, publicKey, signature));
      }
      case ENDED -> {
        Id what = id(in);
        int how = in.get();
        GuardEvent.End[] ends = GuardEvent.End.values();
        return how < 0 || how >= ends.length
            ? null
            : new GuardEvent.Ended(what, ends[how], in.getInt());
      }
      case DECLINED, DECLINED_WITH_REASON -> {
        return declined(kind == DECLINED_WITH_REASON, in);
      }
      case PAST -> {
        return past(GuardSnapshot.read(bytes(in, in.remaining())));
      }
      default -> {
        return null;
      }
    }
  }

  private static GuardEvent declined(boolean hasReason, ByteBuffer in) {
    Id what = id(in);
    Id transfer = id(in);
    Id key = id(in);
    long at = in.getLong();
    String reason = new String(bytes(in, hasReason ? in.getShort() : 0), StandardCharsets.UTF_8);
    return new GuardEvent.Declined(what, transfer, key, at, bytes(in, in.remaining()), reason);
  }

  private static GuardEvent past(List<GuardEvent> events) {
    if (events.size() < 2 || !(events.get(0) instanceof GuardEvent.Opened opened)) {
      throw damaged();
    }
    Approval request = opened.approval();
    for (GuardEvent event : events) {
      request = event instanceof GuardEvent.Approved one ? request.with(one.signed()) : request;
    }
    return new GuardEvent.Past(request, events.get(events.size() - 1));
  }

  private static GuardEvent opened(Id what, Approval.Kind kind, boolean annotated, ByteBuffer in) {
    long openedAt = in.getLong();
    long expiresAt = in.getLong();
    int needed = in.getInt();
    Id maker = id(in);
    int makerKey = in.getInt();
    byte[] annotations = annotated ? bytes(in, in.getInt()) : new byte[0];
    byte[] subject = bytes(in, in.remaining());
    return new GuardEvent.Opened(
        new Approval(
            what,
            kind,
            openedAt,
            expiresAt,
            needed,
            maker,
            makerKey,
            subject,
            annotations,
            List.of()));
  }

  private static byte[] bytes(ByteBuffer in, int length) {
    byte[] bytes = new byte[length];
    in.get(bytes);
    return bytes;
  }

  private static Id id(ByteBuffer in) {
    long low = in.getLong();
    return new Id(in.getLong(), low);
  }

  private static TallystickException damaged() {
    return ProtocolError.POLICY_DAMAGED.error("invalid event of a guarded account");
  }
}

package io.tallystick.protocol.policy;

import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.protocol.hash.Sha256;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The encoding of a policy, from which its digest is computed. Little-endian; equal policies have
 * equal bytes:
 *
 * <pre>
 * u8 layout: 1, or 2 with distinct participants | u8 frozen | i64 transfer max
 * u16 windows; each: i64 seconds, i64 amount max, i64 count max
 * u16 counterparties; each: u128
 * u16 approvers; each: u128 | u16 approvals | i64 approvals above | i64 approval seconds
 * u16 change approvals
 * only if it names keys: u16 names; each: u128 key, u8 length and bytes of UTF-8
 * </pre>
 */
public final class PolicyBytes {
  private static final int LAYOUT = 1;
  private static final int DISTINCT_LAYOUT = 2;
  private static final int FIXED_BYTES = 2 + 3 * Long.BYTES + 5 * Short.BYTES;
  private static final int ID_BYTES = 2 * Long.BYTES;
  private static final int WINDOW_BYTES = 3 * Long.BYTES;
  private static final int NAME_BYTES_MAX = ID_BYTES + 1 + 255;
  private static final int COUNT_MASK = 0xFFFF;

  private PolicyBytes() {}

  public static byte[] write(Policy policy) {
    ByteBuffer out =
        ByteBuffer.allocate(
                FIXED_BYTES
                    + policy.windows().size() * WINDOW_BYTES
                    + (policy.counterparties().size() + policy.approvers().size()) * ID_BYTES
                    + Short.BYTES
                    + policy.keyNames().size() * NAME_BYTES_MAX)
            .order(ByteOrder.LITTLE_ENDIAN);
    out.put((byte) (policy.distinctParticipants() ? DISTINCT_LAYOUT : LAYOUT));
    out.put((byte) (policy.frozen() ? 1 : 0)).putLong(policy.transferMax());
    out.putShort((short) policy.windows().size());
    for (WindowLimit window : policy.windows()) {
      out.putLong(window.seconds()).putLong(window.amountMax()).putLong(window.countMax());
    }
    ids(out, policy.counterparties());
    ids(out, policy.approvers());
    out.putShort((short) policy.approvals());
    out.putLong(policy.approvalsAbove()).putLong(policy.approvalSeconds());
    out.putShort((short) policy.changeApprovals());
    if (!policy.keyNames().isEmpty()) {
      out.putShort((short) policy.keyNames().size());
      policy.keyNames().forEach((key, name) -> name(out, key, name));
    }
    return Arrays.copyOf(out.array(), out.position());
  }

  private static void name(ByteBuffer out, Id key, String name) {
    byte[] text = name.getBytes(StandardCharsets.UTF_8);
    out.putLong(key.low()).putLong(key.high()).put((byte) text.length).put(text);
  }

  private static void ids(ByteBuffer out, List<Id> ids) {
    out.putShort((short) ids.size());
    for (Id id : ids) {
      out.putLong(id.low()).putLong(id.high());
    }
  }

  /**
   * Decodes a policy.
   *
   * @throws io.tallystick.base.TallystickException {@code policy_damaged} (DAMAGED)
   */
  public static Policy read(byte[] bytes) {
    ByteBuffer in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    try {
      int layout = in.get();
      int frozen = in.get();
      long transferMax = in.getLong();
      List<WindowLimit> windows = new ArrayList<>();
      for (int left = in.getShort() & COUNT_MASK; left > 0; left--) {
        windows.add(new WindowLimit(in.getLong(), in.getLong(), in.getLong()));
      }
      List<Id> counterparties = ids(in);
      List<Id> approvers = ids(in);
      int approvals = in.getShort() & COUNT_MASK;
      long above = in.getLong();
      long seconds = in.getLong();
      int changeApprovals = in.getShort() & COUNT_MASK;
      Map<Id, String> names = in.hasRemaining() ? names(in) : Map.of();
      if ((layout != LAYOUT && layout != DISTINCT_LAYOUT)
          || (frozen & ~1) != 0
          || in.hasRemaining()) {
        throw damaged();
      }
      return new Policy(
          frozen == 1,
          transferMax,
          windows,
          counterparties,
          approvers,
          approvals,
          above,
          seconds,
          changeApprovals,
          layout == DISTINCT_LAYOUT,
          names);
    } catch (BufferUnderflowException shorter) {
      throw damaged();
    }
  }

  private static List<Id> ids(ByteBuffer in) {
    List<Id> ids = new ArrayList<>();
    for (int left = in.getShort() & COUNT_MASK; left > 0; left--) {
      long low = in.getLong();
      ids.add(new Id(in.getLong(), low));
    }
    return ids;
  }

  private static Map<Id, String> names(ByteBuffer in) {
    Map<Id, String> names = new HashMap<>();
    for (int left = in.getShort() & COUNT_MASK; left > 0; left--) {
      long low = in.getLong();
      Id key = new Id(in.getLong(), low);
      byte[] text = new byte[Byte.toUnsignedInt(in.get())];
      in.get(text);
      names.put(key, new String(text, StandardCharsets.UTF_8));
    }
    if (names.isEmpty()) {
      throw damaged();
    }
    return names;
  }

  public static byte[] digest(Policy policy) {
    byte[] bytes = write(policy);
    return Sha256.of(bytes, 0, bytes.length).toBytes();
  }

  private static TallystickException damaged() {
    return ProtocolError.POLICY_DAMAGED.error("the bytes are not a policy in a known format");
  }
}

package io.tallystick.api.decode;

import io.tallystick.protocol.Escrows;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.protocol.member.ValueKind;
import java.io.IOException;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * Reads {@code agent}, {@code condition} and {@code fulfilment} of a transfer. They are written
 * once the row is complete, since they share bytes with other fields.
 */
final class EscrowFields {
  private static final String AGENT = "agent";
  private static final String CONDITION = "condition";

  private static final Pattern HEX = Pattern.compile("[0-9a-fA-F]{64}");
  private static final String HEX_RULE = "32 bytes as 64 hex digits";

  private Id agent;
  private byte[] condition;
  private byte[] fulfilment;

  void agent(RowInput in) throws IOException {
    agent = in.reference();
  }

  void condition(RowInput in) throws IOException {
    condition = bytes(in);
  }

  void fulfilment(RowInput in) throws IOException {
    fulfilment = bytes(in);
  }

  /** The error does not repeat the value, which may be a mistyped secret. */
  private static byte[] bytes(RowInput in) throws IOException {
    String text = in.string(HEX_RULE);
    if (!HEX.matcher(text).matches()) {
      throw in.refused(ProtocolError.VALUE_INVALID, null, HEX_RULE);
    }
    return HexFormat.of().parseHex(text);
  }

  /** Completes the row, and resets this object for the next one. */
  void finish(RowInput in) {
    byte[] b = in.records();
    int at = in.at();
    if (agent != null) {
      requireUnused(in, AGENT, condition != null || hasPendingId(b, at), "condition or pending_id");
      TransferRequest.pendingId(b, at, agent.high(), agent.low());
      addFlag(b, at, TransferFlags.ESCROW);
    } else if (condition != null) {
      long data = TransferRequest.userData128High(b, at) | TransferRequest.userData128Low(b, at);
      requireUnused(in, CONDITION, data != 0 || hasPendingId(b, at), "pending_id or user_data_128");
      Escrows.condition(b, at, Hash.of(condition, 0));
      addFlag(b, at, TransferFlags.HASHLOCK);
    } else if (Escrows.isEscrow(b, at)
        && (TransferRequest.flags(b, at) & TransferFlags.RESERVED) == 0) {
      // With a flag alone, nobody could ever post the hold. Reserved flags are left to the ledger.
      throw in.missing(Escrows.hasAgent(b, at) ? AGENT : CONDITION, "required with this flag");
    }
    if (fulfilment != null) {
      in.value(ValueKind.FULFILMENT, fulfilment);
    }
    agent = null;
    condition = null;
    fulfilment = null;
  }

  private static boolean hasPendingId(byte[] b, int at) {
    return (TransferRequest.pendingIdHigh(b, at) | TransferRequest.pendingIdLow(b, at)) != 0;
  }

  private static void requireUnused(RowInput in, String field, boolean used, String others) {
    if (used) {
      throw in.refused(
          ProtocolError.VALUE_INVALID, field, null, "cannot be combined with " + others);
    }
  }

  private static void addFlag(byte[] b, int at, int flag) {
    TransferRequest.flags(b, at, TransferRequest.flags(b, at) | TransferFlags.PENDING | flag);
  }
}

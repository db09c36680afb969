package io.tallystick.api.decode;

import io.tallystick.protocol.Amounts;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.Notes;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.protocol.member.ValueKind;
import io.tallystick.settlement.BodyKind;
import io.tallystick.settlement.Views.LedgerRow;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The fields of a transfer. */
final class TransferFormat extends RowFormat<TransferFormat.Field> {
  enum Field {
    ID,
    DEBIT_ACCOUNT_ID,
    CREDIT_ACCOUNT_ID,
    AMOUNT,
    LEDGER,
    CODE,
    FLAGS,
    PENDING_ID,
    TIMEOUT,
    USER_DATA_128,
    USER_DATA_64,
    USER_DATA_32,
    TIMESTAMP,
    NOTE,
    AGENT,
    CONDITION,
    FULFILMENT
  }

  private static final Map<String, Field> FIELDS = byName(Field.values());

  private static final int RESOLVES =
      TransferFlags.POST_PENDING_TRANSFER | TransferFlags.VOID_PENDING_TRANSFER;

  private final LedgerField ledgers;
  private final EscrowFields escrow = new EscrowFields();

  TransferFormat(Function<String, Optional<LedgerRow>> ledgers) {
    super(BodyKind.TRANSFERS, FIELDS);
    this.ledgers = new LedgerField(ledgers);
  }

  @Override
  void read(Field field, RowInput in) throws IOException {
    byte[] b = in.records();
    int at = in.at();
    switch (field) {
      case ID -> {
        Id id = in.newId();
        TransferRequest.id(b, at, id.high(), id.low());
        in.nameOfId();
      }
      case DEBIT_ACCOUNT_ID -> {
        Id id = in.reference();
        TransferRequest.debitAccountId(b, at, id.high(), id.low());
      }
      case CREDIT_ACCOUNT_ID -> {
        Id id = in.reference();
        TransferRequest.creditAccountId(b, at, id.high(), id.low());
      }
      case AMOUNT -> TransferRequest.amount(b, at, in.amount());
      case LEDGER -> TransferRequest.ledger(b, at, ledgers.read(in));
      case CODE -> TransferRequest.code(b, at, in.unsigned16());
      case FLAGS -> TransferRequest.flags(b, at, FlagsField.read(in, TransferFlags::of));
      case PENDING_ID -> {
        Id id = in.reference();
        TransferRequest.pendingId(b, at, id.high(), id.low());
      }
      case TIMEOUT -> TransferRequest.timeout(b, at, in.unsigned32());
      case USER_DATA_128 -> {
        Id bits = in.bits128();
        TransferRequest.userData128(b, at, bits.high(), bits.low());
      }
      case USER_DATA_64 -> TransferRequest.userData64(b, at, in.unsigned64());
      case USER_DATA_32 -> TransferRequest.userData32(b, at, in.unsigned32());
      case NOTE -> note(in);
      case AGENT -> escrow.agent(in);
      case CONDITION -> escrow.condition(in);
      case FULFILMENT -> escrow.fulfilment(in);
      case TIMESTAMP -> TransferRequest.timestamp(b, at, in.unsigned64());
    }
  }

  private static void note(RowInput in) throws IOException {
    String text = in.string("a text, " + Notes.RULE);
    byte[] note = text.getBytes(StandardCharsets.UTF_8);
    if (!Notes.acceptable(note) || !new String(note, StandardCharsets.UTF_8).equals(text)) {
      throw in.refused(ProtocolError.NOTE_MALFORMED, text, Notes.RULE);
    }
    in.value(ValueKind.NOTE, note);
  }

  @Override
  void finish(RowInput in) {
    escrow.finish(in);
    byte[] b = in.records();
    int at = in.at();
    int flags = TransferRequest.flags(b, at);
    require(Field.ID, in);
    if ((flags & RESOLVES) == 0) {
      require(Field.DEBIT_ACCOUNT_ID, in);
      require(Field.CREDIT_ACCOUNT_ID, in);
      require(Field.LEDGER, in);
      require(Field.CODE, in);
      require(Field.AMOUNT, in);
    } else if (!has(Field.AMOUNT)) {
      // Without an amount, a post moves the full held amount; for a void, zero already means that.
      if ((flags & TransferFlags.POST_PENDING_TRANSFER) != 0) {
        TransferRequest.amount(b, at, Amounts.AMOUNT_MAX);
      }
    }
  }
}

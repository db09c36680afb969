package io.tallystick.api.decode;

import io.tallystick.protocol.AccountFlags;
import io.tallystick.protocol.AccountRequest;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.BodyKind;
import io.tallystick.settlement.Views.LedgerRow;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The fields of an account. */
final class AccountFormat extends RowFormat<AccountFormat.Field> {
  enum Field {
    ID,
    LEDGER,
    CODE,
    FLAGS,
    USER_DATA_128,
    USER_DATA_64,
    USER_DATA_32,
    TIMESTAMP,
    RESTRICTED,
    OWNER
  }

  private static final Map<String, Field> FIELDS = byName(Field.values());

  private final LedgerField ledgers;

  AccountFormat(Function<String, Optional<LedgerRow>> ledgers) {
    super(BodyKind.ACCOUNTS, FIELDS);
    this.ledgers = new LedgerField(ledgers);
  }

  @Override
  void read(Field field, RowInput in) throws IOException {
    byte[] b = in.records();
    int at = in.at();
    switch (field) {
      case ID -> {
        Id id = in.newId();
        AccountRequest.id(b, at, id.high(), id.low());
        String text = in.ids().get(in.row());
        if (Id.isName(text)) {
          in.name(Id.composed(text));
        } else if (!in.scope().isEmpty() || Id.form(text) == Id.Form.UUID) {
          // The operator's numbers are their own internal ids.
          in.nameOfId();
        }
      }
      case LEDGER -> AccountRequest.ledger(b, at, ledgers.read(in));
      case CODE -> AccountRequest.code(b, at, in.unsigned16());
      case FLAGS -> addFlags(b, at, FlagsField.read(in, AccountFlags::of));
      case RESTRICTED -> addFlags(b, at, in.flag() ? AccountFlags.RESTRICTED : 0);
      case OWNER -> AccountRequest.owner(b, at, ParticipantField.read(in));
      case USER_DATA_128 -> {
        Id bits = in.bits128();
        AccountRequest.userData128(b, at, bits.high(), bits.low());
      }
      case USER_DATA_64 -> AccountRequest.userData64(b, at, in.unsigned64());
      case USER_DATA_32 -> AccountRequest.userData32(b, at, in.unsigned32());
      case TIMESTAMP -> AccountRequest.timestamp(b, at, in.unsigned64());
    }
  }

  private static void addFlags(byte[] b, int at, int flags) {
    AccountRequest.flags(b, at, AccountRequest.flags(b, at) | flags);
  }

  @Override
  void finish(RowInput in) {
    require(Field.ID, in);
    require(Field.LEDGER, in);
    require(Field.CODE, in);
  }
}

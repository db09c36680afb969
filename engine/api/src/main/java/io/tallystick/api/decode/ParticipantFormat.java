package io.tallystick.api.decode;

import io.tallystick.api.error.ApiError;
import io.tallystick.ledger.member.ParticipantRules;
import io.tallystick.protocol.ParticipantCode;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.protocol.member.CapChange;
import io.tallystick.protocol.member.ParticipantRequest;
import io.tallystick.protocol.member.Roles;
import io.tallystick.protocol.member.ValueKind;
import io.tallystick.settlement.BodyKind;
import io.tallystick.settlement.Views.LedgerRow;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The fields of a participant. */
final class ParticipantFormat extends RowFormat<ParticipantFormat.Field> {
  enum Field {
    CODE,
    NAME,
    ROLES,
    SUSPENDED,
    RECOVERY_QUORUM,
    VERSION,
    CAPS
  }

  private static final Map<String, Field> FIELDS = byName(Field.values());

  private final LedgerField ledgers;
  private String code;
  private byte[] name;
  private int roles;
  private boolean suspended;
  private int quorum;
  private int version = 1;
  private List<CapChange> caps;

  ParticipantFormat(Function<String, Optional<LedgerRow>> ledgers) {
    super(BodyKind.PARTICIPANTS, FIELDS);
    this.ledgers = new LedgerField(ledgers);
  }

  @Override
  void read(Field field, RowInput in) throws IOException {
    switch (field) {
      case CODE -> {
        code = in.string("a participant's code");
        if (!ParticipantCode.acceptable(code)) {
          throw in.refused(
              ProtocolError.PARTICIPANT_CODE_MALFORMED, code, "1 to 32 of A-Z a-z 0-9 -");
        }
      }
      case NAME -> {
        String text = in.string("a name");
        name = text.getBytes(StandardCharsets.UTF_8);
        if (!ParticipantRules.nameAcceptable(name)) {
          throw in.refused(
              ApiError.PARTICIPANT_NAME_MALFORMED,
              text,
              "1 to "
                  + ValueKind.DISPLAY_NAME_BYTES_MAX
                  + " bytes of UTF-8 without control characters");
        }
      }
      case ROLES -> roles = RolesField.read(in, Roles.OF_PARTICIPANTS);
      case SUSPENDED -> suspended = in.flag();
      case RECOVERY_QUORUM -> quorum = (int) in.unsigned(ParticipantRequest.QUORUM_MAX);
      case CAPS -> caps = CapsField.read(in, ledgers);
      case VERSION -> version = in.unsigned32();
    }
  }

  @Override
  void finish(RowInput in) {
    require(Field.CODE, in);
    require(Field.NAME, in);
    require(Field.ROLES, in);
    ParticipantRequest.write(
        in.records(),
        in.at(),
        code,
        roles,
        has(Field.SUSPENDED) && suspended ? ParticipantRequest.SUSPENDED : 0,
        has(Field.RECOVERY_QUORUM) ? quorum : 0,
        has(Field.VERSION) ? version : 1);
    in.id(code);
    in.value(ValueKind.DISPLAY_NAME, name);
    if (has(Field.CAPS) && !caps.isEmpty()) {
      in.value(ValueKind.CAPS, CapChange.write(caps));
    }
  }
}

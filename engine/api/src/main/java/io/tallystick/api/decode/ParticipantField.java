package io.tallystick.api.decode;

import io.tallystick.protocol.ParticipantCode;
import java.io.IOException;

/** Reads a field that names a participant. The ledger checks that it exists. */
final class ParticipantField {
  private ParticipantField() {}

  static String read(RowInput in) throws IOException {
    String code = in.string("a participant's code");
    if (!ParticipantCode.acceptable(code)) {
      throw in.here(ParticipantCode.malformed(code));
    }
    return code;
  }
}

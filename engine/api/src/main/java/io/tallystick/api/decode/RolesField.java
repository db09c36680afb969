package io.tallystick.api.decode;

import com.fasterxml.jackson.core.JsonToken;
import io.tallystick.api.error.ApiError;
import io.tallystick.protocol.member.Roles;
import java.io.IOException;

/** Reads the field {@code roles}: an array of names. */
final class RolesField {
  private RolesField() {}

  /**
   * The ledger decides which of these roles are allowed.
   *
   * @param usual roles listed in the error for an unknown name
   */
  static int read(RowInput in, int usual) throws IOException {
    in.expect(JsonToken.START_ARRAY, "an array of roles");
    int roles = 0;
    while (in.next() != JsonToken.END_ARRAY) {
      String name = in.string("the name of a role");
      int role = Roles.of(name);
      if (role == 0) {
        throw in.refused(
            ApiError.ROLE_UNKNOWN, name, "one of " + String.join(", ", Roles.names(usual)));
      }
      roles |= role;
    }
    return roles;
  }
}

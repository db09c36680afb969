package io.tallystick.api.decode;

import com.fasterxml.jackson.core.JsonToken;
import io.tallystick.api.error.ApiError;
import io.tallystick.protocol.member.CapChange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Reads the field {@code caps} of a participant: the net debit caps that change. */
final class CapsField {
  private static final String RULE =
      "an array of up to "
          + CapChange.PER_ROW_MAX
          + " objects with ledger and cap, which is minor units or null";

  private CapsField() {}

  static List<CapChange> read(RowInput in, LedgerField ledgers) throws IOException {
    in.expect(JsonToken.START_ARRAY, RULE);
    List<CapChange> changes = new ArrayList<>();
    while (in.next() != JsonToken.END_ARRAY) {
      in.expect(JsonToken.START_OBJECT, RULE);
      if (changes.size() == CapChange.PER_ROW_MAX) {
        throw in.refused(ApiError.CAPS_MALFORMED, null, RULE);
      }
      changes.add(change(in, ledgers));
    }
    return changes;
  }

  /** A missing {@code cap} is refused, since taking it for null would lift a cap by mistake. */
  private static CapChange change(RowInput in, LedgerField ledgers) throws IOException {
    Integer ledger = null;
    Long cap = null;
    while (in.next() != JsonToken.END_OBJECT) {
      String name = in.fieldName();
      in.next();
      if (name.equals("ledger") && ledger == null) {
        ledger = ledgers.read(in);
      } else if (name.equals("cap") && cap == null) {
        cap = in.token() == JsonToken.VALUE_NULL ? CapChange.DEFAULT : in.amount();
      } else {
        throw in.refused(ApiError.CAPS_MALFORMED, name, RULE);
      }
    }
    if (ledger == null || cap == null) {
      throw in.refused(ApiError.CAPS_MALFORMED, null, RULE);
    }
    return new CapChange(ledger, cap);
  }
}

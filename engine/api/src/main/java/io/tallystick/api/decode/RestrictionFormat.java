package io.tallystick.api.decode;

import io.tallystick.protocol.AccountRequest;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.BodyKind;
import java.io.IOException;
import java.util.Map;

/** The only field of a restriction: the id of an existing account. */
final class RestrictionFormat extends RowFormat<RestrictionFormat.Field> {
  enum Field {
    ID
  }

  private static final Map<String, Field> FIELDS = byName(Field.values());

  RestrictionFormat() {
    super(BodyKind.RESTRICTIONS, FIELDS);
  }

  @Override
  void read(Field field, RowInput in) throws IOException {
    Id account = in.reference();
    in.id(in.text("an id"));
    AccountRequest.id(in.records(), in.at(), account.high(), account.low());
  }

  @Override
  void finish(RowInput in) {
    require(Field.ID, in);
  }
}

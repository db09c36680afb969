package io.tallystick.api.decode;

import io.tallystick.protocol.AccountRequest;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.BodyKind;
import java.io.IOException;

/** The only field of a restriction: the id of an existing account. */
final class RestrictionFormat implements RowFormat {
  private static final String[] NAMES = {"id"};

  @Override
  public BodyKind kind() {
    return BodyKind.RESTRICTIONS;
  }

  @Override
  public String[] fieldNames() {
    return NAMES;
  }

  @Override
  public int field(String name) {
    return name.equals(NAMES[0]) ? 0 : NO_FIELD;
  }

  @Override
  public void read(int field, RowInput in) throws IOException {
    Id account = in.reference();
    in.id(in.text("an id"));
    AccountRequest.id(in.records(), in.at(), account.high(), account.low());
  }

  @Override
  public void finish(RowInput in, long given) {
    if (given == 0) {
      throw in.missing(NAMES[0]);
    }
  }
}

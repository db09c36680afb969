package io.tallystick.account.actor;

import io.tallystick.account.TestLedger;
import io.tallystick.protocol.AccountRequest;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import java.util.List;

/** Opens accounts in euros that are not guarded. */
public final class OrdinaryAccounts {
  private OrdinaryAccounts() {}

  /** Their ids are consecutive numbers. */
  public static void open(TestLedger ledger, long first, int count) {
    byte[] rows = new byte[count * Body.RECORD_BYTES];
    for (int i = 0; i < count; i++) {
      AccountRequest.id(rows, i * Body.RECORD_BYTES, 0, first + i);
      AccountRequest.ledger(rows, i * Body.RECORD_BYTES, 978);
      AccountRequest.code(rows, i * Body.RECORD_BYTES, 1);
    }
    ledger.apply(new Body(BodyKind.ACCOUNTS, count, rows, List.of(), false));
  }
}

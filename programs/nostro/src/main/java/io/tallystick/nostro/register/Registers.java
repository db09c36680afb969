package io.tallystick.nostro.register;

import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Ledger;
import java.util.HashMap;
import java.util.Map;

/** One register for each nostro account, for all readers on a thread. Not thread-safe. */
public final class Registers {
  private final Ledger ledger;
  private final String program;
  private final Map<Nostro, Register> all = new HashMap<>();

  public Registers(MemberMoney money) {
    this.ledger = money.ledger();
    this.program = money.program();
  }

  public Register of(Nostro nostro) {
    return all.computeIfAbsent(nostro, one -> new Register(ledger, program, one));
  }
}

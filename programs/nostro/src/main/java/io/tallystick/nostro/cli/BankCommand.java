package io.tallystick.nostro.cli;

import io.tallystick.nostro.desk.BankProgram;
import io.tallystick.program.cli.LedgerCommand;

/** A command below {@code bank}, which works on the members' money of any program. */
abstract class BankCommand extends LedgerCommand {
  /** Set by {@link BankCommands}. */
  BankProgram program;
}

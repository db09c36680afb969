package io.tallystick.fx.app.cli;

import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.DeskTables;
import java.time.LocalDate;
import picocli.CommandLine.Option;

/** The options that select nets and fixings. */
final class NetFilter {
  @Option(
      names = "--counterparty",
      paramLabel = "BANK",
      description = "Only those with this counterparty.")
  String counterparty;

  @Option(
      names = "--value-date",
      paramLabel = "DATE",
      description = "Only those with this value date.")
  LocalDate valueDate;

  /** Fails with {@code member_unknown}, since a misspelt name would look like no business. */
  void check(DeskRules rules) {
    if (counterparty != null && !rules.tables().members().containsKey(counterparty)) {
      throw DeskTables.unknownMember(counterparty);
    }
  }

  boolean selects(String bank, LocalDate date) {
    return (counterparty == null || counterparty.equals(bank))
        && (valueDate == null || valueDate.equals(date));
  }
}

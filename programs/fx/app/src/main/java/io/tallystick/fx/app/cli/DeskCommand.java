package io.tallystick.fx.app.cli;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.app.kind.DeskKind;
import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine.Mixin;

/** A command of the currency desk. */
abstract class DeskCommand extends LedgerCommand {
  @Mixin final DeskFolder place = new DeskFolder();

  private Ledger ledger;
  private DeskKind kind;

  @Override
  protected int run(Ledger connected) throws IOException {
    ledger = connected;
    DeskRules rules = place.rules(ledger, context.err());
    kind = DeskKind.of(rules);
    Desk desk = Desks.open(ledger, rules, place.snapshot(), context.clock());
    int exitCode = run(desk, rules);
    desk.saveForNextCommand();
    return exitCode;
  }

  final DeskKind kind() {
    return kind;
  }

  /** Runs the command and returns its exit code. */
  abstract int run(Desk desk, DeskRules rules) throws IOException;

  /** The ledger behind the desk. */
  final Ledger ledger() {
    return ledger;
  }

  /** A trade id from the command line, such as {@code ALPHA/17}. */
  final TradeId trade(String text) {
    return typed(() -> TradeId.ofLabel(text));
  }

  /** The trade with a typed label, of any value date. */
  final TradeView find(Desk desk, String label) {
    TradeId id = trade(label);
    Optional<TradeView> found = desk.find(id);
    if (found.isPresent()) {
      return found.get();
    }
    Optional<TradeView> named =
        desk.book().amendments().reference(id).flatMap(one -> desk.find(one.trade()));
    if (named.isPresent()) {
      throw DeskError.TRADE_NOT_FOUND.error(
          label
              + " is a further reference of "
              + named.get().trade().label()
              + ": name that trade");
    }
    throw DeskError.TRADE_NOT_FOUND.error(
        "there is no trade " + label + ": fx trade list shows them");
  }

  /** An amount from the command line, in minor units. */
  final long minor(String text, String currency, Scales scales) {
    return amount(text, currency, scales.of(currency));
  }

  /** Reports invalid input as a usage error. */
  final <T> T typed(Supplier<T> read) {
    try {
      return read.get();
    } catch (TallystickException e) {
      throw e.kind() == ErrorKind.INVALID ? usage(Failures.text(e)) : e;
    }
  }
}

package io.tallystick.cards.day;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.app.cli.CardsCommandLine;
import io.tallystick.cards.app.console.CardsPages;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.PressedButton;
import io.tallystick.program.console.ShownPage;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A {@link Scheme} in EUR and USD with automatic pay-outs, and an operator's command line. */
final class Defaults {
  final Scheme scheme;
  final InMemoryLedger ledger;
  private final StringWriter text = new StringWriter();
  private int transfers;

  Defaults(Path folder) {
    scheme = new Scheme(folder, "", "EUR,1,14:00,yes\nUSD,1,14:00,yes");
    ledger = scheme.ledger;
    Clearer.load(
        ledger,
        Map.of(TableName.MEMBERS, "A,,AAAAATWW,EUR USD\nB,,BBBBATWW,EUR USD\nC,,CCCCDEFF,EUR USD"));
  }

  /** Runs a command of {@code cards}, and returns what it printed. */
  String run(String line) {
    text.getBuffer().setLength(0);
    PrintWriter out = new PrintWriter(text, true);
    String folder = line.startsWith("member pay-out") ? " --folder " + scheme.folder : "";
    CardsCommandLine.create(
            new ProgramContext(out, out, options -> ledger, scheme.clock, Map.of("USER", "anna")))
        .execute((line + folder).split(" "));
    return text.toString();
  }

  /** Runs commands, separated by semicolons, and approves each. */
  void approved(String lines) {
    for (String line : lines.split("; *")) {
      assertThat(run(line)).contains("waits for a second person");
      assertThat(ledger.approveAll()).containsExactly("created");
    }
  }

  void payIn(String memberCurrencyAmount) {
    approved("member pay-in " + memberCurrencyAmount + " --reference in-" + ++transfers);
  }

  /** Makes one member owe another minor units in the open window. */
  void owe(String debtor, String creditor, long amount, String currency) {
    Movement movement =
        new Movement(
            Accounts.position(debtor, currency),
            Accounts.position(creditor, currency),
            amount,
            currency);
    Posting row = Posting.of(new Ids().of("test/" + ++transfers), Code.CORRECTION, movement);
    assertThat(ledger.submit(List.of(row)).join().get(0).isCreated()).isTrue();
  }

  /** Closes the open window, and tries to settle it. */
  String settle() {
    run("window close");
    return run("window settle " + scheme.closed());
  }

  /** Two rounds of a server that has just started. Returns the pay-outs since the last call. */
  List<String> serve() throws IOException {
    scheme.restart();
    for (int round = 0; round < 2; round++) {
      new CardBank().collectDebts(ledger);
      scheme.serve();
    }
    List<String> events = List.copyOf(scheme.events);
    scheme.events.clear();
    return events;
  }

  long euros(String account) {
    return ledger.net(account + ":EUR");
  }

  List<ConsolePage> pages() {
    return new CardsPages(ledger, new CardBank(), scheme.folder, scheme.clock).all();
  }

  /** Presses a button of the page Now, and approves its request. */
  void press(String label) {
    request(label);
    assertThat(ledger.approveAll()).containsExactly("created");
  }

  /** Presses a button of the page Now. */
  void request(String label) {
    PressedButton.now(pages(), label)
        .run(
            ledger,
            (used, out, words) ->
                CardsCommandLine.create(
                        new ProgramContext(out, out, options -> used, scheme.clock, Map.of()))
                    .execute(words));
  }

  String now() {
    return ShownPage.text(pages(), "now");
  }
}

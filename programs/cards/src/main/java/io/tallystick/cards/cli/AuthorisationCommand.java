package io.tallystick.cards.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.card.AuthorisationEvent;
import io.tallystick.cards.card.CardHistories;
import io.tallystick.cards.card.MessageNote;
import io.tallystick.cards.card.References;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.tables.TextTable;
import java.time.temporal.ChronoUnit;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code authorisation show}. */
@Command(
    description = "Show an authorisation, from its request to its presentments.",
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} 261112000000017"})
final class AuthorisationCommand extends LedgerCommand {
  static final String NETWORK_ID_RULE =
      "a network id has 15 digits, as in element 63 of an approval";

  @Parameters(paramLabel = "NETWORK-ID", description = "The 15 digits of element 63.")
  String networkId;

  AuthorisationCommand(ProgramContext context) {
    super(context);
  }

  @Override
  protected int run(Ledger ledger) {
    if (!References.isNetworkId(networkId) || Long.parseLong(networkId) == 0) {
      throw usage(NETWORK_ID_RULE);
    }
    CardHistories.Trace trace = new CardHistories(ledger).trace(Long.parseLong(networkId));
    List<AuthorisationEvent> events =
        trace.transfers().stream().flatMap(row -> AuthorisationEvent.of(row).stream()).toList();
    if (events.isEmpty()) {
      throw TallystickException.of(
          ErrorKind.NOT_FOUND, "authorisation_not_found", "no approval has this network id");
    }
    List<String> tokens =
        trace.transfers().stream()
            .flatMap(row -> MessageNote.of(row).stream())
            .map(MessageNote::token)
            .distinct()
            .toList();
    if (connection.isJson()) {
      ObjectNode json = JsonNodeFactory.instance.objectNode().put("network_id", networkId);
      tokens.forEach(json.putArray("tokens")::add);
      json.putArray("authorisations")
          .addAll(trace.authorisations().stream().map(AuthorisationView::json).toList());
      json.putArray("events").addAll(events.stream().map(AuthorisationView::json).toList());
      print(json);
      return DONE;
    }
    tokens.forEach(token -> print("card " + token));
    if (!trace.authorisations().isEmpty()) {
      AuthorisationView.table(trace.authorisations()).print(context.out());
    }
    print("");
    TextTable table = new TextTable("time", "event", "amount", "detail");
    events.forEach(
        event ->
            table.row(
                event.transfer().time().truncatedTo(ChronoUnit.SECONDS),
                event.name(),
                AuthorisationView.money(event),
                event.detail()));
    table.print(context.out());
    return DONE;
  }
}

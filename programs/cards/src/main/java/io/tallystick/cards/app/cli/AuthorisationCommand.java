package io.tallystick.cards.app.cli;

import io.tallystick.cards.authorisation.routed.log.RoutedTrace;
import io.tallystick.cards.scheme.card.AuthorisationEvent;
import io.tallystick.cards.scheme.card.CardHistories;
import io.tallystick.cards.scheme.card.References;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.cardholder.MessageAnswered;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.ledger.Ledger;
import java.util.List;
import java.util.stream.Stream;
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

  private record Answer(
      String networkId, List<String> tokens, Listing<?> authorisations, Listing<?> events) {}

  @Override
  protected int run(Ledger ledger) {
    require(References.isNetworkId(networkId) && Long.parseLong(networkId) != 0, NETWORK_ID_RULE);
    CardHistories.Trace trace = new CardHistories(ledger).trace(Long.parseLong(networkId));
    RoutedTrace routed = RoutedTrace.read(ledger, Long.parseLong(networkId));
    List<AuthorisationEvent> events =
        Stream.concat(
                trace.transfers().stream().flatMap(row -> AuthorisationEvent.of(row).stream()),
                routed.events().stream())
            .toList();
    if (events.isEmpty()) {
      throw CardError.AUTHORISATION_NOT_FOUND.error("no approval has this network id");
    }
    List<String> tokens =
        Stream.concat(
                trace.transfers().stream()
                    .flatMap(row -> MessageAnswered.read(row).stream())
                    .map(MessageAnswered::token),
                routed.authorisations().stream().map(one -> one.key().token()))
            .filter(token -> !token.isEmpty())
            .distinct()
            .toList();
    Listing<?> authorisations =
        AuthorisationView.of(trace.authorisations(), routed.authorisations());
    printJson(new Answer(networkId, tokens, authorisations, AuthorisationView.events(events)));
    tokens.forEach(token -> print("card " + token));
    if (!authorisations.isEmpty()) {
      print(authorisations.table());
    }
    print("");
    print(AuthorisationView.events(events).table());
    return DONE;
  }
}

package io.tallystick.cards.app.cli;

import io.tallystick.cards.authorisation.routed.log.ReservationRelease;
import io.tallystick.cards.authorisation.routed.log.RouteLogs;
import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.scheme.card.Authorisation;
import io.tallystick.cards.scheme.card.HoldRelease;
import io.tallystick.cards.scheme.card.References;
import io.tallystick.cards.scheme.file.CardTokenForm;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Minor;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code authorisation release}. */
@Command(
    description = {
      "Release a hold that its acquirer will neither present nor reverse.",
      "A second person approves it. A later presentment still charges the card.",
      "The issuer of an original credit is repaid from the acquirer's position, and a later record is rejected."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} 261112000000017"})
final class AuthorisationReleaseCommand extends LedgerCommand {
  @Parameters(paramLabel = "NETWORK-ID", description = "As cards card show lists it.")
  String networkId;

  @Option(
      names = "--card",
      paramLabel = "TOKEN",
      description = "The card; required only if several have this network id.")
  String token;

  @Mixin final RequestOptions waiting = new RequestOptions();

  private record Answer(
      String networkId, String token, @Minor long amount, String currency, String outcome) {}

  @Override
  protected int run(Ledger ledger) {
    if (!References.isNetworkId(networkId) || Long.parseLong(networkId) == 0) {
      throw usage(AuthorisationCommand.NETWORK_ID_RULE);
    }
    // The argument is never quoted, since it may be a card number.
    if (token != null && CardTokenForm.read(token).isEmpty()) {
      throw usage("--card takes a token, tok:…, as cards card import lists it");
    }
    long id = Long.parseLong(networkId);
    Optional<String> card = Optional.ofNullable(token);
    HoldRelease kept = new HoldRelease(ledger);
    List<RoutedAuthorisation> routed =
        new RouteLogs(ledger)
            .withNetworkId(id).stream()
                .filter(one -> card.map(one.key().token()::equals).orElse(true))
                .toList();
    if (!routed.isEmpty()) {
      HoldRelease.refuseAmbiguous(id, routed.size() + kept.candidates(id, card).size());
      RoutedAuthorisation one = routed.get(0);
      ReservationRelease.Released released = new ReservationRelease(ledger).release(one, who());
      return report(one.key().token(), released.amount(), one.currency(), released.outcome());
    }
    HoldRelease.Released released = kept.release(id, card, who());
    Authorisation one = released.authorisation();
    long amount = one.hold().movement().amount();
    return report(one.accounts().token(), amount, one.accounts().currency(), released.outcome());
  }

  private int report(String card, long amount, String currency, PaymentOutcome outcome) {
    printJson(new Answer(networkId, card, amount, currency, WireNames.of(outcome)));
    String money = Money.named(amount, currency);
    print(
        switch (outcome) {
          case DONE -> "released " + money + " on card " + card;
          case DONE_BEFORE -> "the hold of " + money + " was released before";
          case WAITING -> "the release of " + money + ' ' + WAITS;
        });
    return waiting.exitCode(outcome.isWaiting());
  }
}

package io.tallystick.cards.cli;

import io.tallystick.cards.card.Authorisation;
import io.tallystick.cards.card.HoldRelease;
import io.tallystick.cards.card.References;
import io.tallystick.cards.file.CardTokenForm;
import io.tallystick.cards.file.WireNames;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Minor;
import io.tallystick.program.cli.Money;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.ledger.Ledger;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code authorisation release}. */
@Command(
    description = {
      "Release a hold that its acquirer will neither present nor reverse.",
      "A second person approves it. A later presentment still charges the card."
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
    HoldRelease.Released released =
        new HoldRelease(ledger)
            .release(Long.parseLong(networkId), Optional.ofNullable(token), who());
    Authorisation one = released.authorisation();
    long amount = one.hold().movement().amount();
    String currency = one.accounts().currency();
    String card = one.accounts().token();
    printJson(new Answer(networkId, card, amount, currency, WireNames.of(released.outcome())));
    String money = Money.named(amount, currency);
    print(
        switch (released.outcome()) {
          case DONE -> "released " + money + " on card " + card;
          case DONE_BEFORE -> "the hold of " + money + " was released before";
          case WAITING -> "the release of " + money + ' ' + WAITS;
        });
    return waiting.exitCode(released.outcome().isWaiting());
  }
}

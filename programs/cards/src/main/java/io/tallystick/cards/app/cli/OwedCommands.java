package io.tallystick.cards.app.cli;

import io.tallystick.cards.authorisation.routed.log.OwedDrops;
import io.tallystick.cards.authorisation.routed.log.OwedMessages;
import io.tallystick.cards.authorisation.routed.log.OwedReader;
import io.tallystick.cards.scheme.card.References;
import io.tallystick.cards.scheme.event.route.OwedDropped;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.options.ThroughOption;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.cli.ProgramJson;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands below {@code owed-message}. */
final class OwedCommands {
  private OwedCommands() {}

  @Command(
      description = "List the advices and reversals that issuers have yet to acknowledge.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} B"})
  static final class ListAll extends LedgerCommand {
    @Parameters(arity = "0..1", paramLabel = "ISSUER", description = "Only those of this member.")
    String issuer;

    @Override
    protected int run(Ledger ledger) {
      List<OwedMessages.Owed> all = new OwedReader(ledger).read().all();
      if (issuer != null) {
        String member = new Catalogue(ledger).member(issuer.toUpperCase(Locale.ROOT)).code();
        all = all.stream().filter(one -> one.message().issuer().equals(member)).toList();
      }
      print(
          Listing.of(all, (one, amount) -> Money.format(amount, one.message().message().currency()))
              .column("issuer", one -> one.message().issuer())
              .column("network id", one -> Long.toString(one.message().key().networkId()))
              .column("cause", one -> WireNames.of(one.message().cause()))
              .amount("amount", one -> one.message().message().amount())
              .amount("remains", one -> one.message().remains())
              .column("currency", one -> one.message().message().currency())
              .column("acquirer", one -> one.message().key().acquirer())
              .column("since", OwedMessages.Owed::since)
              .field("token", one -> one.message().key().token())
              .field("number_lost", OwedMessages.Owed::isNumberLost),
          "no message is owed");
      return DONE;
    }
  }

  @Command(
      description = {
        "Drop messages that an issuer will never acknowledge. A second person approves it.",
        "The issuer then has to correct its holds itself, so send it their list first."
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} B --until 2027-01-04T18:00:00Z"})
  static final class Drop extends LedgerCommand {
    @Parameters(paramLabel = "ISSUER", description = "The issuer's short name.")
    String issuer;

    @Option(
        names = "--network-id",
        paramLabel = "NETWORK-ID",
        description = "Only the messages of this authorisation.")
    String networkId;

    @Option(
        names = "--until",
        paramLabel = "TIME",
        description =
            "Only those owed by then, such as 2027-01-04T18:00:00Z: the time of the list that the issuer has got.")
    String until;

    @Mixin final ThroughOption through = new ThroughOption();

    @Mixin final RequestOptions waiting = new RequestOptions();

    private record Answer(String issuer, int messages, String outcome) {}

    @Override
    protected int run(Ledger ledger) {
      require(
          networkId == null
              || (References.isNetworkId(networkId) && Long.parseLong(networkId) != 0),
          AuthorisationCommand.NETWORK_ID_RULE);
      require(
          until != null || through.isGiven() || networkId != null,
          "the issuer never learns of a dropped message: send it the output of cards owed-message list, and give the time of that list as --until");
      String member = new Catalogue(ledger).member(issuer.toUpperCase(Locale.ROOT)).code();
      OwedDropped wanted =
          new OwedDropped(
              member,
              through.end("--until", until).orElse(Instant.MAX),
              networkId == null ? 0 : Long.parseLong(networkId),
              who());
      Optional<OwedDrops.Requested> requested = new OwedDrops(ledger).request(wanted);
      if (requested.isEmpty()) {
        printJson(new Answer(member, 0, "nothing_owed"));
        print("nothing to drop: no such message is owed to " + member);
        return DONE;
      }
      int count = requested.get().messages();
      PaymentOutcome outcome = requested.get().outcome();
      printJson(new Answer(member, count, ProgramJson.code(outcome)));
      String messages = count + (count == 1 ? " message" : " messages") + " for " + member;
      print(outcome.isWaiting() ? "the drop of " + messages + ' ' + WAITS : "dropped " + messages);
      return waiting.exitCode(outcome.isWaiting());
    }
  }
}

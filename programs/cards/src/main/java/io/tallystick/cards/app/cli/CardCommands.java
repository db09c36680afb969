package io.tallystick.cards.app.cli;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.tallystick.cards.app.console.CardFunds;
import io.tallystick.cards.authorisation.WrongExpiries;
import io.tallystick.cards.scheme.card.Authorisation;
import io.tallystick.cards.scheme.card.CardHistories;
import io.tallystick.cards.scheme.card.CardState;
import io.tallystick.cards.scheme.card.CardStates;
import io.tallystick.cards.scheme.event.cardholder.CardStatus;
import io.tallystick.cards.scheme.file.CardTokenForm;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.cli.ProgramJson;
import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.tables.TextTable;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands below {@code card} that concern one card. */
final class CardCommands {
  private CardCommands() {}

  abstract static class OfCard extends LedgerCommand {
    @Parameters(paramLabel = "TOKEN", description = "As card import lists it.")
    String token;

    private record Changed(String token, String status, boolean changed) {}

    /** The argument is never quoted, since it may be a card number. */
    final String token() {
      return CardTokenForm.read(token)
          .orElseThrow(
              () -> usage("name the card by its token, tok:…, as cards card import lists it"))
          .token();
    }

    final int set(Ledger ledger, CardStatus status) {
      boolean changed = new CardStates(ledger).set(token(), status, who());
      if (status == CardStatus.ACTIVE) {
        changed |= WrongExpiries.lift(ledger, context.clock(), token(), who());
      }
      printJson(new Changed(token, WireNames.of(status), changed));
      print(token + (changed ? " is now " : " is already ") + WireNames.of(status));
      return DONE;
    }
  }

  @Command(
      description = "Decline a card's further requests. Its presentments still clear.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} TOKEN --reason stolen"})
  static final class Block extends OfCard {
    @Option(
        names = "--reason",
        paramLabel = "REASON",
        defaultValue = "frozen",
        description = "frozen (response 62; the default), lost (41) or stolen (43).")
    String reason;

    @Override
    protected int run(Ledger ledger) {
      return set(
          ledger,
          CardStatus.NAMES
              .find(reason.toLowerCase(Locale.ROOT))
              .filter(status -> status != CardStatus.ACTIVE)
              .orElseThrow(() -> usage("--reason takes frozen, lost or stolen")));
    }
  }

  @Command(
      description = "Lift a card's block, and its lock-outs for wrong expiry dates.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} TOKEN"})
  static final class Unblock extends OfCard {
    @Override
    protected int run(Ledger ledger) {
      return set(ledger, CardStatus.ACTIVE);
    }
  }

  @Command(
      description = "Show a card's status, balance, debt and open holds.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} TOKEN"})
  static final class Show extends OfCard {
    private record Card(
        String token,
        String issuer,
        String currency,
        String expiry,
        Optional<String> oldExpiry,
        String status) {}

    private record Answer(
        @JsonUnwrapped Card card,
        @JsonUnwrapped CardFunds funds,
        Map<String, Instant> lockedOutUntil,
        Listing<?> holds) {}

    @Override
    protected int run(Ledger ledger) {
      CardState state = new CardStates(ledger).of(token());
      CardFunds funds = CardFunds.read(ledger, state.accounts());
      long fromNs = CardHistories.reachNs(Instant.ofEpochSecond(0, ledger.newestNs()));
      List<Authorisation> all = new CardHistories(ledger).read(token, fromNs, row -> false).all();
      Listing<?> open = AuthorisationView.of(all.stream().filter(Authorisation::isOpen).toList());
      Map<String, Instant> lockOuts = WrongExpiries.lockOuts(ledger, context.clock(), token);
      Card card = describe(state, lockOuts);
      printJson(new Answer(card, funds, lockOuts, open));
      TextTable facts = TextTable.facts();
      ProgramJson.tree(card)
          .properties()
          .forEach(one -> facts.fact(one.getKey(), one.getValue().asText()));
      lockOuts.forEach(
          (acquirer, until) ->
              facts.fact("locked out", acquirer + " until " + until + ", for wrong expiry dates"));
      print(
          facts
              .fact("balance", Money.format(funds.balance(), card.currency))
              .fact("held", Money.format(funds.held(), card.currency))
              .fact("owed", Money.format(funds.owed(), card.currency))
              .fact("available", Money.format(funds.available(), card.currency)));
      if (!open.isEmpty()) {
        print("");
        print(open.table());
      }
      return DONE;
    }

    private static Card describe(CardState card, Map<String, Instant> lockOuts) {
      boolean isLocked = card.status() == CardStatus.ACTIVE && !lockOuts.isEmpty();
      return new Card(
          card.token(),
          card.accounts().issuer(),
          card.accounts().currency(),
          CardState.text(card.expiry()),
          card.oldExpiry().map(CardState::text),
          isLocked ? "locked" : WireNames.of(card.status()));
    }
  }
}

package io.tallystick.cards.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.cards.acceptor.WrongExpiries;
import io.tallystick.cards.card.Authorisation;
import io.tallystick.cards.card.CardAccounts;
import io.tallystick.cards.card.CardHistories;
import io.tallystick.cards.card.CardState;
import io.tallystick.cards.card.CardStates;
import io.tallystick.cards.card.CardStatus;
import io.tallystick.cards.file.CardTokenForm;
import io.tallystick.cards.file.WireNames;
import io.tallystick.client.Balances;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Money;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.tables.TextTable;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands below {@code card} that concern one card. */
final class CardCommands {
  private CardCommands() {}

  abstract static class OfCard extends LedgerCommand {
    @Parameters(paramLabel = "TOKEN", description = "As card import lists it.")
    String token;

    OfCard(ProgramContext context) {
      super(context);
    }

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
      if (connection.isJson()) {
        print(
            JsonNodeFactory.instance
                .objectNode()
                .put("token", token)
                .put("status", WireNames.of(status))
                .put("changed", changed));
      } else {
        print(token + (changed ? " is now " : " is already ") + WireNames.of(status));
      }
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

    Block(ProgramContext context) {
      super(context);
    }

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
    Unblock(ProgramContext context) {
      super(context);
    }

    @Override
    protected int run(Ledger ledger) {
      return set(ledger, CardStatus.ACTIVE);
    }
  }

  @Command(
      description = "Show a card's status, balance, debt and open holds.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} TOKEN"})
  static final class Show extends OfCard {
    Show(ProgramContext context) {
      super(context);
    }

    @Override
    protected int run(Ledger ledger) {
      CardState card = new CardStates(ledger).of(token());
      CardAccounts accounts = card.accounts();
      Map<String, Balances> balances =
          ledger.cardholderBalances(List.of(token, accounts.debtAccount()));
      Balances own = balances.get(token);
      long owed = -balances.get(accounts.debtAccount()).net();
      Map<String, Long> amounts = new LinkedHashMap<>();
      amounts.put("balance", own.net());
      amounts.put("held", own.debitsPending());
      amounts.put("owed", owed);
      amounts.put("available", Math.max(0, own.available() - owed));
      long fromNs = CardHistories.reachNs(Instant.ofEpochSecond(0, ledger.newestNs()));
      List<Authorisation> open =
          new CardHistories(ledger)
              .read(token, fromNs, row -> false).all().stream()
                  .filter(Authorisation::isOpen)
                  .toList();
      Map<String, Instant> lockOuts = WrongExpiries.lockOuts(ledger, context.clock(), token);
      ObjectNode json = describe(card, lockOuts);
      if (connection.isJson()) {
        amounts.forEach((name, amount) -> json.put(name, Long.toString(amount)));
        ObjectNode ends = json.putObject("locked_out_until");
        lockOuts.forEach((acquirer, until) -> ends.put(acquirer, until.toString()));
        json.putArray("holds").addAll(open.stream().map(AuthorisationView::json).toList());
        print(json);
        return DONE;
      }
      TextTable facts = TextTable.facts();
      json.properties().forEach(field -> facts.fact(field.getKey(), field.getValue().asText()));
      lockOuts.forEach(
          (acquirer, until) ->
              facts.fact("locked out", acquirer + " until " + until + ", for wrong expiry dates"));
      amounts.forEach(
          (name, amount) -> facts.fact(name, Money.format(amount, accounts.currency())));
      facts.print(context.out());
      if (!open.isEmpty()) {
        print("");
        AuthorisationView.table(open).print(context.out());
      }
      return DONE;
    }

    private static ObjectNode describe(CardState card, Map<String, Instant> lockOuts) {
      ObjectNode json =
          JsonNodeFactory.instance
              .objectNode()
              .put("token", card.token())
              .put("issuer", card.accounts().issuer())
              .put("currency", card.accounts().currency())
              .put("expiry", CardState.text(card.expiry()));
      card.oldExpiry().ifPresent(old -> json.put("old_expiry", CardState.text(old)));
      boolean isLocked = card.status() == CardStatus.ACTIVE && !lockOuts.isEmpty();
      return json.put("status", isLocked ? "locked" : WireNames.of(card.status()));
    }
  }
}

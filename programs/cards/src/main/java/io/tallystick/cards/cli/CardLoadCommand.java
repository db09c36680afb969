package io.tallystick.cards.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.cards.card.CardEntry;
import io.tallystick.cards.card.CardFile;
import io.tallystick.cards.card.CardLoading;
import io.tallystick.cards.file.WireNames;
import io.tallystick.cards.token.CardTokens;
import io.tallystick.options.ReadingOption;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Money;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.tables.TextTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code card import}. */
@Command(
    description = {
      "Open and fund cards, and list their tokens. Columns: card, currency, expiry (YYMM), amount"
          + " (minor units; negative to withdraw), reference, keep_old_expiry (yes or no).",
      "If control has approvers, load the file again once it is approved. The exit code is 1 if an"
          + " amount was refused."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} cards.csv > tokens.txt"})
final class CardLoadCommand extends LedgerCommand {
  @Parameters(paramLabel = "FILE", description = "A CSV file or a spreadsheet.")
  Path file;

  @Mixin final CardKeyOptions cardKeys = new CardKeyOptions();
  @Mixin final ReadingOption form = new ReadingOption();
  @Mixin final RequestOptions waiting = new RequestOptions();

  CardLoadCommand(ProgramContext context) {
    super(context);
  }

  @Override
  protected int run(Ledger ledger) throws IOException {
    CardTokens tokens = new CardTokens(cardKeys.keys(context, ledger), first -> "");
    List<CardEntry> entries = CardFile.read(file, form.get(), tokens, this::warn);
    CardLoading.Loaded loaded =
        new CardLoading(ledger, context.err()::println).load(entries, who());
    boolean isWaiting = loaded.funding().contains(CardLoading.Funding.WAITING);
    if (connection.isJson()) {
      print(json(entries, loaded).put("waiting", isWaiting));
    } else {
      table(entries, loaded).print(context.out());
      print(
          "rows: "
              + entries.size()
              + ", new cards: "
              + loaded.opened()
              + ", digest "
              + KeyedIds.hex(loaded.digest()));
      if (isWaiting) {
        print("funding waits for a second person: " + APPROVALS);
        print("once it is approved, run this command again");
      }
    }
    long refused = loaded.funding().stream().filter(CardLoading.Funding::isRefused).count();
    if (refused > 0) {
      warn("refused amounts: " + refused + ". Load them again under new references");
      return REFUSED;
    }
    return waiting.exitCode(isWaiting);
  }

  private static TextTable table(List<CardEntry> entries, CardLoading.Loaded loaded) {
    TextTable table = new TextTable("line", "token", "amount", "currency", "funding");
    for (int at = 0; at < entries.size(); at++) {
      CardEntry entry = entries.get(at);
      table.row(
          entry.line(),
          entry.token(),
          Money.format(entry.amount(), entry.currency()),
          entry.currency(),
          WireNames.of(loaded.funding().get(at)));
    }
    return table;
  }

  private static ObjectNode json(List<CardEntry> entries, CardLoading.Loaded loaded) {
    ObjectNode json =
        JsonNodeFactory.instance
            .objectNode()
            .put("digest", KeyedIds.hex(loaded.digest()))
            .put("opened", loaded.opened());
    ArrayNode rows = json.putArray("cards");
    for (int at = 0; at < entries.size(); at++) {
      CardEntry entry = entries.get(at);
      rows.addObject()
          .put("line", entry.line())
          .put("token", entry.token())
          .put("amount", Long.toString(entry.amount()))
          .put("currency", entry.currency())
          .put("reference", entry.shownReference(loaded.ranges()))
          .put("funding", WireNames.of(loaded.funding().get(at)));
    }
    return json;
  }
}

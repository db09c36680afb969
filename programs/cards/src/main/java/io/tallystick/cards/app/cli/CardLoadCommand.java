package io.tallystick.cards.app.cli;

import io.tallystick.cards.scheme.card.CardEntry;
import io.tallystick.cards.scheme.card.CardFile;
import io.tallystick.cards.scheme.card.CardLoading;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.cards.scheme.token.CardTokens;
import io.tallystick.options.ExitCode;
import io.tallystick.options.ReadingOption;
import io.tallystick.program.approval.ImportApprovals;
import io.tallystick.program.approval.ShownRows;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.currency.Money;
import io.tallystick.program.event.ImportRequested.Subject;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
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

  private record Answer(String digest, int opened, Listing<?> cards, boolean waiting) {}

  @Override
  protected int run(Ledger ledger) throws IOException {
    CardKeys keys = cardKeys.keys(context, ledger);
    CardTokens tokens = new CardTokens(keys, first -> "");
    List<CardEntry> entries = CardFile.read(file, form.get(), tokens, this::warn);
    if (!new ImportApprovals(ledger).admits(Subject.CARDS, () -> shown(entries))) {
      return fileWaits();
    }
    CardLoading.Loaded loaded =
        new CardLoading(ledger, context.err()::println)
            .load(entries, who(), cardKeys.check(ledger, keys)::record);
    boolean isWaiting = loaded.funding().contains(CardLoading.Funding.WAITING);
    Listing<?> rows = rows(entries, loaded);
    String digest = KeyedIds.hex(loaded.digest());
    if (isJson()) {
      printJson(new Answer(digest, loaded.opened(), rows, isWaiting));
    } else {
      print(rows);
    }
    print("rows: " + entries.size() + ", new cards: " + loaded.opened() + ", digest " + digest);
    if (isWaiting) {
      print("funding " + WAITS);
      print("once it is approved, run this command again");
    }
    long refused = loaded.funding().stream().filter(CardLoading.Funding::isRefused).count();
    if (refused > 0) {
      warn("refused amounts: " + refused + ". Load them again under new references");
      return REFUSED;
    }
    return isWaiting ? ExitCode.WAITS : DONE;
  }

  /** References are not shown, since they may contain card numbers. */
  private static ShownRows shown(List<CardEntry> entries) {
    ShownRows rows = new ShownRows();
    for (CardEntry entry : entries) {
      String currency = entry.currency();
      rows.bind(entry.text());
      rows.count(
          entry.amount() < 0 ? "withdrawals" : "funding",
          currency,
          Math.abs(entry.amount()),
          Money.scale(currency));
      rows.add(
          "Card %s, expiry %s, amount %s."
              .formatted(
                  entry.token(),
                  Objects.toString(entry.expiry(), "unchanged"),
                  Money.named(entry.amount(), currency)));
    }
    return rows;
  }

  private static Listing<Integer> rows(List<CardEntry> entries, CardLoading.Loaded loaded) {
    List<Integer> indexes = IntStream.range(0, entries.size()).boxed().toList();
    return Listing.of(indexes, (at, amount) -> Money.format(amount, entries.get(at).currency()))
        .column("line", at -> entries.get(at).line())
        .column("token", at -> entries.get(at).token())
        .amount("amount", at -> entries.get(at).amount())
        .column("currency", at -> entries.get(at).currency())
        .field("reference", at -> entries.get(at).shownReference(loaded.ranges()))
        .column("funding", at -> WireNames.of(loaded.funding().get(at)));
  }
}

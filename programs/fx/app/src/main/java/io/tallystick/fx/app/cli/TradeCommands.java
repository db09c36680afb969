package io.tallystick.fx.app.cli;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.fx.trades.book.ChangeRequest;
import io.tallystick.fx.trades.book.NearMiss;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.fx.trades.report.ChangeText;
import io.tallystick.fx.trades.report.NearMissList;
import io.tallystick.fx.trades.report.TradeList;
import io.tallystick.program.approval.ImportApprovals;
import io.tallystick.program.cli.RequestOptions;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trades}, {@code alleged}, {@code match} and {@code cancel}. */
final class TradeCommands {
  private TradeCommands() {}

  @Command(
      description = "List trades in order of capture.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} --bank A --value-date 2026-11-12"})
  static final class ListAll extends DeskCommand {
    /** Most trades in one answer, which is built in memory. */
    private static final int LISTED_MAX = 200_000;

    @Option(names = "--bank", paramLabel = "BANK", description = "Only trades of this bank.")
    String bank;

    @Option(
        names = "--state",
        paramLabel = "STATE",
        description = "Only trades in this state: ${COMPLETION-CANDIDATES}.")
    TradeState state;

    @Option(
        names = "--value-date",
        paramLabel = "DATE",
        description = "Only trades with this value date.")
    LocalDate valueDate;

    @Override
    int run(Desk desk, DeskRules rules) {
      Stream<LocalDate> past =
          desk.pastDays().stream().filter(day -> valueDate == null || valueDate.equals(day));
      List<TradeView> views =
          Stream.concat(past.flatMap(day -> desk.bookOf(day).trades()), desk.book().trades())
              .filter(view -> bank == null || bank.equals(view.trade().party()))
              .filter(view -> state == null || state == view.state())
              .filter(
                  view -> valueDate == null || valueDate.equals(view.trade().terms().valueDate()))
              .limit(LISTED_MAX + 1)
              .toList();
      if (views.size() > LISTED_MAX) {
        throw DeskError.TRADES_TOO_MANY.error(
            "more than %,d trades: narrow them down with --value-date, --bank or --state"
                .formatted(LISTED_MAX));
      }
      TradeList list = new TradeList(rules.scales());
      if (isJson()) {
        printJson(list.json(views));
      } else {
        print(list.table(views));
      }
      return DONE;
    }
  }

  @Command(
      description = {
        "List trades that other banks have captured with BANK and BANK has not confirmed.",
        "Near matches among BANK's own trades follow, with the fields that differ, then other"
            + " banks' requests to cancel or amend matched trades."
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A"})
  static final class Alleged extends DeskCommand {
    @Parameters(paramLabel = "BANK", description = "Such as ALPHA.")
    String bank;

    @Override
    int run(Desk desk, DeskRules rules) {
      List<TradeView> views =
          desk.book().allegedTo(bank).stream().map(one -> desk.book().get(one.id())).toList();
      List<NearMiss> misses = desk.book().nearMisses(bank);
      TradeList list = new TradeList(rules.scales());
      NearMissList near = new NearMissList(desk.book(), rules.scales());
      List<ChangeRequest> requests = desk.book().amendments().requestsTo(bank);
      if (isJson()) {
        ObjectNode answer = list.json(views);
        answer.set("near_misses", near.json(misses));
        answer.putArray("requests").addAll(requests.stream().map(list::json).toList());
        printJson(answer);
      } else {
        print(list.table(views));
        misses.forEach(miss -> print("nearly matches: " + near.text(miss)));
        requests.forEach(request -> print(ChangeText.of(request, new Amounts(rules.scales()))));
      }
      return DONE;
    }
  }

  /** Changes one trade and shows the result. */
  abstract static class Change extends DeskCommand {
    final OperatorChanges changes(Desk desk) {
      return new OperatorChanges(desk, new ImportApprovals(ledger()));
    }

    final void show(TradeView view, DeskRules rules) {
      TradeList list = new TradeList(rules.scales());
      printJson(list.json(view));
      print(list.table(List.of(view)));
    }
  }

  @Command(
      description = "Match two trades manually when references leave several candidates.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A/17 B/10"})
  static final class Match extends Change {
    @Parameters(index = "0", paramLabel = "OURS", description = "Such as ALPHA/17.")
    String ours;

    @Parameters(index = "1", paramLabel = "THEIRS", description = "Such as BRAVO/9.")
    String theirs;

    @Override
    int run(Desk desk, DeskRules rules) {
      show(desk.match(trade(ours), trade(theirs)), rules);
      return DONE;
    }
  }

  @Command(
      description = "Cancel a trade and its match. Settled trades stay settled (exit code 1).",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} B/10"})
  static final class Cancel extends Change {
    @Parameters(paramLabel = "ID", description = "Such as ALPHA/17.")
    String id;

    @Mixin final RequestOptions waiting = new RequestOptions();

    @Override
    int run(Desk desk, DeskRules rules) {
      Optional<TradeView> cancelled = changes(desk).cancel(find(desk, id));
      if (cancelled.isEmpty()) {
        return changeWaits("the cancellation");
      }
      TradeView view = cancelled.get();
      show(view, rules);
      boolean isRequested = kind().awaitsConsent(view);
      if (isRequested) {
        print(
            "the trade stands until "
                + view.trade().counterparty()
                + " confirms its cancellation; its unbooked orders are held");
      }
      return view.state() == TradeState.CANCELLED || isRequested ? DONE : REFUSED;
    }
  }
}

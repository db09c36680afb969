package io.tallystick.fx.app.cli;

import io.tallystick.base.Lazy;
import io.tallystick.fx.app.console.DeskDay;
import io.tallystick.fx.app.event.FxEvents;
import io.tallystick.fx.app.kind.DeskBank;
import io.tallystick.fx.app.kind.DeskKind;
import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.nostro.console.NostroAccounts;
import io.tallystick.nostro.event.BankEvents;
import io.tallystick.nostro.payout.PayOutFolders;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.Downloads;
import io.tallystick.program.console.PageClock;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.console.ProgramConsole;
import io.tallystick.program.console.action.ProgramCommands;
import io.tallystick.program.event.EventReader;
import io.tallystick.program.event.ProgramEvents;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.queue.cli.QueueTable;
import io.tallystick.queue.settle.event.QueueEvents;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Supplier;

/**
 * The pages of the currency desk for a browser. They have a desk of their own, opened when the
 * first page is read, since a desk is used by one thread.
 */
final class FxPages {
  private static final String TITLE = "FX desk";

  private final Ledger ledger;
  private final DeskBank bank;
  private final DeskFolder place;
  private final InstantSource clock;
  private final Lazy<Ledger> queue;
  private Desk desk;
  private NostroAccounts nostros;

  /**
   * Pages of a desk.
   *
   * @param queueLedger gives the same ledger as the liquidity-saving queue sees it
   */
  FxPages(
      Ledger ledger,
      Supplier<Ledger> queueLedger,
      DeskBank bank,
      DeskFolder place,
      InstantSource clock) {
    this.ledger = ledger;
    this.queue = new Lazy<>(queueLedger);
    this.bank = bank;
    this.place = place;
    this.clock = clock;
  }

  /**
   * The pages with their actions and downloads.
   *
   * @param kind chooses the menu. It must not wait for the ledger, since the menu needs no key
   */
  ProgramConsole console(ProgramCommands.Runner commands, Supplier<DeskKind> kind) {
    ProgramCommands inside = new ProgramCommands(Code::isOurs, ledger.snapshotFolder(), commands);
    EventReader events =
        EventReader.anyOf(FxEvents::read, QueueEvents::read, BankEvents::read, ProgramEvents::read);
    return new ProgramConsole(TITLE, () -> all(kind.get()), inside, downloads(), events);
  }

  private Downloads downloads() {
    return new Downloads(place.folder.resolve("out"));
  }

  /** The menu of a kind of desk. A page's content follows the kind at the time of its reading. */
  List<ConsolePage> all(DeskKind kind) {
    return pages(kind).stream()
        .map(page -> new ConsolePage(page.name(), page.title(), at -> content(page.name(), at)))
        .toList();
  }

  private List<ConsolePage> pages(DeskKind kind) {
    return kind.pages(
        () -> desk,
        this::reading,
        new ConsolePage("queue", "Queue", address -> queue(reading().clock())));
  }

  private PageContent content(String name, Address address) {
    catchUp();
    return pages(DeskKind.of(desk.rules())).stream()
        .filter(page -> page.name().equals(name))
        .findFirst()
        .orElseThrow(() -> ConsolePage.notFound("such page at a bank's own desk. Reload the menu"))
        .read()
        .apply(address);
  }

  private void catchUp() {
    if (desk != null) {
      desk.catchUp();
    }
    if (desk == null || !desk.isUpToDate()) {
      DeskRules rules;
      try {
        rules = place.rules(ledger);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      desk = Desks.open(ledger, rules, place.snapshot(), clock);
      DeskKind kind = DeskKind.of(rules);
      nostros =
          new NostroAccounts(
              kind.bank(rules, () -> desk, bank.books()).money(ledger),
              rules.banks().withClock(clock),
              rules.scales()::of,
              PayOutFolders.ofBank(place.bank()),
              kind.treasuryTerms(rules, folderOption()));
    }
  }

  private DeskDay.Reading reading() {
    return new DeskDay.Reading(
        nostros,
        new PageClock(clock.instant(), desk.rules().matching().zone()),
        new DeskDay.Folder(folderOption(), downloads()));
  }

  private List<String> folderOption() {
    return place.folder.equals(Path.of(DeskFolder.USUAL))
        ? List.of()
        : List.of("--folder", place.folder.toAbsolutePath().normalize().toString());
  }

  private PageContent queue(PageClock now) {
    return new PageContent("Queue", now)
        .subtitle("The liquidity-saving queue, in the order in which its payments are to settle.")
        .row(QueueTable.open(queue.get(), clock, now));
  }
}

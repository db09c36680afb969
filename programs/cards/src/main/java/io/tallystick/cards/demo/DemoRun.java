package io.tallystick.cards.demo;

import io.tallystick.cards.bank.CardBank;
import io.tallystick.cards.demo.DemoNetwork.Bank;
import io.tallystick.cards.exchange.ClearedFile;
import io.tallystick.cards.exchange.Exchange;
import io.tallystick.cards.exchange.ReportPage;
import io.tallystick.cards.exchange.Statements;
import io.tallystick.cards.exchange.Statements.Written;
import io.tallystick.cards.flow.FileClearing;
import io.tallystick.cards.flow.TableLoading;
import io.tallystick.cards.flow.WindowClosing;
import io.tallystick.cards.flow.WindowDesk;
import io.tallystick.cards.flow.WindowDesk.Step;
import io.tallystick.cards.flow.WindowReads;
import io.tallystick.cards.ledger.Code;
import io.tallystick.cards.table.Row;
import io.tallystick.cards.table.TableFiles;
import io.tallystick.cards.table.TableName;
import io.tallystick.cards.token.CardKeys;
import io.tallystick.cards.window.Funds;
import io.tallystick.cards.window.Nets;
import io.tallystick.cards.window.Shortfall;
import io.tallystick.cards.window.StateChange;
import io.tallystick.nostro.desk.PayOut;
import io.tallystick.nostro.reconcile.Reconciliation;
import io.tallystick.nostro.simulator.BankDay;
import io.tallystick.program.cli.Money;
import io.tallystick.program.currency.SettlementZones;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A day of clearing, step by step. Another run on the same ledger adds another day. */
public final class DemoRun {
  /** Shortfall of the member in the second window, in minor units. */
  static final long SHORT_BY = 5_000;

  private static final String WHO = "demo";

  /** Files of each member; a window is closed after the second and the third. */
  private static final int FILES = 4;

  private static final int CLOSES = 2;
  private static final double MS_PER_SECOND = 1_000;
  private static final long ARNS_OF_A_FILE = 10_000_000;

  private final Ledger ledger;
  private final Place place;
  private final InstantSource clock;
  private final Consumer<String> screen;
  private final WindowDesk desk;
  private final WindowReads reads;
  private final Map<String, Integer> firstSequences = new TreeMap<>();
  private final SortedMap<String, Long> rejects = new TreeMap<>();
  private BankDay bank;
  private long accepted;
  private double presentmentsPerSecond;

  /**
   * Locations of files.
   *
   * @param folder contains tables and the folders {@code in} and {@code out}
   * @param keys of card tokens
   * @param bodiesInFlight requests under way at once
   */
  public record Place(Path folder, CardKeys keys, int bodiesInFlight) {
    /** The folder of members' results. */
    public Path out() {
      return folder.resolve("out");
    }
  }

  /**
   * A day on a ledger.
   *
   * @param screen receives the output, line by line
   */
  public DemoRun(Ledger ledger, Place place, InstantSource clock, Consumer<String> screen) {
    this.ledger = ledger;
    this.place = place;
    this.clock = clock;
    this.screen = screen;
    this.desk = new WindowDesk(ledger);
    this.reads = new WindowReads(ledger);
  }

  /** Opens the members. */
  public void open() throws IOException {
    Path tables = place.folder().resolve("tables");
    DemoNetwork.writeTables(tables);
    CardBank program = new CardBank();
    LocalDate today =
        LocalDate.ofInstant(clock.instant(), SettlementZones.of(DemoNetwork.CURRENCY));
    if (program.tables(ledger).nostros().isEmpty()) {
      DemoNetwork.writeBankTables(tables, today);
    }
    Map<TableName, List<Row>> rows = new EnumMap<>(TableName.class);
    for (TableName table : TableName.values()) {
      Path file = tables.resolve(table.fileName());
      if (Files.exists(file)) {
        rows.put(table, TableFiles.read(table, file));
      }
    }
    new TableLoading(ledger).load(rows, WHO);
    bank = new BankDay(ledger, program, place.folder().resolve("bank"), today, clock);
    for (Bank bank : DemoNetwork.BANKS) {
      String files = "file " + bank.code() + '/';
      long before =
          ledger.find(Query.of(Code.FILE_TAKEN)).stream()
              .filter(taken -> taken.note().startsWith(files))
              .count();
      firstSequences.put(bank.code(), (int) before + 1);
    }
    screen.accept(DemoNetwork.BANKS.size() + " members and the network are open");
  }

  /** Writes the members' files. */
  public void write(int presentments, RandomGenerator random) throws IOException {
    DemoFiles files = new DemoFiles(random, clock.instant());
    int parts = FILES * DemoNetwork.BANKS.size();
    for (int part = 0; part < parts; part++) {
      Bank bank = DemoNetwork.BANKS.get(part % DemoNetwork.BANKS.size());
      int sequence = sequence(bank, part / DemoNetwork.BANKS.size());
      int records = presentments / parts + (part < presentments % parts ? 1 : 0);
      Path file = file(bank, sequence);
      Files.createDirectories(file.getParent());
      files.write(file, bank, sequence, sequence * ARNS_OF_A_FILE, records);
    }
    screen.accept(parts + " files with " + presentments + " presentments are written");
  }

  private int sequence(Bank bank, int round) {
    return firstSequences.get(bank.code()) + round;
  }

  private Path file(Bank bank, int sequence) {
    return place.folder().resolve("in").resolve(bank.code()).resolve(sequence + ".tcf");
  }

  /** Clears the files and closes two windows meanwhile. Returns the windows' numbers. */
  public List<Integer> clear() throws IOException {
    FileClearing clearing = new FileClearing(ledger, place.keys(), place.bodiesInFlight());
    Exchange exchange = new Exchange(place.folder().resolve("in"), place.out(), clearing, clock);
    List<Integer> windows = new ArrayList<>();
    long begunMs = clock.millis();
    for (int round = 0; round < FILES; round++) {
      CompletableFuture<Integer> closed =
          round < FILES - CLOSES
              ? CompletableFuture.completedFuture(0)
              : CompletableFuture.supplyAsync(() -> new WindowClosing(ledger).close(WHO));
      for (Bank bank : DemoNetwork.BANKS) {
        clear(exchange, bank, sequence(bank, round));
      }
      if (closed.join() > 0) {
        windows.add(closed.join());
        screen.accept("window " + closed.join() + " was closed meanwhile");
      }
    }
    long tookMs = Math.max(1, clock.millis() - begunMs);
    presentmentsPerSecond = accepted * MS_PER_SECOND / tookMs;
    screen.accept(
        String.format(
            Locale.ROOT,
            "%,d presentments in %.1f s: %,d a second",
            accepted + rejects.values().stream().mapToLong(Long::longValue).sum(),
            tookMs / MS_PER_SECOND,
            (long) presentmentsPerSecond));
    rejects.forEach((code, count) -> screen.accept("  rejected: " + count + ' ' + code));
    windows.forEach(this::showNets);
    return windows;
  }

  /** Clearing rate in accepted presentments per second. */
  public double presentmentsPerSecond() {
    return presentmentsPerSecond;
  }

  private void showNets(int window) {
    tell(reads.states(window).get(DemoNetwork.CURRENCY));
    nets(window)
        .byMember()
        .forEach(
            (member, net) ->
                screen.accept(
                    String.format(
                        Locale.ROOT,
                        "  %-8s%16s",
                        member,
                        Money.format(net, DemoNetwork.CURRENCY))));
  }

  private void clear(Exchange exchange, Bank bank, int sequence) throws IOException {
    Path file = file(bank, sequence);
    ClearedFile cleared = exchange.clear(file);
    Files.delete(file);
    accepted += cleared.accepted();
    cleared.rejects().forEach((code, count) -> rejects.merge(code, count, Long::sum));
    screen.accept(
        String.format(
            Locale.ROOT,
            "file %s/%d: %,d accepted, %,d rejected",
            bank.code(),
            sequence,
            cleared.accepted(),
            cleared.rejected()));
  }

  /** Settles a fully funded window, then pays out the members' balances. */
  public void settle(int window) throws IOException {
    payIn(window, 0);
    tell(desk.settle(window, DemoNetwork.CURRENCY, WHO).state());
    for (Map.Entry<String, Funds> member : funds(window).entrySet()) {
      if (member.getValue().paidIn() > 0) {
        bank.pay(
            new PayOut(
                member.getKey(),
                DemoNetwork.CURRENCY,
                member.getValue().paidIn(),
                reference(window, "out")),
            WHO);
      }
    }
    screen.accept("  members that were paid have taken their money out");
  }

  /** Holds a window for a member that is short, and settles it after the rest is paid in. */
  public void hold(int window) throws IOException {
    payIn(window, SHORT_BY);
    Step held = desk.settle(window, DemoNetwork.CURRENCY, WHO);
    tell(held.state());
    for (Shortfall shortfall : held.shortfalls()) {
      receive(shortfall.member(), shortfall.missing(), window, "rest");
      bank.report();
      screen.accept("  " + shortfall.member() + " pays in the rest");
    }
    tell(desk.settle(window, DemoNetwork.CURRENCY, WHO).state());
  }

  /** Writes the statements of a window and the page with its charts. */
  public void report(int window) throws IOException {
    List<Written> statements = new Statements(ledger, place.out()).write(window);
    Path page =
        new ReportPage(ledger, place.out())
            .write(window, statements, place.folder().resolve("reports"));
    screen.accept("statements are in " + place.out() + ", charts in " + page);
  }

  /** Pays in what debtors owe; the first of them pays less. */
  private void payIn(int window, long less) throws IOException {
    long missing = less;
    Map<String, Funds> funds = funds(window);
    for (Map.Entry<String, Long> net : nets(window).byMember().entrySet()) {
      long owed = -net.getValue() - funds.get(net.getKey()).paidIn();
      if (owed > missing) {
        receive(net.getKey(), owed - missing, window, "in");
        missing = 0;
      }
    }
    bank.report();
  }

  private void receive(String member, long amount, int window, String what) {
    bank.receive(member, DemoNetwork.CURRENCY, amount, reference(window, what));
  }

  private static String reference(int window, String what) {
    return "demo-" + window + '-' + what;
  }

  /** Loads the bank's statement and compares it with members' money. */
  public void reconcile() throws IOException {
    for (Reconciliation account : bank.close()) {
      screen.accept(bank.summary(account));
    }
  }

  private Nets nets(int window) {
    return reads.nets(window, DemoNetwork.CURRENCY);
  }

  private Map<String, Funds> funds(int window) {
    return reads.funds(nets(window).byMember().keySet(), DemoNetwork.CURRENCY);
  }

  private void tell(StateChange state) {
    screen.accept("window " + state.window() + ' ' + state.state() + ": " + state.reason());
  }
}

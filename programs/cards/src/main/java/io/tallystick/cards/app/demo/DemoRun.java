package io.tallystick.cards.app.demo;

import io.tallystick.cards.app.demo.DemoNetwork.Bank;
import io.tallystick.cards.app.mailbox.ClearedFile;
import io.tallystick.cards.clearing.dispute.Arbitrations;
import io.tallystick.cards.scheme.event.table.TableChanged;
import io.tallystick.cards.scheme.file.Stage;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.Row;
import io.tallystick.cards.scheme.table.TableFiles;
import io.tallystick.cards.scheme.table.TableLoading;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.program.currency.SettlementZones;
import io.tallystick.program.demo.Screen;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A day of clearing, step by step. Another run on the same ledger adds another day. */
public final class DemoRun {
  static final String WHO = "demo";

  /** Files of each member; a window is closed after the second and the third. */
  private static final int FILES = 4;

  private static final int CLOSES = 2;

  /** Shortfall of a member in the last window, in minor units. */
  private static final long SHORT_BY = 5_000;

  private static final double MS_PER_SECOND = 1_000;
  private static final long ARNS_OF_A_FILE = 10_000_000;

  private final Ledger ledger;
  private final Place place;
  private final InstantSource clock;
  private final Screen screen;
  private final DemoInbox inbox;
  private final Map<String, Integer> firstSequences = new TreeMap<>();
  private final SortedMap<String, Long> rejects = new TreeMap<>();
  private DemoDay day;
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

    Path tables() {
      return folder.resolve("tables");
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
    this.screen = screen::accept;
    this.inbox = new DemoInbox(ledger, place, clock);
  }

  /** Opens the members. */
  public void open() throws IOException {
    Path tables = place.tables();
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
    day = new DemoDay(ledger, place, clock, SHORT_BY, screen);
    for (Bank bank : DemoNetwork.BANKS) {
      firstSequences.put(bank.code(), inbox.nextSequence(bank));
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
      files.write(inbox.file(bank, sequence), bank, sequence, sequence * ARNS_OF_A_FILE, records);
    }
    screen.accept(parts + " files with " + presentments + " presentments are written");
  }

  private int sequence(Bank bank, int round) {
    return firstSequences.get(bank.code()) + round;
  }

  /** Clears the files and closes two windows meanwhile. */
  public void clear() throws IOException {
    List<Bank> banks = DemoNetwork.BANKS;
    long begunMs = clock.millis();
    for (int round = 0; round < FILES; round++) {
      // One file precedes each close: after a late close, the next window could otherwise be empty.
      clear(banks.get(0), sequence(banks.get(0), round));
      CompletableFuture<String> closed =
          round < FILES - CLOSES
              ? CompletableFuture.completedFuture("")
              : CompletableFuture.supplyAsync(day::close);
      for (Bank bank : banks.subList(1, banks.size())) {
        clear(bank, sequence(bank, round));
      }
      if (!closed.join().isEmpty()) {
        screen.accept(closed.join());
      }
    }
    long tookMs = Math.max(1, clock.millis() - begunMs);
    presentmentsPerSecond = accepted * MS_PER_SECOND / tookMs;
    long all = accepted + rejects.values().stream().mapToLong(Long::longValue).sum();
    screen.tell("%,d presentments in %s", all, speed(accepted, tookMs));
    rejects.forEach((code, count) -> screen.accept("  rejected: " + count + ' ' + code));
  }

  private static String speed(long count, long tookMs) {
    long perSecond = (long) (count * MS_PER_SECOND / Math.max(1, tookMs));
    return String.format(Locale.ROOT, "%.1f s: %,d a second", tookMs / MS_PER_SECOND, perSecond);
  }

  /** Clearing rate in accepted presentments per second. */
  public double presentmentsPerSecond() {
    return presentmentsPerSecond;
  }

  private void clear(Bank bank, int sequence) throws IOException {
    ClearedFile cleared = inbox.clear(inbox.file(bank, sequence));
    accepted += cleared.accepted();
    cleared.rejects().forEach((code, count) -> rejects.merge(code, count, Long::sum));
    String name = bank.code() + '/' + sequence;
    screen.tell(
        "file %s: %,d accepted, %,d rejected", name, cleared.accepted(), cleared.rejected());
  }

  /**
   * Issuers charge sales back, acquirers answer, and the network decides one arbitration.
   *
   * @return accepted records of disputes per second
   */
  public double dispute(int count) throws IOException {
    DemoDisputes disputes = choose(count);
    long records = 0;
    long tookMs = 0;
    for (Stage stage : DemoDisputes.STAGES) {
      long before = records;
      for (Bank sender : DemoNetwork.BANKS) {
        int sequence = sequence(sender, FILES + DemoDisputes.STAGES.indexOf(stage));
        Path file = inbox.file(sender, sequence);
        new DemoFiles(new Random(sequence), clock.instant())
            .writeDisputes(file, sender, sequence, disputes.records(sender, stage));
        long begunMs = clock.millis();
        ClearedFile cleared = inbox.clear(file);
        tookMs += clock.millis() - begunMs;
        records += cleared.accepted();
        cleared.rejects().forEach((code, times) -> screen.tell("  rejected: %d %s", times, code));
      }
      screen.tell("%s: %,d accepted", stage.wireName(), records - before);
    }
    screen.tell(
        "%,d steps of disputes against %,d presentments in %s",
        records, accepted, speed(records, tookMs));
    disputes.arbitrated().ifPresent(this::decide);
    return records * MS_PER_SECOND / Math.max(1, tookMs);
  }

  private void decide(DemoDisputes.Disputed sale) {
    new Arbitrations(ledger).decide(sale.arn(), DemoDisputes.CASE, sale.issuer().code(), WHO);
    screen.tell(
        "case %s/%s is decided for %s", sale.arn(), DemoDisputes.CASE, sale.issuer().code());
  }

  private DemoDisputes choose(int count) throws IOException {
    DemoDisputes disputes = new DemoDisputes(count, accepted);
    for (int round = 0; round < FILES; round++) {
      for (Bank acquirer : DemoNetwork.BANKS) {
        for (Bank issuer : DemoNetwork.BANKS) {
          String name = acquirer.code() + '-' + sequence(acquirer, round) + ".tcf";
          Path file = place.out().resolve(issuer.code()).resolve(name);
          if (Files.exists(file)) {
            disputes.read(file, issuer, acquirer);
          }
        }
      }
    }
    return disputes;
  }

  /**
   * Authorises purchases, and clears them. Follows {@link #dispute}.
   *
   * @param requestsMax limits a short demonstration
   * @param isRouted whether a simulated issuer keeps the cards, instead of the ledger
   * @return matched presentments per second
   */
  public double authorise(int requestsMax, boolean isRouted, RandomGenerator random)
      throws IOException {
    DemoCards cards = new DemoCards(ledger, place, isRouted, clock, screen);
    cards.open(DemoCards.CARDS);
    cards.authorise(requestsMax, random);
    int sequence = sequence(DemoCards.ACQUIRER, FILES + DemoDisputes.STAGES.size());
    int records =
        cards.present(
            inbox.file(DemoCards.ACQUIRER, sequence), sequence, sequence * ARNS_OF_A_FILE);
    long begunMs = clock.millis();
    clear(DemoCards.ACQUIRER, sequence);
    double perSecond = records * MS_PER_SECOND / Math.max(1, clock.millis() - begunMs);
    long matched = cards.matched(place.out(), sequence);
    screen.tell("%,d matched their holds: %,d a second", matched, (long) perSecond);
    return perSecond;
  }

  /**
   * Closes the last window. Then members pay in, the windows settle, and creditors are paid out.
   */
  public void settle() throws IOException {
    leaveADebtor();
    screen.accept(day.close());
    day.settle();
  }

  /** Clears one large sale, so that its issuer has to pay in for the last window. */
  private void leaveADebtor() throws IOException {
    Bank acquirer = DemoNetwork.BANKS.get(0);
    Bank issuer = DemoNetwork.BANKS.get(DemoNetwork.BANKS.size() - 1);
    int sequence = inbox.nextSequence(acquirer);
    Path file = inbox.file(acquirer, sequence);
    long amount = day.saleThatNeedsFunding(issuer.code());
    new DemoFiles(new Random(sequence), clock.instant())
        .writeSale(file, acquirer, sequence, sequence * ARNS_OF_A_FILE, issuer, amount);
    clear(acquirer, sequence);
  }

  /** Whether the members in force are those of a demonstration. */
  public static boolean hasSetUp(Ledger ledger) {
    return new Catalogue(ledger)
        .inForce(TableName.MEMBERS, Long.MAX_VALUE)
        .filter(change -> TableChanged.of(change).who().equals(WHO))
        .isPresent();
  }
}

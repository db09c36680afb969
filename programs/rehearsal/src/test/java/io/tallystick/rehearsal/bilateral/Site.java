package io.tallystick.rehearsal.bilateral;

import io.tallystick.fx.app.kind.DeskKind;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.formats.file.CapturedFile;
import io.tallystick.fx.trades.book.ChangeState;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.nostro.load.LoadedFile;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.RequestingLedger.Requester;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.rehearsal.Dice;
import io.tallystick.tables.ReadOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A bank with its own desk: its ledger, its machine, and the files that it receives and sends. */
final class Site {
  /** A file whose change has overtaken its trade is imported this often. */
  private static final int IMPORTS_MAX = 4;

  /** Refusals of messages that are sound, but come in the wrong order or after an affirmation. */
  private static final Set<String> OUT_OF_ORDER =
      Set.of("trade_not_found", "trade_ended", "cancellation_differs");

  final String name;
  final InMemoryLedger ledger;
  final Machine machine;
  final Approver approver;
  final Auditor auditor;

  /** By counterparty. */
  final Map<String, Relation> relations = new TreeMap<>();

  final Map<String, Long> limitsUsd = new TreeMap<>();

  /** The payables whose orders the clerk has requested outside a run. */
  final Set<FixingName> requestedSingly = new HashSet<>();

  /** In the zone of each currency; empty if runs are requested at once. */
  final List<LocalTime> runsAt;

  /** The order files that it has sent. */
  final SortedMap<Path, String> sentOrders = new TreeMap<>();

  private final World world;
  private final Dice dice;
  private final Bank bank;
  private final List<Letter> inbox = new ArrayList<>();

  /** The files that it has imported, by the time at which the import ended. */
  private final List<Map.Entry<Long, Letter>> imported = new ArrayList<>();

  private int bankFilesUnderWay;

  /** Whether its nostro accounts may have open items. Listing them takes time. */
  boolean mayHaveItems;

  private enum Source {
    OWN,
    COUNTERPARTY,
    BANK
  }

  /**
   * A file to import.
   *
   * @param text empty for a bank's file
   * @param imports how often it was refused
   */
  private record Letter(Source source, Path file, String text, int imports) {}

  Site(World world, String name, Bank bank, Function<InMemoryLedger, Ledger> defect) {
    this.world = world;
    this.dice = world.newDice("site " + name);
    this.name = name;
    this.bank = bank;
    ledger =
        dice.chance(50)
            ? InMemoryLedger.signed(Code::isOurs)
            : InMemoryLedger.unsigned(Code::isOurs);
    runsAt = dice.chance(30) ? List.of(LocalTime.of(8, 0), LocalTime.of(13, 0)) : List.of();
    machine = new Machine(world, name, defect.apply(ledger));
    approver = new Approver(world, this);
    auditor = new Auditor(world, this, bank);
    Market.others(name)
        .forEach(
            other -> limitsUsd.put(other, dice.anyOf(List.of(0L, 4_000L, 10_000L, 1_000_000L))));
  }

  void loadTables() {
    keepTime();
    String line = "table import " + Tables.write(world, this);
    // Approvers come after the tables, which saves two imports.
    ledger.setPolicy(
        new Policy(
            false,
            Policy.NO_LIMIT,
            List.of(),
            List.of(),
            List.of(),
            0,
            0,
            86_400,
            0,
            false,
            Map.of()));
    Check.WINDS_UP.that(machine.command(line) == 0, "%s has refused its tables", name);
    ledger.setPolicy(InMemoryLedger.Policy.APPROVERS);
  }

  /** Whether a run is due for what has waited since then. A missed time lapses with its day. */
  boolean isRunDue(Market.Currency currency, Instant since) {
    LocalDate today = LocalDate.ofInstant(world.now(), currency.zone);
    return runsAt.isEmpty()
        || runsAt.stream()
            .map(time -> today.atTime(time).atZone(currency.zone).toInstant())
            .anyMatch(time -> time.isAfter(since) && !time.isAfter(world.now()));
  }

  void keepTime() {
    ledger.pass(Duration.between(machine.clock().instant(), world.now()));
  }

  /** The version in force of the own trade with an id, or the one with which it has ended. */
  Optional<TradeView> standing(String id) {
    Desk desk = machine.server().desk;
    Optional<TradeView> view = desk.find(new TradeId(name, id));
    while (view.flatMap(one -> one.change().successor()).isPresent()) {
      view = desk.find(view.orElseThrow().change().successor().orElseThrow());
    }
    return view;
  }

  /**
   * The terms that this bank has stated last for a standing trade; empty if it has cancelled it.
   */
  Optional<Terms.Legs> stated(TradeView standing) {
    if (standing.state() == TradeState.CANCELLED
        || standing.change().kind() == ChangeState.Kind.CANCEL_REQUESTED) {
      return Optional.empty();
    }
    return Optional.of(
        Terms.Legs.of(
            standing
                .change()
                .replacement()
                .flatMap(machine.server().desk::find)
                .orElse(standing)
                .trade()));
  }

  /** Imports a file of own trades, and repeats that if it is killed. */
  void capture(String csv) {
    persist(new Letter(Source.OWN, world.write(".csv", csv), csv, 0));
  }

  /** Sends it a counterparty's messages, which may come late and twice. */
  void post(String messages) {
    Letter letter = new Letter(Source.COUNTERPARTY, world.write(".fin", messages), messages, 0);
    for (int copies = dice.fault(15) ? 2 : 1; copies > 0; copies--) {
      world.within(dice, dice.fault(copies == 1 ? 20 : 60) ? 28 : 0, () -> inbox.add(letter));
    }
  }

  void postOfBank(Path file) {
    for (int copies = dice.fault(10) ? 2 : 1; copies > 0; copies--) {
      bankFilesUnderWay++;
      world.within(
          dice,
          dice.fault(copies == 1 ? 15 : 60) ? 16 : 0,
          () -> {
            bankFilesUnderWay--;
            inbox.add(new Letter(Source.BANK, file, "", 0));
          });
    }
  }

  /** Whether it has imported all that the bank has sent, and all else that has arrived. */
  boolean hasReadAll() {
    return bankFilesUnderWay == 0 && inbox.isEmpty();
  }

  /** Imports what has arrived. A file whose import is killed stays for the next time. */
  void readPost() {
    List<Letter> letters = List.copyOf(inbox);
    inbox.clear();
    letters.stream().filter(letter -> !load(letter)).forEach(inbox::add);
  }

  /** Imports again, in their order, the files that a recovery to this time may have lost. */
  void importSince(long recoveredNs) {
    List<Letter> lost =
        imported.stream()
            .filter(one -> one.getKey() > recoveredNs)
            .map(Map.Entry::getValue)
            .toList();
    lost.forEach(this::persist);
  }

  private void persist(Letter letter) {
    boolean isLoaded = false;
    while (!isLoaded) {
      isLoaded = load(letter);
    }
  }

  /** Returns false if the import was killed. */
  private boolean load(Letter letter) {
    List<String> messages =
        letter.source == Source.COUNTERPARTY ? SwiftTexts.split(letter.text) : List.of();
    String what =
        switch (letter.source) {
          case OWN -> "trade import " + letter.text.lines().skip(1).collect(Collectors.joining());
          case BANK -> "bank import " + letter.file.getFileName();
          case COUNTERPARTY ->
              "trade import from "
                  + SwiftTexts.sender(letter.text)
                  + ' '
                  + messages.stream().map(SwiftTexts::brief).toList();
        };
    messages.forEach(auditor::arrives);
    Machine.End end =
        machine.run(
            dice.chance(70) ? Requester.SERVER : Requester.PERSON_AGAIN,
            what,
            life ->
                letter.source == Source.BANK
                    ? loadOfBank(life, letter.file)
                    : loadTrades(life, letter));
    Check.WINDS_UP.that(end != Machine.End.REFUSED, "%s has refused a sound file: %s", name, what);
    if (end == Machine.End.DONE) {
      messages.forEach(auditor::isImported);
      imported.add(Map.entry(ledger.newestNs(), letter));
    }
    auditor.read();
    return end == Machine.End.DONE;
  }

  private Object loadOfBank(Machine.Life life, Path file) throws IOException {
    mayHaveItems = true;
    LoadedFile loaded =
        life.bank.loading(life.ledger, life.rules.banks(), machine.clock()).load(file);
    life.bank.afterImport(life.ledger);
    return loaded.entries() + " " + loaded.alarms();
  }

  private Object loadTrades(Machine.Life life, Letter letter) throws IOException {
    String sender = letter.source == Source.OWN ? name : SwiftTexts.sender(letter.text);
    try (CapturedFile captured =
        DeskKind.OWN
            .files(life.desk)
            .capture(letter.file, Optional.of(sender), ReadOptions.AUTOMATIC)) {
      List<String> codes = captured.firstRefused().stream().map(CapturedFile.Row::code).toList();
      Check.WINDS_UP.that(
          OUT_OF_ORDER.containsAll(codes), "%s has refused %s", name, captured.firstRefused());
      if (codes.contains("trade_not_found")
          && letter.source == Source.COUNTERPARTY
          && letter.imports + 1 < IMPORTS_MAX) {
        world.at(
            world.now().plus(Duration.ofHours(3)),
            () ->
                inbox.add(new Letter(letter.source, letter.file, letter.text, letter.imports + 1)));
      }
      return codes;
    }
  }

  void sendOrders() {
    World.collect(machine.folder.resolve("bank/out"), ".xml")
        .forEach(
            (file, xml) -> {
              Order order = new Order(xml);
              auditor.sends(order);
              bank.take(order);
              sentOrders.put(file, xml);
            });
  }

  boolean hasUnsentOrder(String orderName) {
    String[] files = machine.folder.resolve("bank/out").toFile().list();
    return files != null && Stream.of(files).anyMatch(file -> file.contains(orderName));
  }

  /** Scripted banks read no messages. Those for the other desk travel together or one by one. */
  void sendMessages(Site other) {
    for (String file :
        World.collect(machine.folder.resolve("messages").resolve(other.name), ".fin").values()) {
      (dice.fault(30) ? SwiftTexts.split(file) : List.of(file)).forEach(other::post);
    }
  }
}

package io.tallystick.cards.settlement.bank;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.app.cli.CardsCommandLine;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.settlement.audit.Audit;
import io.tallystick.client.Balances;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.simulator.BankAnswer;
import io.tallystick.nostro.simulator.CamtFile;
import io.tallystick.nostro.simulator.MtFile;
import io.tallystick.nostro.simulator.PacsFile;
import io.tallystick.nostro.simulator.SimulatedBank;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.remote.RemoteLedger;
import io.tallystick.system.FreePorts;
import io.tallystick.system.Launcher;
import io.tallystick.system.NodeSetup;
import io.tallystick.system.Running;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The same week with three settlement banks on a real node: one sends camt messages, one MT, and
 * one both. Messages arrive in any order and repeatedly. Programs are killed while they load them,
 * and so is the node. Members must end with the same balances in all three currencies.
 */
@Tag("programs")
class BankWeekOnNodeTest {
  private static final List<String> MEMBERS = List.of("EAST", "NORTH", "SOUTH");
  private static final Map<String, List<Form>> FORMS =
      Map.of("EUR", List.of(Form.CAMT), "GBP", List.of(Form.MT), "USD", List.of(Form.values()));
  private static final int DAYS = 5;
  private static final int MISSING_DAY = 3;

  /** Each kill costs the start of a JVM, so each form of messages meets one. */
  private static final Map<Integer, String> PROGRAM_KILLS = Map.of(1, "EUR", 3, "GBP");

  private static final Map<Integer, String> NODE_KILLS = Map.of(2, "USD");

  private final LocalDate first = LocalDate.now(ZoneOffset.UTC).minusDays(DAYS);

  private enum Form {
    CAMT,
    MT
  }

  @TempDir Path folder;

  private final Random random = new Random(11);
  private final Map<String, SimulatedBank> banks = new LinkedHashMap<>();
  private final Map<String, Map<String, Long>> expected = new TreeMap<>();
  private NodeSetup setup;
  private TestNode node;
  private String url;
  private Ledger ledger;
  private OrderBook orders;
  private int files;

  @Test
  void membersEndWithTheSameMoneyHoweverTheBankReports() throws Exception {
    setup = TestNode.in(folder.resolve("ledger")).port(FreePorts.next());
    node = setup.launch();
    url = node.url().toString();
    try (LedgerClient client = LedgerClient.connect(ClientOptions.of(url))) {
      ledger = new RemoteLedger(client, Code::isOurs);
      load();
      CardBank program = new CardBank();
      BankTables tables = program.tables(ledger);
      orders = OrderBook.of(program.money(ledger));
      for (Nostro nostro : tables.nostros()) {
        banks.put(nostro.currency(), new SimulatedBank(nostro));
      }
      List<Path> late = new ArrayList<>();
      for (int day = 0; day < DAYS; day++) {
        live(day, late);
      }
      assertThat(new ArrayList<>(expected.values())).containsOnly(expected.get("EUR"));
      assertThat(new Audit(ledger).unbacked()).isEmpty();
    }
  }

  @AfterEach
  void killNode() {
    if (node != null) {
      node.process().close();
    }
  }

  private void load() throws IOException {
    Path tables = Files.createDirectories(folder.resolve("tables"));
    StringBuilder members =
        new StringBuilder("member,name,bic,currencies\nNETWORK,Net,,EUR USD GBP\n");
    StringBuilder instructions = new StringBuilder("member,currency,bic,account\n");
    StringBuilder caps = new StringBuilder("member,currency,stop_at\n");
    for (String member : MEMBERS) {
      members.append("%s,%s,%s,EUR USD GBP%n".formatted(member, member, bic(member)));
      for (String currency : FORMS.keySet()) {
        caps.append("%s,%s,none%n".formatted(member, currency));
        instructions.append("%s,%s,%s,AC%s%n".formatted(member, currency, bic(member), member));
      }
    }
    StringBuilder nostros =
        new StringBuilder("nostro,currency,use,bic,account,own_bic,from,opening_balance\n");
    for (String currency : FORMS.keySet()) {
      nostros.append(
          "%s-1,%s,settlement,DEUTDEFF,%s123,TALYDEFF,%s,\"5,000.00\"%n"
              .formatted(currency, currency, currency, first));
    }
    Files.writeString(tables.resolve("members.csv"), members);
    Files.writeString(tables.resolve("caps.csv"), caps);
    Files.writeString(tables.resolve("settlement-instructions.csv"), instructions);
    Files.writeString(tables.resolve("nostros.csv"), nostros);
    Files.writeString(
        tables.resolve("bins.csv"), "from,to,member,product,country\n541333,541333,EAST,,AT\n");
    Files.writeString(
        tables.resolve("interchange.csv"),
        "kind,currency,product,mcc,region,entry,valid_from,ppm,fixed,min,max\nsale,,,,,,,100,,,\n");
    assertThat(run(0, "table", "import", tables.toString()))
        .contains("nostros: 3 rows, loaded now");
  }

  private static String bic(String member) {
    return member.substring(0, 4) + "ATWW";
  }

  private void live(int number, List<Path> late) throws IOException, InterruptedException {
    LocalDate day = first.plusDays(number);
    long seed = random.nextLong();
    for (Map.Entry<String, SimulatedBank> bank : banks.entrySet()) {
      List<Path> messages = trade(bank.getValue(), number, day, new Random(seed));
      for (Form form : FORMS.get(bank.getKey())) {
        messages.add(notices(form, bank.getValue(), number + 1, day));
        Path statement = statement(form, bank.getValue(), number + 1, day);
        (number == MISSING_DAY ? late : messages).add(statement);
      }
      if (number > MISSING_DAY) {
        messages.addAll(late);
      }
      deliver(messages, number, bank.getKey());
    }
    assertThat(balances()).as("day %d", number).isEqualTo(expected);
    if (number != MISSING_DAY) {
      banks.keySet().forEach(currency -> reconcile(currency, day));
    }
  }

  /**
   * Pay-ins, a payment by an unknown sender and charges; an executed, a returned and a rejected
   * order.
   */
  private List<Path> trade(SimulatedBank bank, int number, LocalDate day, Random chance)
      throws IOException {
    String currency = bank.nostro().currency();
    Map<String, Long> money = expected.computeIfAbsent(currency, one -> new TreeMap<>());
    for (String member : MEMBERS) {
      long amount = 100_00L + chance.nextInt(3) * 50_00L;
      bank.receive(day, amount, new Counterparty("", bic(member), ""), "inv " + number);
      money.merge(member, amount, Long::sum);
    }
    bank.receive(day, 77_00, new Counterparty("unknown", "", "A stranger"), "gift");
    bank.charge(day, 1_50);
    List<Path> answers = new ArrayList<>();
    if (number > 0) {
      Placed executed = pay("NORTH", currency, "60", number);
      bank.execute(day, executed.order(), executed.name());
      money.merge("NORTH", -60_00L, Long::sum);
      Placed returned = pay("SOUTH", currency, "40", number);
      bank.execute(day, returned.order(), returned.name());
      bank.giveBack(day, returned.order(), returned.name());
      answers.add(next());
      PacsFile.write(
          answers.get(0), new BankAnswer(returned.order(), returned.name(), "", "AC04", 0));
      Placed rejected = pay("EAST", currency, "10", number);
      answers.add(next());
      PacsFile.write(
          answers.get(1), new BankAnswer(rejected.order(), rejected.name(), "RJCT", "AM04", 0));
    }
    return answers;
  }

  private Placed pay(String member, String currency, String amount, int number) {
    String reference = "out-" + number;
    String out = folder.resolve("out").toString();
    run(
        0,
        "member",
        "pay-out",
        member,
        currency,
        amount,
        "--reference",
        reference,
        "--out",
        out,
        "--further");
    return orders.find(PaymentOrder.payOut(member, currency, reference)).orElseThrow();
  }

  private Path statement(Form form, SimulatedBank bank, int number, LocalDate day)
      throws IOException {
    Path file = next();
    if (form == Form.CAMT) {
      CamtFile.statement(file, bank, number, day, 2);
    } else {
      MtFile.statement(file, bank, number, day, 2);
    }
    return file;
  }

  private Path notices(Form form, SimulatedBank bank, int number, LocalDate day)
      throws IOException {
    Path file = next();
    if (form == Form.CAMT) {
      CamtFile.notices(file, bank, number, bank.on(day), 2, /* hasReferences= */ true);
    } else {
      MtFile.notices(file, bank, bank.on(day), 2);
    }
    return file;
  }

  private Path next() {
    files++;
    return folder.resolve("message-" + files);
  }

  /**
   * Delivers messages in any order, some twice; on some days the program or the node is killed and
   * restarted.
   */
  private void deliver(List<Path> messages, int day, String currency) {
    List<Path> sent = new ArrayList<>(messages);
    sent.addAll(messages.subList(0, messages.size() / 2));
    Collections.shuffle(sent, random);
    List<String> command = new ArrayList<>(List.of("bank", "import"));
    sent.forEach(file -> command.add(file.toString()));
    if (currency.equals(NODE_KILLS.get(day))) {
      try (Running program = beginLoading(command)) {
        node.process().kill();
        node = setup.launch();
        // The program waits for the node, and completes its files.
        program.awaitEnd().ok();
      }
    } else if (currency.equals(PROGRAM_KILLS.get(day))) {
      try (Running program = beginLoading(command)) {
        program.kill();
      }
    }
    run(0, command.toArray(String[]::new));
  }

  /** Returns the program once it has booked its first transfer. */
  private Running beginLoading(List<String> command) {
    long beforeNs = ledger.newestNs();
    List<String> arguments = new ArrayList<>(List.of("cards"));
    arguments.addAll(command);
    Running program = Launcher.in(folder).at(node.url()).start(arguments.toArray());
    Awaitility.await()
        .pollInterval(Duration.ofMillis(10))
        .until(() -> !program.isAlive() || hasTransfersAfter(beforeNs));
    assertThat(hasTransfersAfter(beforeNs)).as(program.out() + program.err()).isTrue();
    return program;
  }

  /** The newest timestamp alone also rises with the empty batches of an idle ledger. */
  private boolean hasTransfersAfter(long ns) {
    AtomicBoolean any = new AtomicBoolean();
    ledger.transfersIn(
        Set.of("EUR", "GBP", "USD", Ops.LEDGER),
        ns + 1,
        ledger.newestNs() + 1,
        transfer -> any.set(true));
    return any.get();
  }

  private void reconcile(String currency, LocalDate day) {
    // Returns 1: the unknown sender's payment and the charges remain open.
    assertThat(run(1, "bank", "reconcile", currency, day.toString(), "--json"))
        .contains("\"unexplained\" : \"0\"");
  }

  private Map<String, Map<String, Long>> balances() {
    Map<String, Map<String, Long>> all = new TreeMap<>();
    for (String currency : FORMS.keySet()) {
      Map<String, Long> money = new TreeMap<>();
      for (String member : MEMBERS) {
        String account = "set:" + member + ':' + currency;
        money.put(
            member,
            ledger
                .balances(List.of(account), Ledger.NOW)
                .getOrDefault(account, Balances.ZERO)
                .net());
      }
      all.put(currency, money);
    }
    return all;
  }

  private String run(int exitCode, String... arguments) {
    String[] all = Arrays.copyOf(arguments, arguments.length + 2);
    all[arguments.length] = "--url";
    all[arguments.length + 1] = url;
    StringWriter written = new StringWriter();
    PrintWriter out = new PrintWriter(written);
    ProgramContext context =
        new ProgramContext(out, out, at -> ledger, Clock.systemUTC(), Map.of("USER", "anna"));
    int code = CardsCommandLine.create(context).execute(all);
    out.flush();
    assertThat(code).as(written.toString()).isEqualTo(exitCode);
    return written.toString();
  }
}

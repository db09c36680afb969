package io.tallystick.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.simulator.BankBooking;
import io.tallystick.nostro.simulator.CamtFile;
import io.tallystick.nostro.simulator.SimulatedBank;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.inbox.MemberFolders;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A bank that knows a program only by the files in its folder {@code bank}, and pays each UETR
 * once.
 */
public final class SettlementBank {
  private static final int SCALE = 2;
  private static final String FLAG = "\\s*<PssblDplct>true</PssblDplct>";

  /**
   * Each file that it has fetched, as {@code CURRENCY PAYEE MINOR_UNITS}, and {@code copy} if
   * flagged.
   */
  public final List<String> fetched = new ArrayList<>();

  private final LocalDate today;
  private final Map<String, SimulatedBank> accounts = new TreeMap<>();

  /** By UETR, the name and content of its first file. */
  private final Map<String, String> paid = new HashMap<>();

  private Path folder;
  private int files;

  /**
   * Writes the tables of its accounts, and of the members A and B.
   *
   * @param folder the program's
   * @param opening each account's balance, in whole units
   */
  public SettlementBank(
      Path folder, Path tables, LocalDate today, Nostro.Use use, long opening, String... currencies)
      throws IOException {
    this.folder = folder;
    this.today = today;
    boolean isFx = use == Nostro.Use.FX;
    List<String> nostros =
        new ArrayList<>(
            List.of(
                "nostro,currency,use,bic,account,own_bic,service,zone,from,opening_balance"
                    + (isFx ? ",shared" : "")));
    List<String> instructions = new ArrayList<>(List.of("member,currency,bic,account"));
    for (String currency : currencies) {
      Nostro nostro =
          new Nostro(
              currency + "-1",
              currency,
              use,
              "DEUTDEFF",
              currency + "123",
              "TALYDEFF",
              Nostro.USUAL_SERVICE,
              ZoneOffset.UTC,
              today,
              100 * opening);
      accounts.put(currency, new SimulatedBank(nostro));
      nostros.add(
          String.join(
              ",",
              nostro.name(),
              currency,
              isFx ? "fx" : "settlement",
              nostro.bic(),
              nostro.account(),
              nostro.ownBic(),
              nostro.service(),
              "UTC",
              today.toString(),
              opening + (isFx ? ".00,no" : ".00")));
      for (String member : List.of("A", "B")) {
        instructions.add(String.join(",", member, currency, bic(member), "AC-" + member));
      }
    }
    Files.write(Files.createDirectories(tables).resolve("nostros.csv"), nostros);
    Files.write(tables.resolve("settlement-instructions.csv"), instructions);
  }

  private static String bic(String member) {
    return member.repeat(4) + "ATWW";
  }

  /** Credits a member's payment, and sends its notice. */
  public void receive(String member, String currency, long amount) throws IOException {
    SimulatedBank account = accounts.get(currency);
    BankBooking credit =
        account.receive(
            today, amount, new Counterparty("AC-" + member, bic(member), member), "funding");
    CamtFile.notices(nextFile(), account, files, List.of(credit), SCALE, /* hasReferences= */ true);
  }

  private Path nextFile() {
    return folder.resolve("bank/in/message-" + ++files + ".xml");
  }

  /** Takes the orders out of the folder, and pays the new ones. Returns {@link #fetched}. */
  public List<String> fetchOrders() throws IOException {
    for (Path file : MemberFolders.visible(folder.resolve("bank/out"))) {
      Path taken = Files.move(file, folder.resolve(".fetched"), StandardCopyOption.ATOMIC_MOVE);
      execute(file.getFileName().toString(), Files.readString(taken));
    }
    return fetched;
  }

  private void execute(String name, String order) {
    String currency = find(order, "Ccy=\"(\\w+)");
    String payee = find(order, "<Cdtr>\\s*<FinInstnId>\\s*<BICFI>(\\w+)");
    long amount =
        new BigDecimal(element(order, "IntrBkSttlmAmt")).movePointRight(SCALE).longValueExact();
    String original = order.replaceFirst(FLAG, "");
    fetched.add(
        currency + ' ' + payee.charAt(0) + ' ' + amount + (original.equals(order) ? "" : " copy"));
    String uetr = element(order, "UETR");
    String first = paid.putIfAbsent(uetr, name + original);
    if (first != null) {
      assertThat(name + original).as("a repeat differs only in its flag").isEqualTo(first);
      return;
    }
    BankBooking.Names names =
        new BankBooking.Names(element(order, "InstrId"), element(order, "EndToEndId"), uetr);
    SimulatedBank account = accounts.get(currency);
    account.book(
        account.draft(
            today,
            -amount,
            BankBooking.Kind.PAYMENT,
            names,
            new Counterparty("", payee, ""),
            "payment executed"));
  }

  private static String element(String xml, String name) {
    return find(xml, "<" + name + "[^>]*>([^<]+)");
  }

  private static String find(String xml, String regex) {
    Matcher found = Pattern.compile(regex).matcher(xml);
    assertThat(found.find()).as("%s in %s", regex, xml).isTrue();
    return found.group(1);
  }

  /** Exchanges files with the program in another folder from now on. */
  public void linkTo(Path otherFolder) {
    folder = otherFolder;
  }

  /** Sends the day's statement of each account. */
  public void sendStatements() throws IOException {
    for (SimulatedBank account : accounts.values()) {
      CamtFile.statement(nextFile(), account, 1, today, SCALE);
    }
  }

  /** By currency, in minor units. */
  public Map<String, Long> closingBalances() {
    Map<String, Long> balances = new TreeMap<>();
    accounts.forEach(
        (currency, account) -> balances.put(currency, account.opening(today.plusDays(1))));
    return balances;
  }
}

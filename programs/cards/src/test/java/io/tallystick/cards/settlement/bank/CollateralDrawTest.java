package io.tallystick.cards.settlement.bank;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.app.cli.CardsCommandLine;
import io.tallystick.cards.app.console.CardsPages;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.simulator.CamtFile;
import io.tallystick.nostro.simulator.SimulatedBank;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.console.ShownPage;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.SharedAccounts;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Collateral drawn for a held window is in the wrong nostro account until the bank has transferred
 * it. The reconciliation of both accounts explains this on each day.
 */
class CollateralDrawTest {
  private static final Instant NOW = Instant.ofEpochSecond(0, InMemoryLedger.BEGIN_NS);
  private static final LocalDate DAY = LocalDate.ofInstant(NOW, ZoneOffset.UTC);

  @TempDir Path folder;
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private final List<SimulatedBank> accounts = new ArrayList<>();

  @BeforeEach
  void load() throws IOException {
    write("members", "member,name,bic,currencies\nA,,AAAAATWW,EUR\nB,,BBBBDEFF,EUR\n");
    write("caps", "member,currency,stop_at\nA,EUR,none\nB,EUR,none\n");
    write("bins", "from,to,member,product,country\n541333,541333,A,,AT\n");
    write(
        "interchange",
        "kind,currency,product,mcc,region,entry,valid_from,ppm,fixed,min,max\nsale,,,,,,,1,,,\n");
    write("settlement-instructions", "member,currency,bic,account\nB,EUR,BBBBDEFF,AC-B\n");
    write(
        "nostros",
        """
        nostro,currency,use,bic,account,own_bic,from,opening_balance
        EUR-1,EUR,settlement,DEUTDEFF,123,TALYDEFF,%1$s,0.00
        EUR-2,EUR,collateral,DEUTDEFF,456,TALYDEFF,%1$s,0.00
        """
            .formatted(DAY));
    run(0, "table", "import", folder.toString());
    ledger.approveAll();
    run(0, "table", "import", folder.toString());
    for (Nostro nostro : new CardBank().tables(ledger).nostros()) {
      accounts.add(new SimulatedBank(nostro));
    }
  }

  private void write(String table, String text) throws IOException {
    Files.writeString(folder.resolve(table + ".csv"), text);
  }

  @Test
  void bothNostroAccountsAreExplainedUntilTheBankHasMovedTheMoney() throws IOException {
    SimulatedBank settlement = accounts.get(0);
    SimulatedBank collateral = accounts.get(1);
    collateral.receive(DAY, 100_00, new Counterparty("AC-B", "BBBBDEFF", "B"), "collateral");
    owe(30_00);
    loadStatements(1);
    run(0, "window", "close");
    run(1, "window", "settle", "1");
    run(0, "window", "draw", "1", "--member", "B");
    ledger.approveAll();
    run(0, "window", "settle", "1");

    loadStatements(2);
    assertThat(run(1, "bank", "reconcile", "EUR", day(2)))
        .containsPattern("collateral drawn, not transferred by the bank: B draw-1 +30.00")
        .containsPattern("collateral drawn, not transferred by the bank: B draw-1 +-30.00")
        .doesNotContain("NOT EXPLAINED");

    collateral.charge(DAY.plusDays(2), 30_00);
    settlement.receive(DAY.plusDays(2), 30_00, Counterparty.UNKNOWN, "own transfer");
    loadStatements(3);
    String open = run(1, "bank", "reconcile", "EUR", day(3));
    assertThat(open).doesNotContain("NOT EXPLAINED");
    Matcher entry = Pattern.compile("only the bank has +([0-9a-f]{12})").matcher(open);
    assertThat(
            ShownPage.text(new CardsPages(ledger, new CardBank(), folder, () -> NOW).all(), "now"))
        .contains("If it is the collateral drawn from B as draw-1");
    while (entry.find()) {
      assertThat(run(1, "bank", "item", "assign", entry.group(1), "B"))
          .contains("possible_duplicate");
      run(0, "bank", "item", "assign", entry.group(1), "B", "--further");
      assertThat(ledger.awaitingApproval())
          .anyMatch(row -> row.note().contains("may be the draw B/draw-1"));
      ledger.declineAll();
      run(0, "bank", "item", "match", entry.group(1), "B/draw-1");
      ledger.approveAll();
    }
    assertThat(run(0, "bank", "reconcile", "EUR", day(3))).doesNotContain("only the");

    loadStatements(4);
    assertThat(run(0, "bank", "reconcile", "EUR", day(4)))
        .containsPattern("(?s)EUR-1.*in the ledger +30.00.*EUR-2.*in the ledger +70.00")
        .doesNotContain("only the");
  }

  @Test
  void collateralThatRepaysADebtIsDrawnToo() throws IOException {
    AccountDraft debt = SharedAccounts.debt("cards", "B", "EUR");
    ledger.open(List.of(debt));
    Movement spent = new Movement(debt.name(), "set:A:EUR", 30_00, "EUR");
    Posting posting = Posting.of(new Ids().of("debt"), Codes.BANK_DEBT, spent);
    assertThat(ledger.submit(List.of(posting)).join().get(0).isSettled()).isTrue();
    accounts.get(1).receive(DAY, 100_00, new Counterparty("AC-B", "BBBBDEFF", "B"), "collateral");
    loadStatements(1);
    loadStatements(2);

    assertThat(run(1, "bank", "reconcile", "EUR", day(2)))
        .containsPattern("collateral drawn, not transferred by the bank: B draw-0 +30.00")
        .containsPattern("collateral drawn, not transferred by the bank: B draw-0 +-30.00")
        .doesNotContain("NOT EXPLAINED");
  }

  @Test
  void theReversalOfAnUnauthorisedCreditToCollateralIsNoDraw() throws IOException {
    AccountDraft debt = SharedAccounts.debt("cards", "B", "EUR");
    ledger.open(List.of(debt));
    Movement lent = new Movement(debt.name(), "col:B:EUR", 30_00, "EUR");
    for (Movement movement : List.of(lent, lent.back())) {
      Posting row =
          Posting.of(new Ids().of(movement.debit()), Codes.BANK_DEBT, movement)
              .with("unbacked credit 0x1 reversed");
      assertThat(ledger.submit(List.of(row)).join().get(0).isSettled()).isTrue();
    }
    loadStatements(1);
    loadStatements(2);

    assertThat(run(0, "bank", "reconcile", "EUR", day(2))).doesNotContain("drawn");
  }

  private static String day(int number) {
    return DAY.plusDays(number - 1).toString();
  }

  /** Creates a debt of member B to member A in the open window. */
  private void owe(long amount) {
    Movement movement = new Movement("pos:B:EUR", "pos:A:EUR", amount, "EUR");
    Posting posting = Posting.of(new Ids().of("sale"), Code.CORRECTION, movement);
    assertThat(ledger.submit(List.of(posting)).join().get(0).isSettled()).isTrue();
  }

  private void loadStatements(int number) throws IOException {
    for (SimulatedBank account : accounts) {
      Path file = folder.resolve(account.nostro().name() + '-' + number + ".xml");
      CamtFile.statement(file, account, number, DAY.plusDays(number - 1), 2);
      run(0, "bank", "import", file.toString());
    }
  }

  private String run(int exitCode, String... arguments) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    ProgramContext context =
        new ProgramContext(out, out, options -> ledger, () -> NOW, Map.of("USER", "anna"));
    int code = CardsCommandLine.create(context).execute(arguments);
    out.flush();
    assertThat(code).as(text.toString()).isEqualTo(exitCode);
    return text.toString();
  }
}

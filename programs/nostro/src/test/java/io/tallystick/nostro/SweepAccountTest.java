package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.DAY;
import static io.tallystick.nostro.TestBank.mt940On;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.nostro.desk.NostroChanges;
import io.tallystick.nostro.item.ItemDecisions;
import io.tallystick.nostro.item.OpenItems;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.reconcile.BankLedger;
import io.tallystick.nostro.reconcile.Reconciler;
import io.tallystick.nostro.table.Nostro;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An account that opens with 100.00, and whose bank sweeps to the account 777. */
final class SweepAccountTest {
  @TempDir Path folder;
  private TestBank bank;
  private int balance = 100;
  private int days;
  private int entries;

  @BeforeEach
  void open() {
    bank = new TestBank(folder);
    bank.tables = sweepingTo("777");
  }

  private static BankTables sweepingTo(String account) {
    Nostro one = TestBank.NOSTRO;
    Nostro swept =
        new Nostro(
            one.name(),
            one.currency(),
            one.use(),
            one.bic(),
            one.account(),
            one.ownBic(),
            one.service(),
            one.zone(),
            one.from(),
            one.openingBalance(),
            0,
            one.habits(),
            one.receipts(),
            account);
    return TestBank.tables(List.of(swept), "AT-NORTH");
  }

  /**
   * Imports the next day's statement.
   *
   * @param lines such as {@code D60 777}: mark, euros, the counterparty's account, and optionally
   *     the payer's reference
   */
  private void day(String lines) throws IOException {
    int opening = balance;
    List<String> all = new ArrayList<>();
    for (String line : lines.split(", ")) {
      String[] words = line.split(" ");
      balance +=
          Integer.parseInt(words[0].replaceFirst("^(C|RD)", "").replaceFirst("^(D|RC)", "-"));
      all.add(
          ":61:DAY%s,NTRF%s//B%d\n:86:166?00TRANSFER?31%s"
              .formatted(words[0], words.length > 2 ? words[2] : "NONREF", ++entries, words[1]));
    }
    bank.load(
        mt940On(
            DAY.plusDays(days),
            ++days + "/1",
            opening + ",",
            balance + ",",
            all.toArray(String[]::new)));
  }

  private ItemDecisions decisions() {
    return new ItemDecisions(
        new OpenItems(bank.money, bank.tables, bank.tables.nostros().get(0)), "anna");
  }

  private Reconciler reconciler() {
    return new Reconciler(new BankLedger(bank.money, bank.tables.nostros().get(0), bank.tables));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                   | first day        | second day             | swept | NORTH | open
          out and back             | D60 777          | C60 777                | 0     | 0     | ''
          back in parts            | D60 777          | C20 777, C30 777       | 10    | 0     | ''
          within one statement     | D60 777, C60 777 | D5 777                 | 5     | 0     | ''
          more than was swept      | D60 777          | C61 777                | 60    | 0     | 61
          the second part too much | D60 777          | C40 777, C30 777       | 20    | 0     | 30
          nothing was swept        | C7 777           | D60 777                | 60    | 0     | 7
          a member is named        | D60 777          | C60 777 NORTH/in       | 60    | 60    | ''
          another account          | D60 778          | C60 778 777            | 0     | 0     | -60 60
          the bank reverses it     | D60 777 S-1      | RD60 777 S-1           | 0     | 0     | ''
          """)
  void sweepsNeedNoPerson(
      String name, String first, String second, long swept, long north, String open)
      throws IOException {
    day(first);
    day(second);

    assertThat(
            bank.items().stream()
                .map(one -> Long.toString(one.amount() / 100))
                .collect(Collectors.joining(" ")))
        .isEqualTo(open);
    assertThat(bank.has("NORTH")).isEqualTo(north * 100);
    assertThat(reconciler().latest().swept()).isEqualTo(swept * 100);
    assertThat(reconciler().latest().unexplained()).isZero();
    assertThat(reconciler().latest().isEven()).isEqualTo(open.isEmpty());
  }

  @Test
  void eachDayShowsWhatWasSweptAtItsEnd() throws IOException {
    day("D60 777");
    day("C45 777");
    assertThat(List.of(reconciler().on(DAY).swept(), reconciler().latest().swept()))
        .containsExactly(60_00L, 15_00L);
  }

  @Test
  void peopleSplitAReturnThatIncludesInterest() throws IOException {
    day("D60 777");
    day("C61 777");
    String credit = bank.item(61_00).name();
    assertThatThrownBy(() -> decisions().assign(credit, "SWEEP"))
        .hasMessageContaining("only 60.00 EUR is swept out of EUR1");

    bank.approve(decisions().assign(credit, "SWEEP", 60_00));
    bank.approve(decisions().assign(bank.item(1_00).name(), "NETWORK"));
    assertThat(reconciler().latest().isEven()).isTrue();
    assertThat(reconciler().latest().swept()).isZero();
  }

  @Test
  void anApprovedOrderThatLacksSweptCashHasATaskAndFollowsTheCash() throws IOException {
    PayingBank program = new PayingBank(bank, folder.resolve("bank"));
    PayOut payOut = new PayOut("NORTH", "EUR", 50_00, "out");
    day("C50 AT-NORTH");
    program.payOuts().pay(payOut, "anna");
    bank.ledger.approveAll();
    day("D130 777");
    program.serve();

    assertThat(program.refusals).containsExactly("nostro_short");
    assertThat(ShownTasks.of(bank, folder))
        .contains("Pay-outs lack 30.00 EUR that is swept out of EUR1");

    day("C30 777");
    program.serve();
    assertThat(bank.has("NORTH")).isZero();
    assertThat(ShownTasks.of(bank, folder)).doesNotContain("swept");
  }

  @ParameterizedTest
  @CsvSource({"123, the nostro account EUR1", "AT-SOUTH, the account of SOUTH"})
  void anAccountWithAnotherUseIsRefused(String account, String use) {
    NostroChanges changes = new NostroChanges(bank.money, currency -> 2);
    assertThatThrownBy(() -> changes.check(bank.tables, sweepingTo(account), "1"))
        .hasMessageContaining("the sweep_account of EUR1 is " + use);
  }
}

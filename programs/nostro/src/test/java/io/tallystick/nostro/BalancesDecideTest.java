package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.balance;
import static io.tallystick.nostro.TestBank.camt053;
import static io.tallystick.nostro.TestBank.camt054;
import static io.tallystick.nostro.TestBank.detail;
import static io.tallystick.nostro.TestBank.entry;
import static io.tallystick.nostro.TestBank.notice;
import static io.tallystick.nostro.TestBank.statement;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.client.RowResult;
import io.tallystick.nostro.load.BankFileLoading;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.table.StatementHabits.Coverage;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which statements and notices are the same money. The account opens with 100.00. */
final class BalancesDecideTest {
  private static final String NORTH = ":52A:NORTATWW";

  @TempDir Path folder;

  private static Arguments story(String name, int north, int south, String... files) {
    return Arguments.of(name, north * 100L, south * 100L, List.of(files));
  }

  static Stream<Arguments> inAnyOrder() {
    String batch =
        entry(
            "50",
            "CRDT",
            "<AcctSvcrRef>B</AcctSvcrRef>",
            detail("30", "NORTH", ""),
            detail("20", "SOUTH", ""));
    return Stream.of(
        story(
            "one number, one reference, two days",
            100,
            0,
            statement("0", 100, 150, "0 C50 NORTH 1"),
            statement("0-1", 150, 200, "1 C50 NORTH 1")),
        story(
            "opening balances dated too early",
            60,
            0,
            statement("0-1", 100, 110, "1 C10 NORTH"),
            statement("0-2", 110, 130, "2 C20 NORTH"),
            statement("0-3", 130, 160, "3 C30 NORTH")),
        story(
            "equal lines of one statement",
            100,
            50,
            statement("0", 100, 250, "0 C50 NORTH RUN", "0 C50 NORTH RUN", "0 C50 SOUTH RUN")),
        story(
            "downloads that overlap",
            60,
            40,
            statement("0-1", 100, 130, "0 C10 NORTH", "1 C20 NORTH"),
            statement("1-2", 110, 160, "1 C20 NORTH", "2 C30 NORTH"),
            statement("2-3", 130, 200, "2 C30 NORTH", "3 C40 SOUTH"),
            statement("0-3", 100, 200, "0 C10 NORTH", "1 C20 NORTH", "2 C30 NORTH", "3 C40 SOUTH")),
        story(
            "a download during the day",
            20,
            5,
            statement("0", 100, 110, "0 C10 NORTH"),
            statement("0", 110, 125, "0 C10 NORTH", "0 C5 SOUTH"),
            statement("0", 100, 125, "0 C10 NORTH", "0 C10 NORTH", "0 C5 SOUTH")),
        story(
            "lines in another order",
            10,
            25,
            statement("0", 100, 130, "0 C10 NORTH", "0 C20 SOUTH"),
            statement("0", 100, 135, "0 C5 SOUTH", "0 C20 SOUTH", "0 C10 NORTH")),
        story(
            "a day without entries within a download",
            30,
            0,
            statement("0-2", 100, 130, "0 C10 NORTH", "2 C20 NORTH"),
            statement("1", 110, 110),
            statement("0", 100, 110, "0 C10 NORTH")),
        story(
            "a batch, and its payments as lines",
            30,
            20,
            camt053("100", "150", batch),
            statement("0", 100, 150, "0 C30 NORTH", "0 C20 SOUTH")),
        story(
            "notices of a batch's payments",
            30,
            20,
            camt053("100", "150", batch),
            notice("910", "N-1", "30,", NORTH),
            camt054(entry("20", "CRDT", "", detail("20", "SOUTH", "")))),
        story(
            "notices in both formats without a common reference",
            50,
            0,
            notice("910", "ADVICE-1", "50,", NORTH),
            camt054(
                entry("50", "CRDT", "<AcctSvcrRef>B-7</AcctSvcrRef>", detail("50", "NORTH", ""))),
            statement("0", 100, 150, "0 C50 NORTH B-7")),
        story(
            "two equal payments with a notice each",
            100,
            0,
            notice("910", "N-1", "50,", NORTH),
            notice("910", "N-2", "50,", NORTH),
            statement("0", 100, 200, "0 C50 NORTH B-1", "0 C50 NORTH B-2")),
        story(
            "one reference for the notices of two payers",
            50,
            50,
            notice("910", "RUN", "50,", NORTH),
            notice("910", "RUN", "50,", ":52A:SOUTATWW"),
            statement("0", 100, 200, "0 C50 SOUTH RUN", "0 C50 NORTH RUN")),
        story(
            "pages with the balances on the first and the last",
            30,
            20,
            page(
                1,
                false,
                balance("OPBD", "100"),
                entry("10", "CRDT", "", detail("10", "NORTH", ""))),
            page(2, false, "", entry("20", "CRDT", "", detail("20", "NORTH", ""))),
            page(
                3,
                true,
                balance("CLBD", "150"),
                entry("20", "CRDT", "", detail("20", "SOUTH", "")))),
        story(
            "pages that repeat both balances",
            30,
            20,
            page(
                1,
                false,
                balance("OPBD", "100") + balance("CLBD", "150"),
                entry("30", "CRDT", "", detail("30", "NORTH", ""))),
            page(
                2,
                true,
                balance("OPBD", "100") + balance("CLBD", "150"),
                entry("20", "CRDT", "", detail("20", "SOUTH", "")))));
  }

  private static String page(int number, boolean isLast, String balances, String entries) {
    return """
        <Document><BkToCstmrStmt><GrpHdr><MsgId>M</MsgId><MsgPgntn><PgNb>%d</PgNb>
        <LastPgInd>%s</LastPgInd></MsgPgntn></GrpHdr><Stmt><Id>S-1</Id>
        <Acct><Id><Othr><Id>123</Id></Othr></Id><Ccy>EUR</Ccy></Acct>%s%s
        </Stmt></BkToCstmrStmt></Document>
        """
        .formatted(number, isLast, balances, entries);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource
  void inAnyOrder(String name, long north, long south, List<String> files) throws IOException {
    for (List<String> order : RepeatedReportsTest.orders(files)) {
      TestBank bank = new TestBank(folder);
      for (String file : order) {
        bank.load(file);
        assertThat(bank.has("NORTH")).as("%s", order).isLessThanOrEqualTo(north);
        assertThat(bank.kinds()).as("%s", order).doesNotContain(ItemKind.DIFFERENCE);
      }
      // A doubtful notice that follows its day's statement waits for the next one.
      int closing = (int) (bank.reconcile().closing() / 100);
      bank.load(statement("9", closing, closing));
      assertThat(bank.items()).as("%s", order).isEmpty();
      bank.assertReconciled(north, south);
      int transfers = bank.ledger.size();
      for (String file : order) {
        assertThat(bank.load(file).entries()).as("%s", order).isEmpty();
      }
      assertThat(bank.ledger.size()).as("%s", order).isEqualTo(transfers);
    }
  }

  static Stream<Arguments> whenABalanceRecurs() {
    String in = statement("0", 100, 150, "0 C50 NORTH B1");
    String out = statement("0", 150, 100, "0 RC50 NORTH B2");
    return Stream.of(
        story("the first statement again", 0, 0, in, out, in),
        story(
            "the same amount from another payer",
            0,
            50,
            in,
            out,
            statement("0", 100, 150, "0 C50 SOUTH B3"),
            in),
        story("another amount", 60, 0, in, out, statement("0", 100, 160, "0 C60 NORTH B3"), out),
        story(
            "the same balances with other entries",
            0,
            0,
            statement("0", 100, 100, "0 C5 NORTH B1", "0 RC5 NORTH B1"),
            statement("0", 100, 100, "0 C6 NORTH B2", "0 RC6 NORTH B2")),
        story(
            "the whole day afterwards",
            7,
            0,
            in,
            out,
            statement("0", 100, 107, "0 C50 NORTH B1", "0 RC50 NORTH B2", "0 C7 NORTH B3")),
        story(
            "the same entries on the next day",
            50,
            0,
            in,
            out,
            statement("0-1", 100, 150, "1 C50 NORTH B1")));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource
  void whenABalanceRecurs(String name, long north, long south, List<String> files)
      throws IOException {
    TestBank bank = new TestBank(folder);
    bank.declare(Coverage.SEPARATE);
    for (String file : files) {
      bank.load(file);
    }
    bank.assertReconciled(north, south);
  }

  @Test
  void aStatementThatMayRepeatOrFollowWaitsForADecision() throws IOException {
    TestBank bank = new TestBank(folder);
    String again = statement("0", 100, 150, "0 C50 NORTH B3");
    bank.load(
        statement("0", 100, 150, "0 C50 NORTH B1") + statement("0", 150, 100, "0 RC50 NORTH B2"));
    bank.load(again);
    assertThat(bank.has("NORTH")).isZero();

    bank.approve(bank.decisions().accept(bank.item(ItemKind.CONFLICT).name()));
    bank.load(again);
    bank.load(again);

    bank.assertReconciled(50_00, 0);
  }

  @Test
  void aNoticeInDoubtIsBookedOnceTheStatementHasALineForIt() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.load(notice("910", "ADVICE-1", "50,", NORTH));
    bank.load(
        camt054(entry("50", "CRDT", "<AcctSvcrRef>B-2</AcctSvcrRef>", detail("50", "NORTH", ""))));
    assertThat(bank.kinds()).containsExactly(ItemKind.HELD_NOTICE);
    assertThat(bank.has("NORTH")).isEqualTo(50_00);

    bank.load(statement("0", 100, 200, "0 C50 NORTH B-1", "0 C50 NORTH B-2"));

    bank.assertReconciled(100_00, 0);
  }

  /** 600 single payments and a batch of 600 take several requests. */
  private static String longStatement(boolean isIso) {
    String single =
        isIso ? entry("1", "CRDT", "", detail("1", "NORTH", "")) : ":61:DAYC1,NTRFNORTH/x\n";
    return isIso
        ? camt053(
            "100",
            "1300",
            single.repeat(600),
            entry("600", "CRDT", "", detail("1", "SOUTH", "").repeat(600)))
        : TestBank.mt940("9", "100,", "1300,", single.repeat(600) + ":61:DAYC600,NTRFSOUTH/x");
  }

  @ParameterizedTest
  @CsvSource({"1, true", "2, true", "3, true", "1, false", "2, false", "3, false"})
  void anInterruptedLoadIsAnAlarmUntilEitherFormatCompletesIt(int requests, boolean isIso)
      throws IOException {
    TestBank bank = new TestBank(folder);
    bank.ledger.loseAnswerAfter(requests);
    assertThatThrownBy(() -> bank.load(longStatement(true)))
        .isInstanceOf(InMemoryLedger.AnswerLostException.class);
    assertThat(bank.kinds()).containsExactly(ItemKind.INCOMPLETE);
    assertThat(bank.reconcile().isEven()).isFalse();

    bank.load(longStatement(isIso));

    bank.assertReconciled(600_00, 600_00);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4})
  void aSecondProgramMayLoadTheSameFileMeanwhile(int requests) throws IOException {
    TestBank bank = new TestBank(folder);
    Path file = Files.writeString(folder.resolve("long"), longStatement(true));
    Ledger overtaken =
        new ForwardingLedger(bank.ledger) {
          private int left = requests;

          @Override
          public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
            if (left-- == 0) {
              assertThatCode(() -> bank.load(file)).doesNotThrowAnyException();
            }
            return super.submit(rows);
          }
        };

    new BankFileLoading(
            bank.money.on(overtaken), bank.tables, currency -> 2, InstantSource.system())
        .load(file);

    bank.assertReconciled(600_00, 600_00);
  }
}

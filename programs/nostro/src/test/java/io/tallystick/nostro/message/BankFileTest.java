package io.tallystick.nostro.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files in the formats that banks send. */
final class BankFileTest {
  static final String MT =
      """
      {1:F01COBADEFFAXXX0000000000}{2:I940COBADEFFXXXXN}{4:
      :20:STATEMENT
      :25:50040000/123456
      :28C:00012/001
      :60F:C261221EUR100,
      :61:2612221222CR50,5NTRFNORTH/in-1//B-17
      :86:166?00GUTSCHRIFT?20EREF+E-1?21SVWZ+thank you?30NORTATWW?31AT61190430023457
      3201?32Bank of the No?33rth
      :61:2612221222D1,NMSCNONREF//B-18
      :86:charges
      :61:2612221222RC20,NTRFNONREF//B-9
      :61:2612221222ED5,NTRFNONREF
      :62F:C261222EUR129,5
      -}
      """;

  static final String NOTICES =
      """
      {1:F01COBADEFFAXXX0000000000}{2:O9101200261222COBADEFFAXXX00000000002612221200N}{4:
      :20:B-17
      :21:NORTH/in-1
      :25:123456
      :32A:261222EUR50,50
      :52A:/AT611904300234573201
      NORTATWW
      -}
      {1:F01COBADEFFAXXX0000000000}{2:I900COBADEFFXXXXN}{4:
      :20:B-18
      :21:NONREF
      :25:123456
      :32A:261222EUR1,
      -}
      """;

  @TempDir Path folder;

  private Taken read(byte[] bytes) throws IOException {
    return Taken.from(folder, bytes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\r", "\r\n", "\r\r\n"})
  void linesOfAnMt940EndInAnyWay(String end) throws IOException {
    Taken expected = read(MT.getBytes(StandardCharsets.UTF_8));
    Taken taken = read(MT.replace("\n", end).getBytes(StandardCharsets.UTF_8));
    assertThat(taken.entries).hasSize(4).isEqualTo(expected.entries);
  }

  @Test
  void aFileWithoutAMessageIsRefused() {
    assertThatThrownBy(() -> read("{1:F01TALYDEFFAXXX}\n".getBytes(StandardCharsets.UTF_8)))
        .hasMessageContaining("it holds no fields such as :20:");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16", "UTF-16LE"})
  void saysHowToSaveATextInUtf16(String encoding) {
    assertThatThrownBy(() -> read(MT.getBytes(Charset.forName(encoding))))
        .hasMessageContaining("save it as UTF-8");
  }

  @ParameterizedTest
  @ValueSource(strings = {"US-ASCII", "UTF-8", "windows-1252"})
  void readsAnMt940(String encoding) throws IOException {
    Taken taken = read(MT.replace("\n", "\r\n").getBytes(Charset.forName(encoding)));

    assertThat(taken.heads)
        .containsExactly(
            new ReportHead(
                ReportKind.STATEMENT,
                "STATEMENT",
                "50040000/123456",
                "EUR",
                1,
                "00012",
                false,
                ReportFormat.MT));
    assertThat(taken.entries)
        .extracting(BankEntry::side, BankEntry::amount, BankEntry::isReversal, BankEntry::isBooked)
        .containsExactly(
            tuple(Side.CREDIT, 50_50L, false, true),
            tuple(Side.DEBIT, 1_00L, false, true),
            tuple(Side.DEBIT, 20_00L, true, true),
            tuple(Side.DEBIT, 5_00L, false, false));
    BankEntry first = taken.entries.get(0);
    assertThat(first.bankReference()).isEqualTo("B-17");
    assertThat(first.references()).containsExactly("NORTH/in-1", "E-1", "thank you");
    assertThat(first.counterparty())
        .isEqualTo(new Counterparty("AT611904300234573201", "", "Bank of the North", "NORTATWW"));
    assertThat(taken.balances.get(0).opening().orElseThrow().amount()).isEqualTo(100_00);
    assertThat(taken.balances.get(0).closing().orElseThrow())
        .isEqualTo(new StatementBalances.Balance(129_50, "EUR", LocalDate.parse("2026-12-22")));
  }

  @Test
  void readsNoticesOfCreditsAndDebits() throws IOException {
    Taken taken = read(NOTICES.getBytes(StandardCharsets.US_ASCII));

    assertThat(taken.entries)
        .extracting(BankEntry::side, BankEntry::amount, BankEntry::bankReference)
        .containsExactly(tuple(Side.CREDIT, 50_50L, "B-17"), tuple(Side.DEBIT, 1_00L, "B-18"));
    assertThat(taken.entries.get(0).counterparty().bic()).isEqualTo("NORTATWW");
  }

  @Test
  void asksForTheEnvelopeThatTellsADebitFromACredit() {
    String bare = NOTICES.lines().skip(1).takeWhile(line -> !line.equals("-}")).toList().toString();
    String text = bare.substring(1, bare.length() - 1).replace(", ", "\n") + "\n-\n";

    assertThatThrownBy(() -> read(text.getBytes(StandardCharsets.US_ASCII)))
        .isInstanceOfSatisfying(
            TallystickException.class,
            refusal -> assertThat(refusal.code()).isEqualTo("message_type_missing"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "a,b\n1,2\n",
        "PK\u0003\u0004",
        "<?xml version='1.0'?><Document><BkToCstmrAcctRpt/></Document>",
        "<Document><BkToCstmrStmt><Stmt>",
        "<Document><BkToCstmrStmt><GrpHdr><MsgId>1</MsgId></GrpHdr></BkToCstmrStmt></Document>",
        "{1:F01X}{2:I941X}{4:\n:20:X\n:25:1\n:34F:EUR0,\n-}\n",
        "<!DOCTYPE a [<!ENTITY b SYSTEM 'file:///etc/hostname'>]><Document>&b;</Document>",
      })
  void refusesWhatIsNoMessageOfABank(String text) {
    assertThatThrownBy(() -> read(text.getBytes(StandardCharsets.UTF_8)))
        .isInstanceOf(TallystickException.class)
        .hasMessageContaining("from-the-bank");
  }

  static Stream<Arguments> wrappings() {
    String bare = MT.substring(MT.indexOf(":20:")).replace("-}", "-");
    return Stream.of(
        arguments("the type first", ":940:\n" + bare),
        arguments("BIC and type", "COBADEFF\n940\nCOBADEFF\n" + bare),
        arguments("a telex header", "0000 01COBADEFFXXXX00001\n940 00\n" + bare + "XXX"),
        arguments("SOH and ETX", "\1" + MT.strip() + "\3"),
        arguments("a dash first", "-\n" + bare),
        arguments("Ctrl-Z after the balance", bare.replace("\n-\n", "\32")),
        arguments("a byte order mark", "\uFEFF" + bare),
        arguments("the end on the balance's line", MT.replace("\n-}", "-}{5:}$")),
        arguments(
            ":NS: lines",
            MT.replace(":60F:", ":NS:22A NAME\n23MORE\n:60F:")
                .replace(":86:ch", ":NS:01X\n:86:ch")),
        arguments("a dash between lines", MT.replace("\n:61:", "\n-\n:61:")),
        arguments("@@ for line ends", bare.replace("\n", "@@")),
        arguments("blank lines", MT.replace("\n", "\n\n")),
        arguments("blanks at line ends", MT.replace("\n", "  \n")),
        arguments("amounts with a point and zeros", MT.replace("CR50,5", "CR0000050.50 ")),
        arguments("a closing balance without currency", MT.replace("EUR129", "129")));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("wrappings")
  void theSameStatementIsReadWith(String habit, String text) throws IOException {
    assertThat(Taken.from(folder, text).all).isEqualTo(Taken.from(folder, MT).all);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      '261222    CD0,6NTRFNONREF//B'  | CREDIT | 60    |            | 2026-12-22 | B
      261222C,6NTRFA//B               | CREDIT | 60    |            | 2026-12-22 | A B
      261222D.6NTRFEREF//B            | DEBIT  | 60    |            | 2026-12-22 | B
      2612310102C500NTRFA/1//B/2      | CREDIT | 50000 | 2027-01-02 | 2026-12-31 | A/1 B/2
      2602300301DR6,00N024NONREF      | DEBIT  | 600   | 2026-03-01 | 2026-02-28 | ''
      261222RDR1,NOV NONREF           | CREDIT | 100   |            | 2026-12-22 | ''
      261222CN2,//B                   | CREDIT | 200   |            | 2026-12-22 | B
      261222C2,NONREF                 | CREDIT | 200   |            | 2026-12-22 | ''
      """)
  void readsField61(
      String field, Side side, long amount, LocalDate booked, LocalDate value, String identifiers)
      throws IOException {
    BankEntry entry =
        Taken.from(folder, ":20:1\n:25:1\n:60F:C261222EUR0,\n:61:" + field).entries.get(0);

    assertThat(entry.side()).isEqualTo(side);
    assertThat(entry.amount()).isEqualTo(amount);
    assertThat(entry.bookingDate()).isEqualTo(Optional.ofNullable(booked));
    assertThat(entry.valueDate()).contains(value);
    assertThat(String.join(" ", entry.identifiers())).isEqualTo(identifiers);
  }

  @Test
  void aTimeAfterALineBreakIsNotAField() throws IOException {
    Taken taken = Taken.from(folder, MT.replace(":86:charges", ":86:at 13\n:20:15 h"));

    assertThat(taken.heads).hasSize(1);
    assertThat(taken.entries.get(1).references()).contains("at 13:20:15 h");
  }

  @Test
  void marksBalancesBetweenPages() throws IOException {
    String text =
        MT.replace(":62F:", ":62M:") + MT.replace(":60F:", ":60M:").replace("/001", "/002");
    Taken taken = Taken.from(folder, text);

    assertThat(taken.heads).extracting(ReportHead::page).containsExactly(1, 2);
    assertThat(taken.balances)
        .extracting(
            StatementBalances::isOpeningIntermediate, StatementBalances::isClosingIntermediate)
        .containsExactly(tuple(false, true), tuple(true, false));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      :60F:C261221EUR100, | :13D:X              | line 6: the statement lacks its opening balance
      :25:50040000/123456 | :21:X               | line 5: the message names no account
      EUR129,5            | USD129,5            | opens in EUR but closes in USD
      C261222EUR129,5     | C261322EUR129,5     | its date does not exist
      CR50,5              | CR1.050,50          | "1.050,50" is not an amount in EUR
      CR50,5              | CR50,505            | "50,505" is not an amount in EUR
      CR50,5              | X50,5               | line 6: "2612221222X50,5NTRFNORTH/in-1//B-17" is not an entry
      I940                | I941                | MT941 is not read
      """)
  void namesTheFaultOfAStatement(String sound, String faulty, String message) {
    assertThatThrownBy(() -> Taken.from(folder, MT.replace(sound, faulty)))
        .hasMessageContaining(message);
  }
}

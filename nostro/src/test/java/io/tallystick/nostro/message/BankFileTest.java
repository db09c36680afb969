package io.tallystick.nostro.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.Year;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Files in the formats that banks send. */
final class BankFileTest {
  private static final String MT =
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

  private static final String NOTICES =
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

  private static final class Taken implements BankMessages {
    private final List<ReportHead> heads = new ArrayList<>();
    private final List<BankEntry> entries = new ArrayList<>();
    private final List<StatementBalances> balances = new ArrayList<>();

    @Override
    public void begin(ReportHead head) {
      heads.add(head);
    }

    @Override
    public void entry(BankEntry entry) {
      entries.add(entry);
    }

    @Override
    public void end(StatementBalances ended) {
      balances.add(ended);
    }
  }

  private Taken read(byte[] bytes) throws IOException {
    Path file = folder.resolve("from-the-bank");
    Files.write(file, bytes);
    Taken taken = new Taken();
    new BankFile(file, currency -> currency.equals("JPY") ? 0 : 2, Year.of(2026)).read(taken);
    return taken;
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
                ReportKind.STATEMENT, "STATEMENT", "50040000/123456", "EUR", 1, "00012"));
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
        "{1:F01X}{2:I942X}{4:\n:20:X\n:25:1\n:34F:EUR0,\n-}\n",
        "<!DOCTYPE a [<!ENTITY b SYSTEM 'file:///etc/hostname'>]><Document>&b;</Document>",
      })
  void refusesWhatIsNoMessageOfABank(String text) {
    assertThatThrownBy(() -> read(text.getBytes(StandardCharsets.UTF_8)))
        .isInstanceOf(TallystickException.class)
        .hasMessageContaining("from-the-bank");
  }

  @Test
  void neverFailsOtherwiseThanByARefusal() throws IOException {
    Random random = new Random(7);
    for (int round = 0; round < 2_000; round++) {
      byte[] bytes = (round % 2 == 0 ? MT : NOTICES).getBytes(StandardCharsets.US_ASCII);
      for (int change = random.nextInt(6); change >= 0; change--) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
      }
      try {
        read(bytes);
      } catch (TallystickException refusal) {
        assertThat(refusal.code()).isNotEmpty();
      }
    }
  }
}

package io.tallystick.cards.settlement.statement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.prowidesoftware.swift.model.mx.MxCamt05300108;
import com.prowidesoftware.swift.model.mx.dic.AccountStatement9;
import com.prowidesoftware.swift.model.mx.dic.CreditDebitCode;
import com.prowidesoftware.swift.model.mx.dic.ReportEntry10;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.tables.TableWriter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Statements can be read by a third-party library, and add up. */
class StatementTest {
  private static final StatementHead HEAD =
      new StatementHead(
          new Member(
              "A", "Bank A & Söhne", "AAAAATWW", new TreeSet<>(), false, Optional.empty(), false),
          "EUR",
          new StatementHead.Period(
              7,
              Samples.TAKEN,
              Samples.TAKEN.plusSeconds(3_600),
              Optional.of(LocalDate.parse("2026-12-22"))),
          -1_000,
          19_940);

  private static final long MOVED_NS = Samples.TAKEN.getEpochSecond() * 1_000_000_000L;

  private final Ids ids = new Ids();

  private List<Settled> transfers() {
    RecordDraft sale = Samples.sale(1, "12000").set(Field.CARD, "tok:x");
    return List.of(
        settled(1, Kind.SALE.code(), "pos:B:EUR", "pos:A:EUR", 12_000, note(sale)),
        settled(2, Code.INTERCHANGE, "pos:A:EUR", "pos:B:EUR", 30, ""),
        settled(3, Kind.SALE.code(), "pos:B:EUR", "pos:A:EUR", 8_000, note(sale)),
        settled(4, Code.INTERCHANGE, "pos:A:EUR", "pos:B:EUR", 30, ""),
        settled(5, Code.SETTLEMENT, "set:A:EUR", "pos:A:EUR", 1_000, ""));
  }

  private static String note(RecordDraft record) {
    StringBuilder note = new StringBuilder("P");
    for (Field field : Field.values()) {
      note.append('|').append(record.get(field));
    }
    return note.toString();
  }

  private Settled settled(
      int number, int code, String debit, String credit, long amount, String note) {
    Movement movement = new Movement(debit, credit, amount, "EUR");
    PublicId id = new PublicId(ids.of("t/" + number));
    return new Settled(id, code, movement, UserData.NONE, note, MOVED_NS + number);
  }

  private static String camt(List<Settled> transfers) {
    EntrySums sums = new EntrySums(HEAD);
    transfers.forEach(sums::add);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Camt053.write(out, HEAD, sums.entries());
    return out.toString(StandardCharsets.UTF_8);
  }

  @Test
  void anotherLibraryReadsTheStatement() {
    MxCamt05300108 message = MxCamt05300108.parse(camt(transfers()));
    AccountStatement9 statement = message.getBkToCstmrStmt().getStmt().get(0);
    assertThat(statement.getAcct().getOwnr().getNm()).isEqualTo("Bank A & Söhne");
    assertThat(statement.getBal()).hasSize(2);
    assertThat(statement.getBal().get(1).getAmt().getValue()).isEqualTo(new BigDecimal("199.40"));
    assertThat(statement.getNtry()).hasSize(3);
    ReportEntry10 sales = statement.getNtry().get(1);
    assertThat(sales.getBkTxCd().getPrtry().getCd()).isEqualTo("SALE");
    assertThat(sales.getAmt().getValue()).isEqualTo(new BigDecimal("200.00"));
    assertThat(sales.getCdtDbtInd()).isEqualTo(CreditDebitCode.CRDT);
    assertThat(sales.getNtryDtls().get(0).getBtch().getNbOfTxs()).isEqualTo("2");
    assertThat(sales.getValDt().getDt()).hasToString("2026-12-22");
  }

  /** Money received on the 21st has that value date, whenever the window settles. */
  @Test
  void aSettlementHasTheDayOnWhichItMoved() {
    ReportEntry10 settlement =
        MxCamt05300108.parse(camt(transfers()))
            .getBkToCstmrStmt()
            .getStmt()
            .get(0)
            .getNtry()
            .stream()
            .filter(entry -> entry.getBkTxCd().getPrtry().getCd().equals("SETTLEMENT"))
            .findFirst()
            .orElseThrow();
    assertThat(settlement.getValDt().getDt()).hasToString("2026-12-21");
    assertThat(settlement.getBookgDt().getDt()).hasToString("2026-12-21");
  }

  @ParameterizedTest(name = "{1} in {0}: {2}")
  @CsvSource({
    "EUR, 2026-12-21T22:59:59Z, 2026-12-21",
    "EUR, 2026-12-21T23:00:00Z, 2026-12-22",
    "NZD, 2026-12-21T18:00:00Z, 2026-12-22",
    "USD, 2026-12-22T04:00:00Z, 2026-12-21",
  })
  void aDayIsThatOfTheCurrencysSettlementSystem(String currency, Instant time, LocalDate day) {
    StatementHead head = new StatementHead(HEAD.owner(), currency, HEAD.period(), 0, 0);
    assertThat(head.day(time)).isEqualTo(day);
  }

  @Test
  void everyElementStandsWhereTheMessageHasIt() {
    // The library's own output, in the order of the schema.
    String understood = MxCamt05300108.parse(camt(transfers())).document();
    assertThat(elements(understood)).isEqualTo(elements(camt(transfers())));
  }

  private static List<String> elements(String xml) {
    return Pattern.compile("</?(?:\\w+:)?(\\w+)")
        .matcher(xml)
        .results()
        .map(match -> match.group(1))
        .filter(name -> !name.equals("Document"))
        .toList();
  }

  @Test
  void aStatementMadeAgainIsTheSame() {
    List<Settled> reversed = new ArrayList<>(transfers());
    Collections.reverse(reversed);
    assertThat(camt(reversed)).isEqualTo(camt(transfers()));
  }

  @Test
  void entriesThatDoNotAddUpAreADefect() {
    assertThatThrownBy(() -> camt(transfers().subList(0, 3)))
        .hasMessageStartingWith("closing balance of A/EUR/7: ");
  }

  @Test
  void theTableHasEveryRecord() throws IOException {
    StringWriter text = new StringWriter();
    RecordTable table =
        new RecordTable(TableWriter.plain(text), HEAD, Samples.BINS, any -> Optional.empty(), true);
    for (Settled settled : transfers()) {
      table.add(settled, new EntrySums(HEAD).add(settled));
    }
    assertThat(text.toString().lines()).hasSize(6);
    assertThat(text.toString().lines().toList().get(1))
        .contains(",SALE,B,120.00,EUR,75413336355")
        .contains(",tok:x,2026-12-21,5812,M-1,T-1,Café Müller,Wien,AT,chip,");
    assertThat(text.toString().lines().toList().get(2)).contains(",INTERCHANGE,B,-0.30,EUR,");
  }
}

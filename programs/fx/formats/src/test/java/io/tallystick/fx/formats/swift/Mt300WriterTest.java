package io.tallystick.fx.formats.swift;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.prowidesoftware.swift.model.Tag;
import com.prowidesoftware.swift.model.field.Field;
import com.prowidesoftware.swift.model.mt.mt3xx.MT300;
import io.tallystick.fx.club.desk.Samples;
import io.tallystick.fx.formats.swift.Mt300Writer.Confirmation;
import io.tallystick.fx.formats.swift.Mt300Writer.Function;
import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.CaptureChecks;
import io.tallystick.fx.trades.book.References;
import io.tallystick.fx.trades.book.Side;
import io.tallystick.fx.trades.book.Terms;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeRow;
import io.tallystick.fx.trades.calendar.ValueDates;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.fx.trades.load.DeskRules;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Mt300WriterTest {
  private static final DeskRules RULES = Samples.withBics(List.of());
  private static final Party A = new Party("AAAADEFF", "DEUTDEFF", "DE89370400440532013000");
  private static final Party B = new Party("BBBBUS33", "", "");

  @TempDir Path folder;

  private static Trade trade(Side side, long euroCents, long cents, String rate, References ids) {
    Terms terms =
        new Terms(
            new CurrencyPair("EUR", "USD"),
            euroCents,
            cents,
            new BigDecimal(rate),
            LocalDate.of(2026, 11, 10),
            LocalDate.of(2026, 11, 12));
    return new Trade(new TradeId("A", "1"), "B", side, terms, ids);
  }

  private static String written(Trade trade, Party sender, Party receiver) {
    return Mt300Writer.write(
        new Confirmation(Function.NEWT, "R1", "", trade, 2, 2, sender, receiver, false, false));
  }

  private TradeMessage read(String text) throws IOException {
    try (Mt300File file =
        new Mt300File(
            Files.writeString(folder.resolve("out"), text),
            new TradeRow(RULES.scales(), new ValueDates(RULES.calendars())),
            RULES.tables().bics(),
            Mt300File.Settlement.BILATERAL)) {
      TradeMessage message = file.next();
      message.requireNoObjection();
      assertThat(file.next()).isNull();
      return message;
    }
  }

  @Test
  void aCurrencyOutsideIso4217IsNotWritten() {
    LocalDate day = LocalDate.of(2026, 11, 10);
    Terms terms = new Terms(new CurrencyPair("EUR", "USDC"), 100, 100, BigDecimal.ONE, day, day);
    Trade trade = new Trade(new TradeId("A", "1"), "B", Side.BUY, terms, References.NONE);
    assertThatThrownBy(() -> written(trade, A, B)).hasMessageContaining("ISO 4217");
  }

  @Test
  void prowideReadsEveryField() {
    References ids = new References("AAAA00LEI00000000042T1", "BROKER/7");
    String text = written(trade(Side.BUY, 100_000, 108_540, "1.0854", ids), A, B);
    assertThat(text)
        .isEqualTo(
            """
            {1:F01AAAADEFFAXXX0000000000}{2:I300BBBBUS33XXXXN}{4:
            :15A:
            :20:R1
            :22A:NEWT
            :22C:AAAAFF0854BBBB33
            :82A:AAAADEFF
            :87A:BBBBUS33
            :15B:
            :30T:20261110
            :30V:20261112
            :36:1,0854
            :32B:EUR1000,00
            :57A:/DE89370400440532013000
            DEUTDEFF
            :33B:USD1085,40
            :57J:/NOSI/SSIS
            :15C:
            :21G:BROKER/7
            :15E:
            :22L:OTHR
            :22M:AAAA00LEI00000000042
            :22N:T1
            -}"""
                .replace("\n", "\r\n"));
    MT300 parsed = MT300.parse(text);
    assertThat(parsed.getSender()).isEqualTo("AAAADEFFAXXX");
    assertThat(parsed.getReceiver()).isEqualTo("BBBBUS33XXXX");
    assertThat(parsed.getField33B().getAmountAsBigDecimal()).isEqualByComparingTo("1085.40");
    assertThat(parsed.getField57A().get(0).getIdentifierCode()).isEqualTo("DEUTDEFF");
    assertThat(parsed.getSequenceE().getTagValue("22N")).isEqualTo("T1");
    for (Tag tag : parsed.getSwiftMessage().getBlock4().getTags()) {
      assertThat(Field.getField(tag).getValue()).isEqualTo(tag.getValue());
    }
  }

  @ParameterizedTest
  @CsvSource({
    "AAAADEFF,    BBBBUS33, 6.1,     AAAAFF0061BBBB33",
    "BBBBUS33,    AAAADEFF, 1.08543, AAAAFF8543BBBB33",
    "AAAADEFF500, BBBBUS33, 1500,    AAAAFF0015BBBB33",
    "AAAAUS33,    AAAADEFF, 0.0064,  AAAAFF0064AAAA33",
    "AAAADEFF,    BBBBUS33, 102.005, AAAAFF2005BBBB33"
  })
  void theCommonReferenceIsTheSameForBothBanks(
      String sender, String receiver, BigDecimal rate, String expected) {
    long cents = rate.movePointRight(8).longValueExact();
    Trade trade = trade(Side.SELL, 100_000_000, cents, rate.toPlainString(), References.NONE);
    String text = written(trade, new Party(sender, "", ""), new Party(receiver, "", ""));
    assertThat(MT300.parse(text).getField22C().getValue()).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"AMND, AMEND", "CANC, CANCEL"})
  void aChangeNamesItsTrade(Function function, Action action) throws IOException {
    Trade trade = trade(Side.SELL, 100_000, 110_000, "1.1", References.NONE);
    String text =
        Mt300Writer.write(new Confirmation(function, "R2", "R1", trade, 2, 2, A, B, true, true));
    MT300 parsed = MT300.parse(text);
    assertThat(parsed.getField57J()).extracting(Field::getValue).containsOnly("/NOSI/NETS");
    assertThat(parsed.getSwiftMessage().getBlock5().containsTag("PDE")).isTrue();
    TradeMessage message = read(text);
    assertThat(List.of(message.action(), message.reference(), message.replaces()))
        .containsExactly(action, "R2", "R1");
  }

  @ParameterizedTest
  @CsvSource({
    "U1, true",
    "12345678901234567890, true",
    "1234567890123456789012345678901234567890123456789012, true",
    "12345678901234567890123456789012345678901234567890123456789012, true",
    "123456789012345678901234567890123456789012345678901234567890123, false",
    "U, false",
    "UTI_1, false",
    "AB CD, false"
  })
  void aUtiIsReadBackWholeOrNotAtAll(String uti, boolean fits) throws IOException {
    Trade trade = trade(Side.BUY, 100, 110, "1.1", new References(uti, "TOO/LONG/FOR/FIELD/21G"));
    assertThat(read(written(trade, A, B)).trade().references())
        .isEqualTo(new References(fits ? uti : "", ""));
  }

  @Test
  void aRoundedRateStillFitsItsAmounts() throws IOException {
    Random random = new Random(36);
    for (int round = 0; round < 300; round++) {
      BigDecimal rate =
          BigDecimal.valueOf(100_000_000_000L + random.nextLong(900_000_000_000L), 9 + round % 6);
      long base = 100_000 + random.nextLong(10_000_000_000L);
      long quote =
          rate.multiply(BigDecimal.valueOf(base)).setScale(0, RoundingMode.HALF_UP).longValue() + 1;
      Side side = random.nextBoolean() ? Side.BUY : Side.SELL;
      Trade sent = trade(side, base, quote, rate.toPlainString(), References.NONE);
      String text = written(sent, A, B);
      Trade read = read(text).trade();

      assertThat(MT300.parse(text).getField36().getValue()).hasSizeLessThanOrEqualTo(12);
      assertThat(List.of(read.side(), read.paidAmount(), read.receivedAmount()))
          .containsExactly(side, sent.paidAmount(), sent.receivedAmount());
      assertThat(
              CaptureChecks.fitRate(
                  BigDecimal.valueOf(base, 2), BigDecimal.valueOf(quote, 2), read.terms().rate()))
          .isTrue();
    }
  }

  @Test
  void anAmountIsNeverShortened() {
    Trade huge = trade(Side.BUY, 100_000_000_000_001L, 100_000_000_000_001L, "1", References.NONE);
    assertThatThrownBy(() -> written(huge, A, B)).hasMessageContaining("14 digits");
  }
}

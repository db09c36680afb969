package io.tallystick.fx.formats.fix;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.desk.Clubs;
import io.tallystick.fx.club.desk.Samples;
import io.tallystick.fx.formats.file.CapturedFile;
import io.tallystick.fx.formats.file.FileCapture;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.FixSession;
import io.tallystick.fx.trades.load.TableFiles;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The desk's rate of EUR/USD is 1.1. Every route has the same bounds as FIX. */
class ImplausibleRateTest {
  private static final FixSession SESSION =
      new FixSession("A", "BANK-A", 1, "", FixSession.SideOf.BASE);
  private static final DeskRules RULES = Samples.withBics(List.of(SESSION));
  private static final String HEAD =
      "trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date,action,replaces\n";
  private static final String JSON =
      """
      [{"trade_id":"3","party":"A","counterparty":"B","side":"buy","base":"EUR","quote":"USD",
        "base_amount":"1000","quote_amount":"<usd>","rate":"<rate>",
        "trade_date":"2026-11-10","value_date":"2026-11-12"}]
      """;
  private static final String MT300 =
      """
      {1:F01AAAADEFFAXXX0000000000}{2:I300BBBBUS33XXXXN}{4:
      :15A:
      :20:4
      :22A:NEWT
      :82A:AAAADEFF
      :87A:BBBBUS33
      :15B:
      :30T:20261110
      :30V:20261112
      :36:<rate>
      :32B:EUR1000,
      :57A:AAAADEFF
      :33B:USD<usd>
      :57A:BBBBUS33
      -}
      """;

  @TempDir Path folder;
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private Instant now = Samples.CAPTURE;

  @ParameterizedTest
  @CsvSource({
    "11.00, accepted",
    "11.01, rate_implausible",
    "0.11, accepted",
    "0.109, rate_implausible",
    "5000000.0, rate_implausible"
  })
  void everyRouteHasTheSameBounds(String rate, String expected) throws IOException {
    ClubDesk desk = open();
    desk.capture(List.of(Samples.trade("A/0 buys EUR 100 from B for USD 110")));
    String row = ",A,B,buy,EUR,USD,1000,<usd>,<rate>,2026-11-10,2026-11-12,";

    assertThat(file(desk, "new.csv", at(rate, HEAD + 1 + row + ",\n"))).isEqualTo(expected);
    assertThat(file(desk, "amend.csv", at(rate, HEAD + 2 + row + "amend,0\n"))).isEqualTo(expected);
    assertThat(file(desk, "new.json", at(rate, JSON))).isEqualTo(expected);
    assertThat(file(desk, "new.fin", at(rate, MT300).replace('.', ','))).isEqualTo(expected);
    assertThat(report(desk, "31=1.1", "31=" + rate)).isEqualTo(expected);
  }

  @Test
  void currenciesWithOtherDecimalPlacesAreComparedByValue() {
    assertThat(report(open(), "EUR/USD", "JPY/EUR")).isEqualTo("rate_implausible");
  }

  @Test
  void aRepeatPassesAfterTheRateHasMovedEvenAtADeskThatHasNotReadIt() {
    ClubDesk behind = open();
    List<Trade> trade = List.of(Samples.trade("A/1 buys EUR 100 from B for USD 1100"));
    open().capture(trade);
    now = Instant.parse("2026-11-12T10:00:00Z");

    assertThat(behind.capture(trade)).allMatch(Capture::isRepeat);
  }

  private ClubDesk open() {
    return Clubs.open(ledger, RULES, folder.resolve("desk"), () -> now);
  }

  private static String at(String rate, String text) {
    String dollars = new BigDecimal(rate).movePointRight(3).setScale(2).toPlainString();
    return text.replace("<rate>", rate).replace("<usd>", dollars);
  }

  private String file(ClubDesk desk, String name, String text) throws IOException {
    Path file = Files.writeString(folder.resolve(name), text);
    try (CapturedFile result =
        new FileCapture(desk).capture(file, Optional.of("A"), TableFiles.PLAIN)) {
      return result.counts().taken() == 1 ? "accepted" : result.firstRefused().get(0).code();
    }
  }

  private static String report(ClubDesk desk, String from, String to) {
    FixFields fields =
        FixFields.of(FixBank.message(FixBank.report("r", 1, 1000, "B").replace(from, to)));
    Capture result = desk.apply(List.of(new ReportReader(SESSION, RULES).read(fields))).get(0);
    return result.refusal().map(TallystickException::code).orElse("accepted");
  }
}

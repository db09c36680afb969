package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.prowidesoftware.swift.model.SwiftMessage;
import com.prowidesoftware.swift.model.mt.mt3xx.MT300;
import io.tallystick.fx.formats.swift.Mt370Writer;
import io.tallystick.fx.formats.swift.NetAdvice;
import io.tallystick.fx.formats.swift.Party;
import io.tallystick.program.inbox.MemberFolders;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A desk that trades CNH, with counterparties and a nostro bank that know only CNY. */
class OffshoreYuanTest extends OwnDesk {
  private static final String CONFIRMATION =
      """
      :15A:
      :20:X1
      :22A:NEWT
      :82A:%s
      :87A:AAAADEFF
      :15B:
      :30T:20270111
      :30V:20270113
      :36:7,
      :32B:CNY7000,
      %s
      :33B:USD1000,
      %s
      """;

  private void currencies(String... yuan) throws IOException {
    StringBuilder currencies = new StringBuilder("EUR,16:00,UTC,\nUSD,16:00,UTC,");
    StringBuilder rates = new StringBuilder("EUR,1.25,30000,2026-01-01");
    for (String code : yuan) {
      currencies.append('\n').append(code).append(",16:00,UTC,");
      rates.append('\n').append(code).append(",0.14,0,2026-01-01");
    }
    table("currencies", "currency,cut_off,zone,instalments", currencies.toString());
    table("rates", "currency,usd_rate,haircut_ppm,valid_from", rates.toString());
  }

  @BeforeEach
  void addYuan() throws IOException {
    currencies("CNH");
    table(
        "members",
        "member,name,aggregate_limit_usd,bic",
        "A,Bank A,,AAAADEFF\nB,Bank B,5000,BBBBDEFF\nC,Bank C,5000,CCCCDEFF");
    table("netting", "member,currency,cut_off,zone", "B,CNH,10:00,UTC\nB,USD,10:00,UTC");
    table(
        "nostros",
        "nostro,currency,use,bic,account,own_bic,zone,from,credit_line,shared",
        "CNH-1,CNH,fx,NOSTHKHH,333333,AAAADEFF,UTC,2027-01-04,9000,no\nUSD-1,USD,fx,NOSTDEFF,222222,AAAADEFF,UTC,2027-01-04,0,no");
    table(
        "settlement-instructions",
        "member,currency,bic,account,agent",
        "B,CNH,BBBBDEFF,3B,\nC,CNH,CCCCDEFF,3C,HSBCHKHH //HK004");
    importTables();
  }

  private void buyDollarsFrom(String bank) throws IOException {
    ok(
        "trade import "
            + file(
                TRADE_COLUMNS
                    + "T1,A,"
                    + bank
                    + ",buy,USD,CNH,1000,7000,7,2027-01-11,2027-01-13,,"));
  }

  @Test
  void aGrossTradeIsConfirmedPaidAndReportedInCny() throws IOException {
    buyDollarsFrom("C");
    ok(
        "trade import "
            + file(CONFIRMATION.formatted("CCCCDEFF", ":57A://HK004\nHSBCHKHH", ":57A:NOSTDEFF")));
    assertThat(pay()).containsExactly("C/CNH/T1-1-C 7000");

    Path ours = MemberFolders.visible(place().messages().resolve("C")).get(0);
    MT300 confirmation = new MT300(SwiftMessage.parse(Files.readString(ours)));
    assertThat(confirmation.getField33B().getCurrency()).isEqualTo("CNY");
    assertThat(confirmation.getField57A().get(1).getIdentifierCode()).isEqualTo("HSBCHKHH");
    assertThat(MemberFolders.visible(place().bank().resolve("out")).get(0))
        .content()
        .contains("Ccy=\"CNY\"", "<Cd>HKNCC</Cd>", "<MmbId>004</MmbId>")
        .doesNotContain("CNH");

    ok(
        "bank import "
            + file(
                ":20:S\n:25:333333CNY\n:28C:1/1\n:60F:C270113CNY0,\n:61:270113D7000,NTRF%s\n:62F:D270113CNY7000,\n-\n"
                    .formatted(orders().get(0).name().instruction())));
    assertThat(items()).isEmpty();
    assertThat(ok("bank order list")).contains("executed");
  }

  @Test
  void anAgentInCnyIsComparedWithTheInstructionInCnh() throws IOException {
    buyDollarsFrom("C");
    ok(
        "trade import "
            + file(CONFIRMATION.formatted("CCCCDEFF", ":57A:BKCHHKHH", ":57A:NOSTDEFF")));
    assertThat(pay()).isEmpty();
    assertThat(ok("fixing run")).contains("the CNH for C go to BKCHHKHH");
  }

  @Test
  void aNetIsAdvisedAndAgreedInCny() throws IOException {
    buyDollarsFrom("B");
    ok(
        "trade import "
            + file(CONFIRMATION.formatted("BBBBDEFF", ":57J:/NOSI/NETS", ":57J:/NOSI/NETS")));
    at(DAY, "10:01");
    assertThat(pay()).isEmpty();
    assertThat(messages("B")).contains(":19A::NETT//NCNY7000,00").doesNotContain("CNH7000");

    Party none = new Party("", "", "");
    List<NetAdvice.Position> positions =
        List.of(
            new NetAdvice.Position("CNY", BigDecimal.valueOf(7000), 0, none),
            new NetAdvice.Position("USD", BigDecimal.valueOf(-1000), 0, none));
    NetAdvice advice =
        new NetAdvice("ADV1", "", NetAdvice.Function.NEW, "BBBBDEFF", "AAAADEFF", DAY, positions);
    ok("trade import " + file(Mt370Writer.write(advice, now(), false)));
    assertThat(pay()).containsExactly("B/CNH/N270113-1-B 7000");
  }

  @Test
  void aDeskCannotHaveBoth() throws IOException {
    currencies("CNH", "CNY");
    assertThat(refused("table import " + folder.resolve("tables"))).contains("keep one of them");
  }
}

package io.tallystick.standby;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.WholeFile;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.standby.ServerPair.Trap;
import io.tallystick.system.SettlementBank;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An FX day in which the active server is paused in a file, in the close and in a pay-out. */
@Tag("programs")
class FxTakeoverTest {
  private static final int TRADES = 200;

  /** The desk captures a file in parts of 8,190 rows, so this many repeats divide it. */
  private static final int REPEATS = 8_190;

  /** What A buys in all, in minor units. Each SGD costs 6 HKD. */
  private static final long SGD =
      100L * IntStream.range(0, TRADES).map(FxTakeoverTest::dollars).sum();

  private static final long HKD = 6 * SGD;

  @TempDir Path folder;
  private ServerPair servers;
  private SettlementBank bank;
  private LocalDate today;

  @Test
  void theDayEndsExactAndTheBankPaysOnce() throws Exception {
    try (ServerPair pair = new ServerPair("fx", folder)) {
      servers = pair;
      today = LocalDate.now(servers.clock);
      loadTables();
      servers.start();
      captureFiles();
      bank.receive("A", "HKD", HKD);
      bank.receive("B", "SGD", SGD);
      servers.until("the settlement", () -> count("A", "SETTLED") == TRADES);
      String repeated = closeAndPayOut();
      servers.stopActive();

      servers.closeDay(bank);
      assertThat(bank.fetchOrders())
          .containsExactlyInAnyOrder("SGD A " + SGD, "HKD B " + HKD, repeated + " copy");
      assertThat(states()).hasSize(2 * TRADES).containsOnly("SETTLED");
      assertThat(servers.command("fx balance list --json").ok().json().findValuesAsText("balance"))
          .isNotEmpty()
          .containsOnly("0");
      assertThat(count("B", "SETTLED")).isEqualTo(TRADES);
      servers.command("fx posting check").ok();
    }
  }

  private void loadTables() throws IOException {
    bank = servers.bank(Nostro.Use.FX, "SGD", "HKD");
    servers.table("members", "member,name,aggregate_limit_usd", "A,A,0", "B,B,0");
    servers.table(
        "rates",
        "currency,usd_rate,haircut_ppm,valid_from",
        "SGD,0.78,0,2026-01-01",
        "HKD,0.13,0,2026-01-01");
    servers.table(
        "currencies", "currency,cut_off,zone,instalments", "SGD,23:59,UTC,1", "HKD,23:59,UTC,1");
    servers.table("matching", "cut_off,zone", "23:59,UTC");
    servers.table("limits", "member,currency,short_limit");
    servers.table("day", "opens,closes,zone", "00:00,23:59,UTC");
    servers.importTables();
  }

  /**
   * The paused server's request reaches the ledger only after its successor has captured the file.
   */
  private void captureFiles() throws Exception {
    // The ids of the last hundred trades begin so.
    Trap end = servers.trapActive("\"A-01".getBytes(US_ASCII));
    sendTrades("A", "B", "buy");
    servers.until("the second part", end.sprung()::isDone);
    assertThat(states()).hasSize(TRADES / 2);
    servers.pauseBefore(end);
    servers.until("the file of A", () -> count("A", "ALLEGED") == TRADES);
    sendTrades("B", "A", "sell");
    servers.until("the file of B", () -> count("A", "MATCHED") == TRADES);
    end.release();
    servers.wake();
    assertThat(MemberFolders.visible(servers.shared("in/A"))).isEmpty();
  }

  /**
   * One server is paused once the close has settled. The other is paused once it has written an
   * order, which the ledger has not recorded yet. Returns that order.
   */
  private String closeAndPayOut() throws Exception {
    Trap close = servers.trapActive(("close " + today).getBytes(US_ASCII));
    Trap record = servers.trapStandby("file written ".getBytes(US_ASCII));
    LocalTime soon = LocalTime.now(servers.clock).plusSeconds(5).truncatedTo(ChronoUnit.SECONDS);
    servers.table("day", "opens,closes,zone", "00:00," + soon + ",UTC");
    servers.importTables();
    servers.pauseAfter(close);
    servers.until("the report", () -> Files.exists(servers.shared("reports/" + today + ".html")));
    servers.wake();

    servers.until("the first order", () -> !bank.fetchOrders().isEmpty());
    assertThat(bank.fetched).hasSize(1);
    servers.pauseBefore(record);
    servers.until("the second order and the copy", () -> bank.fetchOrders().size() >= 3);
    record.release();
    servers.wake();
    return bank.fetched.get(0);
  }

  private static int dollars(int trade) {
    return 100 + trade;
  }

  private void sendTrades(String party, String counterparty, String side) throws IOException {
    StringBuilder rows =
        new StringBuilder(
            "trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date\n");
    for (int trade = 0; trade < TRADES; trade++) {
      String row =
          "%s-%04d,%s,%s,%s,SGD,HKD,%d.00,%d.00,6,%s,%s\n"
              .formatted(
                  party,
                  trade,
                  party,
                  counterparty,
                  side,
                  dollars(trade),
                  6 * dollars(trade),
                  today,
                  today);
      rows.append(row.repeat(trade == TRADES / 2 - 1 ? REPEATS : 1));
    }
    WholeFile.write(
        servers.shared("in/" + party + "/trades.csv"),
        out -> out.write(rows.toString().getBytes(US_ASCII)));
  }

  /** Of all trades on the ledger. */
  private List<String> states() {
    return servers
        .command("fx trade list --json")
        .ok()
        .json()
        .path("trades")
        .findValuesAsText("state");
  }

  /** The trades that a bank's own report shows in a state. */
  private long count(String member, String state) throws IOException {
    Path report = servers.shared("out/" + member + "/trades.csv");
    return Files.exists(report)
        ? Files.readAllLines(report).stream().filter(row -> row.contains(',' + state + ',')).count()
        : 0;
  }
}

package io.tallystick.standby;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.WholeFile;
import io.tallystick.cards.scheme.file.Arn;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.FileHeader;
import io.tallystick.cards.scheme.file.FileWriter;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.inbox.MemberFolders;
import io.tallystick.program.ledger.Codes;
import io.tallystick.standby.ServerPair.Trap;
import io.tallystick.system.SettlementBank;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.Currency;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A card day in which the active server is paused in a file, in a close and in a pay-out. */
@Tag("programs")
class CardTakeoverTest {
  /** More than one request to the ledger, since each sale has two transfers. */
  private static final int SALES = 4_500;

  /** What B owes A in minor units, after the interchange of 0.2 % plus 0.05. */
  private static final long NET =
      IntStream.range(0, SALES).mapToLong(sale -> amount(sale) - amount(sale) / 500 - 5).sum();

  @TempDir Path folder;
  private ServerPair servers;
  private SettlementBank bank;

  @Test
  void theDayEndsExactAndTheBankPaysOnce() throws Exception {
    try (ServerPair pair = new ServerPair("cards", folder)) {
      servers = pair;
      loadTables();
      servers.start();
      clearFile();
      closeWindow();
      payOut();
      servers.stopActive();

      servers.closeDay(bank);
      assertThat(bank.fetchOrders()).containsExactly("EUR A " + NET + " copy");
      assertThat(servers.command("cards window list").ok().out().lines().skip(1))
          .singleElement()
          .asString()
          .contains("SETTLED");
      assertThat(positions().findValuesAsText("position")).isNotEmpty().containsOnly("0");
      assertThat(positions().findValuesAsText("paid_in")).isNotEmpty().containsOnly("0");
      servers.command("cards posting check").ok();
    }
  }

  private void loadTables() throws IOException {
    bank = servers.bank(Nostro.Use.SETTLEMENT, "EUR");
    servers.table(
        "members",
        "member,name,bic,currencies",
        "A,A,AAAAATWW,EUR",
        "B,B,BBBBATWW,EUR",
        "NETWORK,N,,EUR");
    servers.table("caps", "member,currency,stop_at", "A,EUR,none", "B,EUR,none");
    servers.table(
        "bins", "from,to,member,product,country", "541333,541333,A,,AT", "411111,411111,B,,AT");
    servers.table(
        "interchange",
        "kind,currency,product,mcc,region,entry,valid_from,ppm,fixed,min,max",
        "sale,EUR,,,,,,2000,5,,");
    servers.table("funding", "currency,days,at,pay_out", "EUR,1,14:00,yes");
    servers.importTables();
  }

  private void clearFile() throws Exception {
    Path result = servers.shared("out/A/A-1.result");
    // The ARNs of the last hundred sales begin so.
    Trap end = servers.trapActive(arn(SALES - 1).substring(0, 20).getBytes(US_ASCII));
    WholeFile.write(servers.shared("in/A/a-1.tcf"), salesFile()::writeTo);
    servers.until("the first sales", () -> end.sprung().isDone() && positionOfA() > 0);
    assertThat(positionOfA()).isLessThan(NET);
    assertThat(result).doesNotExist();
    servers.pauseBefore(end);
    servers.until("the result", () -> Files.exists(result));
    String accepted = Files.readString(result);
    assertThat(accepted).contains("\nT|" + SALES + "|0|");
    end.release();
    servers.wake();
    assertThat(result).hasContent(accepted);
    assertThat(positionOfA()).isEqualTo(NET);
    assertThat(MemberFolders.visible(servers.shared("in/A"))).isEmpty();
  }

  /** The window's mark settles, but its server does not get to record the nets. */
  private void closeWindow() throws Exception {
    Trap mark = servers.trapActive("window 1 closed by".getBytes(US_ASCII));
    LocalTime soon = LocalTime.now(servers.clock).plusSeconds(10).truncatedTo(ChronoUnit.SECONDS);
    servers.table("closes", "weekdays,at,zone", "mon-sun," + soon + ",UTC");
    servers.importTables();
    Path notice = servers.shared("out/B/B-EUR-1.funding.csv");
    servers.pauseAfter(mark);
    servers.until("the funding notice", () -> Files.exists(notice));
    servers.wake();
  }

  /** The pay-out is booked, but its server does not get to write the order. */
  private void payOut() throws Exception {
    Trap booking = servers.trapActive(ledgerAndCode("EUR", Codes.CARD_PAY_OUT));
    bank.receive("B", "EUR", NET);
    servers.until("the settlement", () -> servers.command("cards window settle 1").exitCode() == 0);
    servers.pauseAfter(booking);
    servers.until("the order", () -> !bank.fetchOrders().isEmpty());
    servers.wake();
  }

  /** As they follow each other in a binary transfer. */
  private static byte[] ledgerAndCode(String currency, int code) {
    return ByteBuffer.allocate(Integer.BYTES + Short.BYTES)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putInt(Currency.getInstance(currency).getNumericCode())
        .putShort((short) code)
        .array();
  }

  private JsonNode positions() {
    return servers.command("cards position list --json").ok().json();
  }

  private long positionOfA() {
    return positions().findParents("member").stream()
        .filter(row -> row.path("member").asText().equals("A"))
        .mapToLong(row -> row.path("position").asLong())
        .sum();
  }

  private static long amount(int sale) {
    return 500L * (1 + sale % 20);
  }

  private String arn(int sale) {
    return Arn.of("541333", LocalDate.now(servers.clock), sale);
  }

  private ByteArrayOutputStream salesFile() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    FileHeader header =
        new FileHeader("A", 1, servers.clock.instant().truncatedTo(ChronoUnit.SECONDS));
    try (FileWriter file = new FileWriter(bytes, header)) {
      for (int sale = 0; sale < SALES; sale++) {
        file.add(
            new RecordDraft()
                .set(Field.ARN, arn(sale))
                .set(Field.KIND, "sale")
                .set(Field.CARD, "4111111111111111")
                .set(Field.AMOUNT, Long.toString(amount(sale)))
                .set(Field.CURRENCY, "EUR")
                .set(Field.DATE, LocalDate.now(servers.clock).toString())
                .set(Field.MCC, "5812")
                .set(Field.MERCHANT, "M")
                .set(Field.TERMINAL, "T")
                .set(Field.NAME, "Cafe")
                .set(Field.CITY, "Wien")
                .set(Field.COUNTRY, "AT")
                .set(Field.ENTRY, "chip"));
      }
    }
    return bytes;
  }
}

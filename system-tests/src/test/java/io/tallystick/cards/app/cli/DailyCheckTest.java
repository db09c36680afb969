package io.tallystick.cards.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.RowResult;
import io.tallystick.client.Transfer;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.ForeignActivity;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.remote.RemoteLedger;
import io.tallystick.system.FreePorts;
import io.tallystick.system.TcpProxy;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rows that the daily search for foreign money reads from a node. */
@Tag("programs")
class DailyCheckTest {
  private static final Pattern ROW = Pattern.compile("\"credit_account_id\"");
  private static final int SALES_OF_A_DAY = 500;

  @TempDir Path folder;
  private final Ids ids = new Ids();
  private final AtomicLong rows = new AtomicLong();
  private int sales;

  @Test
  void tenTimesTheHistoryIsNotReadButItsForeignTransferIsStillFound() throws IOException {
    int port = FreePorts.next();
    try (TcpProxy proxy = new TcpProxy(new InetSocketAddress("127.0.0.1", port));
        TestNode node =
            TestNode.in(folder.resolve("ledger"))
                .port(port)
                .set("http.allowed-hosts.0", authority(proxy))
                .embed();
        LedgerClient client =
            LedgerClient.connect(ClientOptions.of(URI.create("http://" + authority(proxy))))) {
      assertThat(node.url().getPort()).isEqualTo(port);
      proxy.listen();
      proxy.onResponse(part -> rows.addAndGet(ROW.matcher(part).results().count()));
      command(client).open(List.of(position("pos:A:EUR"), position("pos:B:EUR")));
      Transfer.Builder foreign =
          Transfer.withId("foreign").debit("pos:A:EUR").credit("pos:B:EUR").amount(7);
      client.submit(List.of(foreign.ledger("EUR").code(1).build()));

      long early = rowsOfNextDay(client, 500);
      long late = rowsOfNextDay(client, 9_000);

      assertThat(early).isGreaterThan(SALES_OF_A_DAY * 9 / 10);
      assertThat(late).isLessThan(early * 11 / 10);
    }
  }

  private static String authority(TcpProxy proxy) {
    return "127.0.0.1:" + proxy.address().getPort();
  }

  private long rowsOfNextDay(LedgerClient client, int earlierSales) {
    for (int left = earlierSales; left > 0; left -= SALES_OF_A_DAY) {
      clearDay(client);
    }
    command(client).foreign(Ledger.Search.COMPLETE);
    clearDay(client);
    rows.set(0);
    assertThat(command(client).foreign(Ledger.Search.COMPLETE))
        .extracting(ForeignActivity::amount)
        .containsExactly(-7L, 7L);
    return rows.get();
  }

  private void clearDay(LedgerClient client) {
    Movement sale = new Movement("pos:B:EUR", "pos:A:EUR", 100, "EUR");
    List<Posting> day =
        IntStream.range(sales, sales + SALES_OF_A_DAY)
            .mapToObj(number -> Posting.of(ids.of("sale/" + number), Codes.CARD_PRINCIPAL, sale))
            .toList();
    sales += SALES_OF_A_DAY;
    assertThat(command(client).submit(day).join()).allMatch(RowResult::isCreated);
  }

  /** The ledger as a command has it that has just started. */
  private Ledger command(LedgerClient client) {
    return new RemoteLedger(
        client, Code::isOurs, warning -> {}, Optional.of(folder.resolve("snapshots")));
  }

  private static AccountDraft position(String name) {
    return new AccountDraft(name, "EUR", 610, Set.of("history"));
  }
}

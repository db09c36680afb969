package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.options.Invocation;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.remote.RemoteLedger;
import io.tallystick.queue.cli.QueueMain;
import io.tallystick.queue.settle.QueueDesk;
import io.tallystick.queue.settle.chain.QueueCode;
import io.tallystick.queue.settle.payment.Entry;
import io.tallystick.queue.settle.payment.Payment;
import io.tallystick.queue.settle.payment.Payment.Times;
import io.tallystick.queue.settle.payment.PaymentName;
import io.tallystick.queue.settle.payment.Priority;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the queue as a separate process with a real ledger, and kills it while it settles. */
@Tag("programs")
class KilledQueueTest {
  private static final int BANKS = 100;
  private static final int CIRCLES = 6;

  @TempDir Path folder;

  /** A circular debt between banks without funds: either all of it settles or nothing. */
  private static List<Payment> circle(int number) {
    return IntStream.range(0, BANKS)
        .mapToObj(
            bank ->
                new Payment(
                    new PaymentName("B" + bank, "c" + number),
                    "B" + (bank + 1) % BANKS,
                    1_000 + number,
                    "EUR",
                    Priority.NORMAL,
                    Times.ANY))
        .toList();
  }

  private static Process start(String url) throws IOException {
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    return new ProcessBuilder(
            List.of(
                java,
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-Dsun.misc.unsafe.memory.access=allow",
                "-cp",
                System.getProperty("java.class.path"),
                QueueMain.class.getName(),
                "serve",
                "--every",
                "1",
                "--url",
                url))
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
  }

  @Test
  void everyCircleSettlesWholeOrNotAtAllAndTheNextRunSettlesTheRest() throws Exception {
    try (TestNode node = TestNode.in(folder.resolve("ledger")).embed()) {
      Ledger ledger =
          new RemoteLedger(LedgerClient.connect(ClientOptions.of(node.url())), QueueCode::isOurs);
      QueueDesk desk = new QueueDesk(ledger, Clock.systemUTC());
      desk.enterAll(circle(0));
      Process queue = start(node.url().toString());
      try {
        // The first line reports that it is serving, the next one the first settlement.
        assertThat(queue.inputReader().readLine()).endsWith("a run every 1 s");
        for (int number = 1; number < CIRCLES / 2; number++) {
          desk.enterAll(circle(number));
        }
        assertThat(queue.inputReader().readLine()).contains("settled");
        for (int number = CIRCLES / 2; number < CIRCLES; number++) {
          desk.enterAll(circle(number));
        }
      } finally {
        queue.destroyForcibly().waitFor();
      }
      for (int number = 0; number < CIRCLES; number++) {
        assertThat(states(desk, circle(number))).as("states in circle " + number).hasSize(1);
      }

      StringWriter text = new StringWriter();
      PrintWriter out = new PrintWriter(text, true);
      String url = node.url().toString();
      assertThat(
              QueueMain.run(
                  new Invocation(out, out, Map.of(), Path.of(""), Clock.systemUTC()),
                  "run",
                  "--url",
                  url))
          .as(text.toString())
          .isZero();
      assertThat(desk.open()).as(text.toString()).isEmpty();
      List<String> accounts =
          IntStream.range(0, BANKS).mapToObj(bank -> "pay:B" + bank + ":EUR").toList();
      assertThat(ledger.balances(accounts, Ledger.NOW).values())
          .allMatch(balance -> balance.net() == 0 && balance.creditsPosted() > 0);
      assertThat(ledger.balances(List.of("lsm:EUR"), Ledger.NOW).get("lsm:EUR").net()).isZero();
    }
  }

  private static Set<String> states(QueueDesk desk, List<Payment> payments) {
    Map<PaymentName, Entry> open =
        desk.open().stream().collect(Collectors.toMap(entry -> entry.payment().name(), e -> e));
    return payments.stream()
        .map(payment -> open.containsKey(payment.name()) ? "waiting" : "settled")
        .collect(Collectors.toSet());
  }
}

package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.app.cli.CardsCommandLine;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.client.ClientOptions;
import io.tallystick.options.Invocation;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.demo.DemoLedger;
import io.tallystick.queue.cli.QueueMain;
import io.tallystick.system.StoredFolders;
import io.tallystick.system.TestClock;
import io.tallystick.system.TestNode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Card clearing, the currency desk and the liquidity queue share one ledger. */
@Tag("programs")
class OneLedgerTest {

  private Clock clock = TestClock.start();

  @TempDir Path folder;
  private String url;

  /** Runs one command and returns its output. */
  private String run(String program, String line) {
    StringWriter written = new StringWriter();
    PrintWriter out = new PrintWriter(written, true);
    List<String> arguments = new ArrayList<>(List.of(line.split(" ")));
    arguments.addAll(List.of("--url", url));
    Map<String, String> environment = Map.of("USER", "anna", "TALLYSTICK_CARDS_PASSWORD", "secret");
    String[] all = arguments.toArray(String[]::new);
    ProgramContext cards =
        new ProgramContext(out, out, at -> at.ledger(1, Code::isOurs), clock, environment);
    Invocation invocation = new Invocation(out, out, environment, Path.of(""), clock);
    int exitCode =
        switch (program) {
          case "cards" -> CardsCommandLine.create(cards).execute(all);
          case "queue" -> QueueMain.run(invocation, all);
          default -> FxMain.run(invocation, all);
        };
    assertThat(exitCode).as(line + "\n" + written).isZero();
    return written.toString();
  }

  private void begin(String program) {
    switch (program) {
      case "cards" -> run("cards", "demo --presentments 100 --data " + folder.resolve("c"));
      case "fx" -> run("fx", "demo --trades 10 --data " + folder.resolve("f"));
      default ->
          assertThat(run("queue", "submit ALPHA BRAVO EUR 10 --reference 1"))
              .contains("ALPHA/1 waiting: 10.00 EUR to BRAVO");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"cards fx queue", "queue fx cards"})
  void programsWorkInAnyOrder(String order) throws Exception {
    try (TestNode node = TestNode.in(folder.resolve("ledger")).clock(clock).embed()) {
      url = node.url().toString();
      // The queue has no demonstration that would mark the ledger.
      DemoLedger.mark(ClientOptions.of(url));
      for (String program : order.split(" ")) {
        begin(program);
      }
      assertThat(run("cards", "window list")).contains("SETTLED");
      assertThat(run("fx", "trade list --folder " + folder.resolve("f/fx"))).contains("SETTLED");
      assertThat(run("queue", "list")).containsPattern("ALPHA/1 +BRAVO +10.00 +EUR");
      assertThat(run("queue", "submit BRAVO ALPHA EUR 10 --reference 1"))
          .contains("BRAVO/1 settled");
    }
  }

  /** On this ledger the desk's tables and the queue's payments used the same code. */
  @Test
  void aLedgerOnWhichCodesCollidedOpensAgain() throws Exception {
    // A clock must not be behind the stored history.
    clock = StoredFolders.clock();
    Path data = StoredFolders.unpack("collided-6c003f9e", folder.resolve("stored"));
    try (TestNode node = TestNode.in(data).clock(clock).embed()) {
      url = node.url().toString();
      String desk = " --folder " + folder.resolve("desk");
      run("fx", "schedule show" + desk);
      run("fx", "trade list" + desk);
      assertThat(run("queue", "submit ALPHA BRAVO EUR 10 --reference new"))
          .contains("ALPHA/new waiting: 10.00 EUR to BRAVO");
      assertThat(run("queue", "list"))
          .containsPattern("ALPHA/new +BRAVO +10.00 +EUR")
          .containsPattern("A/P1 +B +10.00 +SGD");
    }
  }
}

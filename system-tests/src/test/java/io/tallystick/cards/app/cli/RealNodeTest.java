package io.tallystick.cards.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tallystick.cards.scheme.card.CardAccounts;
import io.tallystick.cards.scheme.event.settlement.WindowClosed;
import io.tallystick.cards.scheme.file.Arn;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.FileHeader;
import io.tallystick.cards.scheme.file.FileWriter;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.remote.RemoteLedger;
import io.tallystick.system.TestClock;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A day of clearing on a real ledger, over its real socket. */
@Tag("programs")
class RealNodeTest {
  private static final Map<String, String> ENVIRONMENT =
      Map.of("USER", "anna", "TALLYSTICK_CARDS_PASSWORD", "secret");

  private final Clock clock = TestClock.start();

  @TempDir Path folder;
  private String url;
  private String text;

  private int run(String... arguments) {
    StringWriter written = new StringWriter();
    PrintWriter out = new PrintWriter(written);
    ProgramContext context = new ProgramContext(out, out, CardsMain::connect, clock, ENVIRONMENT);
    String[] all = java.util.Arrays.copyOf(arguments, arguments.length + 2);
    all[arguments.length] = "--url";
    all[arguments.length + 1] = url;
    int exitCode = CardsCommandLine.create(context).execute(all);
    out.flush();
    text = written.toString();
    return exitCode;
  }

  @Test
  void aDayIsClearedSettledAndReported() throws IOException {
    try (TestNode node = TestNode.in(folder.resolve("ledger")).clock(clock).embed()) {
      url = node.url().toString();
      Path data = folder.resolve("demo");
      assertThat(run("demo", "--presentments", "2000", "--authorise", "--data", data.toString()))
          .as(text)
          .isZero();
      assertThat(text)
          .containsPattern("window 1 SETTLED")
          .containsPattern("chargeback: [1-9][0-9]* accepted")
          .containsPattern(
              "(?s)file BRAVO/[0-9]+: ([1-9][0-9,]*) accepted, 0 rejected\\R\\1 matched")
          .containsPattern("window 2 SETTLED: settled by schedule")
          .containsPattern("nostro account EUR-1: [0-9]+ payments match, .*; everything matches");
      assertThat(data.resolve("cards/reports/index.html")).content().contains("Net by member");

      assertThat(run("window", "show", "2")).isZero();
      assertThat(text).contains("SETTLED");
      assertThat(run("file", "show", "ALPHA/1")).isZero();
      assertThat(text).containsPattern("sale +EUR +[0-9]+");
      theSameFileAgainGivesTheSameResult();
      aWindowInWhichNobodyOwesAnythingSettles();
      anIdThatARefusalUsedUpIsKnown();
      aCardsHistoryShowsAnExpiry();
    }
  }

  private void aCardsHistoryShowsAnExpiry() {
    try (LedgerClient client = LedgerClient.connect(ClientOptions.of(url))) {
      RemoteLedger ledger = new RemoteLedger(client, Code::isOurs);
      CardAccounts card = new CardAccounts("tok:test", "ALPHA", "EUR");
      ledger.open(card.drafts());
      Posting hold =
          Posting.of(new Ids().of("test/hold"), Code.HOLD, card.debit(5))
              .with(Phase.holding(1))
              .upToAvailable();
      assertThat(ledger.submit(List.of(hold)).join().get(0).amount()).isZero();
      List<Phase> newestFirst = new ArrayList<>();
      await()
          .until(
              () -> {
                newestFirst.clear();
                ledger.history(card.token(), 0, row -> newestFirst.add(row.phase()));
                return newestFirst.size() == 2;
              });
      assertThat(newestFirst)
          .containsExactly(
              new Phase(Phase.Type.EXPIRY, ledger.publicId(hold.id()), 0), hold.phase());
    }
  }

  private void anIdThatARefusalUsedUpIsKnown() {
    try (LedgerClient client = LedgerClient.connect(ClientOptions.of(url))) {
      RemoteLedger ledger = new RemoteLedger(client, Code::isOurs);
      Ids ids = new Ids();
      Movement tooMuch = new Movement("set:ALPHA:EUR", "ext:ALPHA:EUR", Integer.MAX_VALUE, "EUR");
      Posting refused = Posting.of(ids.of("test/1"), Code.PAY_OUT, tooMuch);
      assertThat(ledger.isRefused(refused.id())).isFalse();
      assertThat(ledger.submit(List.of(refused)).join().get(0).result())
          .isEqualTo("exceeds_credits");
      assertThat(ledger.isRefused(refused.id())).isTrue();
      assertThat(ledger.isRefused(WindowClosed.id(1, ids))).isFalse();
    }
  }

  private void aWindowInWhichNobodyOwesAnythingSettles() {
    assertThat(run("window", "close")).isZero();
    assertThat(run("window", "close")).isZero();
    assertThat(run("window", "settle", "5")).as(text).isZero();
    assertThat(text).contains("window 5 EUR SETTLED");
  }

  private void theSameFileAgainGivesTheSameResult() throws IOException {
    int sequence = 1;
    while (run("file", "show", "ALPHA/" + sequence) == 0) {
      sequence++;
    }
    Path file = folder.resolve("more.tcf");
    Instant now = clock.instant();
    LocalDate day = now.atZone(ZoneOffset.UTC).toLocalDate();
    try (FileWriter writer =
        new FileWriter(Files.newOutputStream(file), new FileHeader("ALPHA", sequence, now))) {
      for (int number = 0; number < 3; number++) {
        // The last one repeats the ARN of the second.
        writer.add(sale(day, Math.min(number, 1)).set(Field.AMOUNT, "10" + number));
      }
    }
    String out = folder.resolve("out").toString();
    String keys = folder.resolve("keys.p12").toString();
    String[] submit = {
      "file", "import", file.toString(), "--keep-file", "--out", out, "--card-keys", keys
    };
    assertThat(run(submit)).as(text).isEqualTo(1);
    assertThat(text).contains("2 accepted, 1 rejected").contains("1 arn_duplicate");
    Path result = folder.resolve("out/ALPHA/ALPHA-" + sequence + ".result");
    String first = Files.readString(result);
    assertThat(run(submit)).isEqualTo(1);
    assertThat(result).content().isEqualTo(first);
  }

  private static RecordDraft sale(LocalDate day, int number) {
    return new RecordDraft()
        .set(Field.ARN, Arn.of("411111", day, number))
        .set(Field.KIND, "sale")
        .set(Field.CARD, "5555555555554444")
        .set(Field.CURRENCY, "EUR")
        .set(Field.DATE, day.toString())
        .set(Field.MCC, "5812")
        .set(Field.MERCHANT, "M-1")
        .set(Field.TERMINAL, "T-1")
        .set(Field.NAME, "Café Müller")
        .set(Field.CITY, "Wien")
        .set(Field.COUNTRY, "AT")
        .set(Field.ENTRY, "chip");
  }
}

package io.tallystick.e2e.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.app.console.CardsPages;
import io.tallystick.cards.authorisation.AcceptorEvents;
import io.tallystick.cards.authorisation.CardDirectory;
import io.tallystick.cards.authorisation.link.Acceptor;
import io.tallystick.cards.scheme.file.Arn;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.FileHeader;
import io.tallystick.cards.scheme.file.FileWriter;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.client.LedgerClient;
import io.tallystick.iso8583.Elements;
import io.tallystick.program.console.ShownPage;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.remote.RemoteLedger;
import io.tallystick.system.Launcher;
import io.tallystick.system.Ran;
import io.tallystick.system.StoredFolders;
import io.tallystick.system.TestNode;
import io.tallystick.traffic.card.AcquirerLink;
import io.tallystick.traffic.card.SamplePurchase;
import io.tallystick.traffic.card.TestCard;
import io.tallystick.traffic.link.Connector;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The scheme that 0.8.0 has stored, which has no limits. The acquirer A has funds of 1,048.40 and a
 * position of -239.55, and B keeps one card with 20.00.
 */
@Tag("ci")
class StoredLimitsTest {
  private static final String RELEASE = "0.8.0";
  private static final String KEPT_CARD = "4111110000000005";
  private static final String OTHER_CARD = "4111111111111111";
  private static final String TASK = "No limit is stated for A in EUR, B in EUR";

  @TempDir Path folder;
  private Path work;
  private Clock clock;
  private Launcher tallystick;
  private int sequence = 2;

  @Test
  void itKeepsAuthorisingAndGivesNoCreditForRefundsUntilItsLimitsAreStated() throws Exception {
    work = StoredFolders.unpackRelease(RELEASE, folder).resolve("work");
    clock = StoredFolders.clock(StoredFolders.releaseAnswers(RELEASE));
    try (TestNode node = TestNode.in(folder.resolve("node")).clock(clock).embed();
        LedgerClient client = node.ledger()) {
      tallystick = Launcher.in(work).at(node.url()).with("TALLYSTICK_CARDS_PASSWORD", "stored");
      Ledger ledger = new RemoteLedger(client, Code::isOurs);
      CardsPages pages = new CardsPages(ledger, new CardBank(), work.resolve("data/cards"), clock);
      load("links", "member,certificate,verified\nA,,no\n");
      load("interchange", "currency,ppm\nEUR,0\n");

      assertThat(purchase(ledger, 1_500)).isEqualTo("00");
      assertThat(refund(KEPT_CARD, 100_000_000)).isEqualTo("acquirer_over_limit");
      assertThat(refund(OTHER_CARD, 80_886)).isEqualTo("acquirer_over_limit");
      assertThat(refund(OTHER_CARD, 80_885)).isEqualTo("accepted");
      assertThat(ShownPage.text(pages.all(), "now")).contains(TASK);
      assertThat(run("cards table import cards").exits(1).err())
          .contains("limit_missing", "A in EUR, B in EUR", "caps.csv");

      load("caps", "member,currency,stop_at\nA,EUR,500\nB,EUR,none\n");

      assertThat(ShownPage.text(pages.all(), "now")).doesNotContain("No limit is stated");
      assertThat(refund(OTHER_CARD, 501)).isEqualTo("acquirer_over_limit");
      assertThat(refund(OTHER_CARD, 500)).isEqualTo("accepted");
    }
  }

  private Ran run(String line) {
    return tallystick.inThisJvm(clock, line);
  }

  private void load(String table, String text) throws IOException {
    Files.writeString(Files.createDirectory(work.resolve(table)).resolve(table + ".csv"), text);
    run("cards table import " + table).ok();
  }

  private String purchase(Ledger ledger, long amount) throws Exception {
    byte[] store = Files.readAllBytes(work.resolve("data/cards/keys.p12"));
    CardKeys keys = CardKeys.read(new ByteArrayInputStream(store), "stored".toCharArray());
    AcceptorEvents events = (code, text) -> {};
    CardDirectory directory = CardDirectory.read(ledger, clock, events);
    TestCard card = new TestCard(KEPT_CARD, "EUR", YearMonth.of(2039, 12));
    try (Acceptor acceptor =
            new Acceptor(ledger, directory, keys, Acceptor.Settings.onLoopback(), clock, events);
        Connector connector = new Connector()) {
      return AcquirerLink.signOn(connector, acceptor.address(), Optional.empty(), clock.instant())
          .send(new SamplePurchase(card, "541333", amount, clock.instant()))
          .join()
          .text(Elements.RESPONSE_CODE);
    }
  }

  /** Returns {@code accepted}, or the code of the rejection. */
  private String refund(String card, long amount) throws IOException {
    LocalDate day = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
    FileHeader header =
        new FileHeader("A", ++sequence, clock.instant().truncatedTo(ChronoUnit.SECONDS));
    try (FileWriter writer = new FileWriter(Files.newOutputStream(work.resolve("a.tcf")), header)) {
      writer.add(
          new RecordDraft()
              .set(Field.ARN, Arn.of("541333", day, 100 + sequence))
              .set(Field.KIND, "refund")
              .set(Field.CARD, card)
              .set(Field.AMOUNT, Long.toString(amount))
              .set(Field.CURRENCY, "EUR")
              .set(Field.DATE, day.toString())
              .set(Field.MCC, "5411")
              .set(Field.TERMINAL, "T-1")
              .set(Field.NAME, "Corner shop")
              .set(Field.COUNTRY, "AT")
              .set(Field.ENTRY, "chip"));
    }
    run("cards file import a.tcf");
    List<String> result =
        Files.readAllLines(work.resolve("data/cards/out/A/A-" + sequence + ".result"));
    String[] record = result.get(1).split("\\|", -1);
    return record[0].equals("A") ? "accepted" : record[4];
  }
}

package io.tallystick.cards.app.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.cards.app.demo.DemoRun;
import io.tallystick.cards.app.demo.LivingDay;
import io.tallystick.cards.app.mailbox.Exchange;
import io.tallystick.cards.clearing.booking.FileClearing;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.ShownPage;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pages on the living demonstration's day. Each read is that of a server after a restart. */
class CardsPagesTest {
  @TempDir Path folder;
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private final InstantSource clock = () -> Instant.ofEpochSecond(0, ledger.newestNs());
  private final CardKeys keys = CardKeys.create(new Random(1));

  private List<ConsolePage> pages() {
    return new CardsPages(ledger, new CardBank(), folder, clock).all();
  }

  private String page(String link) {
    return ShownPage.text(pages(), link);
  }

  private DemoRun.Place open() throws IOException {
    DemoRun.Place place = new DemoRun.Place(folder, keys, 1);
    new DemoRun(ledger, place, clock, line -> {}).open();
    return place;
  }

  @Test
  void aServerWithoutTablesDoesNotReportThatAllIsWell() {
    assertThat(page("now")).contains("No reference data is loaded");
  }

  @Test
  void everyLinkLeadsToAPageAndSearchFindsWhatPeopleHaveAtHand() throws IOException {
    new LivingDay(ledger, open(), clock, new Random(1)).begin();

    Set<String> links = ShownPage.followLinks(pages());
    assertThat(links).contains("members/ALPHA", "treasury/EUR-1", "windows/1");
    String sale =
        links.stream().filter(link -> link.startsWith("sales/")).findFirst().orElseThrow();
    assertThat(page(sale))
        .startsWith("Sale of 1,249.90 EUR [Disputed]")
        .contains("File: BRAVO/2", "Window: Window 1", "State of the window: Held")
        .contains("Interchange|BRAVO|CEDAR|", "15.00 EUR|Pre-arbitration");
    assertThat(page("search?q=" + sale.substring("sales/".length()))).contains("1,249.90 EUR");
    assertThat(page("search?q=c%C3%A9dar+BANK")).contains("\nCEDAR|");

    assertThat(page("now"))
        .contains("Open now: Window 2")
        .containsPattern("Cleared today: [0-9,]+\\.[0-9]{2} EUR");
    assertThat(page("windows/1"))
        .contains("|Debtors pay in until ")
        .doesNotContainPattern("T[0-9:]+Z");
    String item = ShownPage.json(pages(), "treasury").at("/rows/2/0/rows/0/0/text").asText();
    assertThat(page("search?q=" + item)).contains("Open items", '\n' + item + "|EUR-1|");

    JsonNode reject = ShownPage.json(pages(), "rejects").at("/rows/1/0/rows/0");
    String arn = reject.at("/0/text").asText();
    assertThat(page("search?q=" + arn))
        .contains("Rejected records", arn + '|' + reject.at("/1/text").asText());
    assertThatThrownBy(() -> page("sales/" + arn)).hasMessageContaining("nothing was cleared");
    assertThatThrownBy(() -> page("windows/3")).hasMessageContaining("no window 3");

    Files.delete(
        folder.resolve(
            "out/" + reject.at("/1/text").asText().replaceAll("(.*)/", "$1/$1-") + ".result"));
    assertThat(page("rejects"))
        .contains("Result file missing")
        .containsPattern("Lists \\d+ of \\d+ rejects");
  }

  @Test
  void aRefusedFileIsATaskUntilTheMemberSendsItAgain() throws IOException {
    DemoRun.Place place = open();
    Path in = Files.createDirectories(folder.resolve("in/ALPHA"));
    byte[] file = Samples.file("ALPHA", 1, List.of());
    String damaged =
        new String(file, StandardCharsets.UTF_8).replaceFirst("[0-9a-f]{64}", "0".repeat(64));
    Files.writeString(in.resolve("1.tcf"), damaged);
    Exchange exchange =
        new Exchange(in.getParent(), place.out(), new FileClearing(ledger, keys, 1), clock);
    exchange.clearArrived(
        "ALPHA", Instant.MAX, result -> assertThat(result.refused()).isNotEmpty());
    // The in-memory ledger has a clock of its own.
    Files.setLastModifiedTime(
        place.out().resolve(".refusals/ALPHA/ALPHA-1.refused"), FileTime.from(clock.instant()));
    Files.writeString(place.out().resolve("ALPHA/ALPHA-1.refused"), "run cards member pay-in");
    assertThat(page("now")).contains("File 1 of ALPHA was refused").doesNotContain("run cards");

    exchange.clear(Files.write(folder.resolve("again.tcf"), file));
    assertThat(page("now")).doesNotContain("was refused");
  }

  @Test
  void theNextCloseIsFoundAcrossAChangeOfTheClocks() throws IOException {
    open();
    assertThat(
            new Catalogue(ledger)
                .asOf(Long.MAX_VALUE)
                .nextClose(Instant.parse("2027-03-27T17:00:00Z")))
        .contains(Instant.parse("2027-03-28T06:00:00Z"));
  }
}

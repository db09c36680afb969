package io.tallystick.cards.app.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.authorisation.link.Issuing;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.clearing.dispute.Disputes;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.iso8583.Luhn;
import io.tallystick.program.console.ShownPage;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pages and searches that answer a cardholder's question. */
class CardholderPagesTest {
  @TempDir Path folder;
  private final Issuing issuing = new Issuing();
  private final List<Long> indexed = new ArrayList<>();
  private final Ledger watched =
      new ForwardingLedger(issuing.ledger) {
        @Override
        public void forEach(Query query, Consumer<Settled> each) {
          indexed.add(query.number());
          super.forEach(query, each);
        }
      };

  @AfterEach
  void close() {
    issuing.close();
  }

  private String page(String link) {
    Instant now = Instant.ofEpochSecond(0, watched.newestNs());
    return ShownPage.text(new CardsPages(watched, new CardBank(), folder, () -> now).all(), link);
  }

  @Test
  void anAuthorisationShowsItsWholeLifeInOrder() throws IOException {
    Clearer.load(issuing.ledger, Map.of(TableName.REASONS, Disputes.REASONS));
    issuing.play(
        "a 0100 1000 -> 00; b 0100 500 raises=a -> 00; r 0400 1500 of=a 95=1200 -> 00;"
            + " present 1 1200 id=a -> matched");
    Issuing.clear(
        issuing.ledger, Disputes.file("B", 1, "", List.of(Disputes.record("1 c chargeback 700"))));
    String id = issuing.networkId("a");

    assertThat(page("authorisations/" + id))
        .startsWith("Authorisation " + id + " [Presented]")
        .containsSubsequence(
            "Authorised: 12.00 EUR",
            "\nAuthorisation request|",
            "|10.00 EUR|00 approved",
            "\nIncrement|",
            "|5.00 EUR|",
            "\nHold placed|",
            "|15.00 EUR|",
            "\nReversal|",
            "|-3.00 EUR|",
            "\nHold captured|",
            "|12.00 EUR|",
            "\nPresentment|",
            "|12.00 EUR|matched",
            "\nChargeback|",
            "|7.00 EUR|Case c");
    assertThat(page("cards/" + issuing.token))
        .containsSubsequence(
            "[Active]",
            "Balance: 85.00 EUR",
            id + "|",
            "|Presented",
            "Credit in a dispute|",
            "|7.00 EUR",
            "Presentment|",
            "|-12.00 EUR",
            "Funding|",
            "|90.00 EUR");
    assertThat(page("sales/" + issuing.record("present 1 1200").get(Field.ARN)))
        .contains("Network id: " + id);
  }

  @Test
  void searchFindsANetworkIdATokenAndAnRrn() throws IOException {
    issuing.play(
        "a 0100 1000 37=AB1234567890 -> 00; block stolen; b 0100 300 -> 43;"
            + " present 1 450 RRN=ZZ9876543210 -> unmatched");
    String id = issuing.networkId("a");

    assertThat(page("search?q=" + id)).contains('\n' + id + '|', "|10.00 EUR|Approved");
    assertThat(page("search?q=ab1234567890")).contains('\n' + id + '|').doesNotContain("3.00 EUR");
    assertThat(page("search?q=ZZ9876543210")).contains("Cleared records", "|4.50 EUR");
    assertThat(page("search?q=" + issuing.token))
        .contains(issuing.token + "|B|Stolen", "|3.00 EUR|Stolen card", "|4.50 EUR");
    assertThat(page("authorisations")).containsSubsequence("Stolen card", id + '|');
  }

  @Test
  void aCardNumberIsNeitherShownNorSentToTheLedger() {
    String amex = "378282246310005";
    assertThat(Luhn.holds(amex.getBytes(StandardCharsets.US_ASCII), 0, amex.length())).isTrue();
    for (String number : List.of(Samples.CARD, amex, "3782+822463+10005")) {
      assertThat(page("search?q=" + number)).startsWith("Search [] Nothing was found");
      assertThatThrownBy(() -> page("cards/" + number)).hasMessageNotContaining("822463");
    }
    assertThat(indexed).doesNotContain(Long.parseLong(amex), Long.parseLong(Samples.CARD));
  }

  @Test
  void aSearchGoesFurtherBackAtEachRefreshAndFindsEachMessageOnce() throws IOException {
    issuing.play("a 0100 1 37=AB1234567890 -> 00; b 0100 2 -> 00; c 0100 3 -> 00");
    ReferenceSearch search = new ReferenceSearch(watched, 2);

    ReferenceSearch.Found first = search.advance("AB1234567890", watched.newestNs());
    assertThat(first.messages()).isEmpty();
    assertThat(first.reached()).isPresent();

    issuing.play("d 0100 4 37=AB1234567890 -> 00");
    for (int refresh = 0; refresh < 2; refresh++) {
      ReferenceSearch.Found found = search.advance("AB1234567890", watched.newestNs());
      assertThat(found.messages())
          .extracting(row -> row.movement().amount())
          .containsExactly(4L, 1L);
      assertThat(found.reached()).isEmpty();
    }
  }
}

package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.authorisation.LedgerCalls;
import io.tallystick.cards.authorisation.kept.Authoriser;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.card.CardAccounts;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.event.cardholder.MessageKey;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.client.RowResult;
import io.tallystick.client.UserData;
import io.tallystick.iso8583.ReceivedMessage;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Copies of one request, approved and withdrawn in a fixed order. */
class LateCopiesTest implements LedgerCalls {
  private final Issuing issuing = new Issuing();
  private final Authoriser authoriser =
      new Authoriser(this, issuing.directory, issuing.clock, issuing);
  private final List<String> calls = new ArrayList<>();

  @Override
  public CompletableFuture<List<RowResult>> submit(List<Posting> chain) {
    calls.add("submit");
    return issuing.ledger.submit(chain);
  }

  @Override
  public <T> CompletableFuture<T> read(Function<Ledger, T> query) {
    calls.add("read");
    return CompletableFuture.completedFuture(query.apply(issuing.ledger));
  }

  @AfterEach
  void stop() {
    issuing.close();
  }

  private CardRequest request(String type, int number, long amount, Map<Integer, String> more)
      throws IOException {
    Map<Integer, String> elements = Switch.purchase(number, amount);
    elements.putAll(more);
    byte[] frame = issuing.signOn(issuing.ledger).frame(type, elements);
    Tables tables = issuing.directory.tables();
    ReceivedMessage message = new ReceivedMessage(Arrays.copyOfRange(frame, 2, frame.length));
    return new RequestReader(Clearer.KEYS)
        .read(
            message,
            RequestReader.acquirer(message, tables.links(""), tables.bins()).orElseThrow(),
            tables,
            LocalDate.of(2026, 12, 21));
  }

  private String respond(CardRequest request) {
    return authoriser.respond(request, () -> false).join().code().digits();
  }

  @Test
  void aFirstCopyCostsOneCallAndAnAdviceAlsoTwoReads() throws IOException {
    assertThat(respond(request("0100", 1, 5, Map.of()).asCopy(1))).isEqualTo("00");
    assertThat(respond(request("0120", 2, 5, Map.of(38, "A")))).isEqualTo("00");
    assertThat(respond(request("0100", 3, 9_000, Map.of(48, "PA")).asCopy(2))).isEqualTo("10");
    assertThat(calls).containsExactly("submit", "read", "read", "submit", "submit");
  }

  @Test
  void aRecentHoldThatHasChangedElsewhereIsReadAgain() throws IOException {
    String first =
        Long.toString(
            authoriser.respond(request("0100", 1, 500, Map.of()), () -> false).join().networkId());
    String second =
        Long.toString(
            authoriser.respond(request("0100", 2, 70, Map.of()), () -> false).join().networkId());
    issuing.play(
        "a 0101 500 -> 00; b 0101 70 -> 00; i 0100 100 raises=a -> 00; r 0400 70 of=b -> 00");

    assertThat(respond(request("0100", 8, 20, Map.of(63, first)))).isEqualTo("00");
    assertThat(respond(request("0100", 9, 20, Map.of(63, second)))).isEqualTo("12");

    issuing.play("card 9000 620 0");
  }

  @Test
  void theLastLateCopyReleasesTheHold() throws IOException {
    CardRequest request = request("0100", 1, 500, Map.of());
    assertThat(List.of(respond(request.asCopy(1)), respond(request.asCopy(2)))).containsOnly("00");
    for (int again = 0; again < 2; again++) {
      authoriser.withdraw(request.asCopy(1)).join();
      authoriser.withdraw(request.asCopy(3)).join();
    }
    issuing.play("card 9000 500 0");
    authoriser.withdraw(request.asCopy(2)).join();
    issuing.play("card 9000 0 0; a 0101 500 -> 12; r 0400 500 of=a -> 00");
  }

  @Test
  void aLateIncrementLeavesWhatALaterPartialReversalHasKept() throws IOException {
    issuing.play("a 0100 80 -> 00");
    CardRequest late = request("0100", 9, 20, Map.of(63, issuing.networkId("a"))).asCopy(1);
    assertThat(respond(late)).isEqualTo("00");
    issuing.play("r 0400 80 of=a 95=50 -> 00");
    authoriser.withdraw(late).join();
    issuing.play("card 9000 50 0");
    assertThat(respond(late.asCopy(2))).isEqualTo("12");
  }

  /** Its id, numbers and note are those of 77c28c75, which masked less of the name. */
  @Test
  void aHoldOfAnEarlierReleaseIsRepeatedAndNeverWithdrawn() throws IOException {
    String name = "41111111111111292912";
    Id id =
        new Ids()
            .of(
                "authorisation/"
                    + issuing.token
                    + "/541333/RRN1        /T-1     /000001/2026-12-21");
    Posting hold =
        Posting.of(id, 650, new CardAccounts(issuing.token, "B", "EUR").debit(500))
            .with(Phase.holding(604_800))
            .with(new UserData(id, MessageKey.networkId(id), 0))
            .with(
                "request|00|"
                    + issuing.token
                    + "|A|sale|500|EUR|0||0|OLD123|RRN1|000001|T-1|M-1 "
                    + name);
    assertThat(issuing.ledger.submit(List.of(hold)).join()).allMatch(RowResult::isCreated);
    int transfers = issuing.ledger.size();
    CardRequest repeat = request("0101", 1, 500, Map.of(43, name)).asCopy(1);
    assertThat(authoriser.respond(repeat, () -> false).join().authorisationCode())
        .isEqualTo("OLD123");
    authoriser.withdraw(repeat).join();
    assertThat(issuing.ledger.size()).isEqualTo(transfers);
    issuing.play("card 9000 500 0; present 1 500 RRN=RRN1 -> matched");
  }
}

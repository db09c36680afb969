package io.tallystick.traffic.card;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.MessageDraft;
import io.tallystick.iso8583.ReceivedMessage;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SimulatedIssuerTest {
  private static final long NETWORK_ID = 487_803_593_366_031L;
  private static final String WITHOUT_FUNDS = "4000000000000002";

  private final SimulatedIssuer issuer = new SimulatedIssuer(WITHOUT_FUNDS::equals, message -> {});

  /** A message is its type, trace number and amount. A reversal's amount is what remains. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a repeat holds once         | 101 1 80, 100 1 80                                    | 00 00       | 80
          a test amount               | 100 1 90005                                           | 05          | 0
          above the test amounts      | 100 1 90105                                           | 00          | 90105
          a card without funds        | 100 1 80 2=4000000000000002                           | 51          | 0
          a partial approval          | 100 1 90010 48=PA                                     | 10          | 45005
          none unless it is allowed   | 100 1 90010                                           | 51          | 0
          a lost approval             | 100 1 90068, 101 1 90068                              | - -         | 90068
          and its reversal            | 100 1 90068, 420 2 0 of=1                             | - 00        | 0
          a refund                    | 100 1 80 3=200000                                     | 00          | 0
          an increment is reversed    | 100 1 80, 100 2 20 of=1, 420 3 5 of=2                 | 00 00 00    | 85
          the total is lowered        | 100 1 80, 100 2 20 of=1, 420 3 90 of=1                | 00 00 00    | 90
          a reversal never raises     | 100 1 80, 420 2 90 of=1                               | 00 00       | 80
          a reversal counts once      | 100 1 80, 420 2 60 of=1, 100 3 20 of=1, 421 2 60 of=1 | 00 00 00 00 | 80
          a reversal comes first      | 420 2 0 of=1, 100 1 80                                | 00 12       | 0
          twice, before its increment | 100 1 80, 420 3 0 of=2, 420 4 0 of=2, 100 2 20 of=1   | 00 00 00 12 | 80
          a completion absorbs        | 100 1 80, 100 2 20 of=1, 120 3 95 of=1, 420 4 0 of=2  | 00 00 00 00 | 95
          an advice counts once       | 120 1 80, 420 2 0 of=1, 121 1 80                      | 00 00 00    | 0
          an advice of a decline      | 120 1 80 39=05                                        | 00          | 0
          a sale under two ids        | 100 1 80, 100 1 80 63=100000000000001, 101 1 81       | 00 94 94    | 80
          steps with one trace number | 100 1 80 119=000000, 120 1 70 of=1 119=000002000000   | 00 00       | 70
          a reversal names a step     | 100 7 80 119=000000, 420 2 0 of=7 119=000002000000    | 00 00       | 0
          an enquiry                  | 100 1 80 3=310000                                     | 00          | 0
          a PIN block                 | 100 1 80 52=0123456789ABCDEF                          | 30          | 0
          malformed messages          | 100 1 80, 420 2 0, 200 3 80, 100 4 80 63=none         | 00 30 30 30 | 80
          """)
  void messagesChangeTheHold(String rule, String messages, String codes, long held) {
    assertThat(
            Stream.of(messages.split(", ", -1))
                .map(
                    message ->
                        answer(message)
                            .map(response -> response.text(Elements.RESPONSE_CODE))
                            .orElse("-")))
        .as(rule)
        .containsExactly(codes.split(" ", -1));
    assertThat(issuer.openHolds().getOrDefault(NETWORK_ID, 0L)).isEqualTo(held);
  }

  @Test
  void anApprovalHasItsAmountCodeAndChipDataButNoCardNumber() {
    ReceivedMessage response = answer("101 1 90010 48=PA 55=9F270180").orElseThrow();

    assertThat(response.type()).isEqualTo(110);
    assertThat(response.number(Elements.AMOUNT)).isEqualTo(45_005);
    assertThat(response.text(Elements.AUTHORISATION_CODE)).isEqualTo("366031");
    assertThat(response.text(Elements.CHIP_DATA)).startsWith("9108");
    assertThat(response.has(Elements.CARD_NUMBER)).isFalse();
  }

  @Test
  void theQueueKeepsItsOrderAndCapacity() {
    List<Integer> done = new ArrayList<>();
    AtomicLong nowNs = new AtomicLong();
    try (HostQueue queue = new HostQueue(1_000, () -> nowNs.addAndGet(100_000))) {
      IntStream.range(0, 100).forEach(number -> queue.execute(() -> done.add(number)));
      assertThat(CompletableFuture.supplyAsync(nowNs::get, queue).join())
          .isBetween(90_000_000L, 102_000_000L);
    }
    assertThat(done).hasSize(100).isSorted();
  }

  @Test
  void theBookForgetsItsOldestHolds() {
    IssuerBook book = new IssuerBook(2);
    for (long networkId = 1; networkId <= 100; networkId++) {
      book.advise(networkId, 1, 80);
    }
    assertThat(book.openHolds()).containsOnlyKeys(98L, 99L, 100L);
  }

  private Optional<ReceivedMessage> answer(String text) {
    List<String> words = List.of(text.split(" ", -1));
    long amount = Long.parseLong(words.get(2));
    MessageDraft message =
        new MessageDraft(Integer.parseInt(words.get(0)))
            .set(Elements.CARD_NUMBER, "4111111111111111")
            .set(Elements.AMOUNT, amount)
            .set(Elements.PROCESSING_CODE, 0)
            .sentAt(Instant.EPOCH)
            .set(Elements.ACQUIRER, "541333")
            .set(Elements.RRN, "R-1")
            .set(Elements.TERMINAL, "T-1")
            .set(Elements.STAN, Long.parseLong(words.get(1)))
            .set(Elements.NETWORK_ID, Long.toString(NETWORK_ID));
    if (text.startsWith("42") && amount > 0) {
      message.set(Elements.REPLACEMENT_AMOUNTS, MessageDraft.digits(amount, 12) + "0".repeat(30));
    }
    for (String word : words.subList(3, words.size())) {
      String[] pair = word.split("=", -1);
      if (pair[0].equals("of")) {
        message.set(Elements.ORIGINAL, "010000000" + pair[1] + "0".repeat(32));
      } else {
        message.set(Integer.parseInt(pair[0]), pair[1]);
      }
    }
    return issuer.answer(received(message)).map(SimulatedIssuerTest::received);
  }

  private static ReceivedMessage received(MessageDraft message) {
    byte[] frame = message.frame();
    return new ReceivedMessage(Arrays.copyOfRange(frame, MessageDraft.LENGTH_BYTES, frame.length));
  }
}

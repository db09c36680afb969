package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tallystick.cards.app.drive.DriveFigures;
import io.tallystick.cards.app.drive.SampleLoad;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.client.RowResult;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.ReceivedMessage;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.HistoryRead;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Query;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Links that misbehave, and a ledger that is late. */
@Tag("ci")
class LinkTest {
  private static final Path SAMPLES = Path.of("../../../shared/data/iso8583");

  private final Issuing issuing = new Issuing();
  private final CompletableFuture<Void> ledgerAnswers = new CompletableFuture<>();
  private final Ledger late =
      new ForwardingLedger(issuing.ledger) {
        @Override
        public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
          return ledgerAnswers.thenCompose(any -> super.submit(rows));
        }
      };

  @AfterEach
  void stop() {
    ledgerAnswers.complete(null);
    issuing.close();
  }

  private Acceptor start(Ledger ledger, Duration echoAfter, Duration deadline) {
    return issuing.start(
        ledger,
        new Acceptor.Settings(
            Acceptor.Settings.onLoopback().address(), Optional.empty(), echoAfter, deadline));
  }

  private Switch signOn(Acceptor acceptor) throws IOException {
    Switch link = issuing.connect(acceptor);
    assertThat(link.manage("001")).isEqualTo("00");
    return link;
  }

  @Test
  void onlyNetworkManagementIsAnsweredBeforeTheSignOn() throws IOException {
    Switch link = issuing.connect(issuing.start(issuing.ledger, Acceptor.Settings.onLoopback()));
    assertThat(link.send("0100", Switch.purchase(1, 5))).containsEntry(39, "58");
    assertThat(link.manage("301")).isEqualTo("00");
    assertThat(link.manage("999")).isEqualTo("30");
    assertThat(link.manage("001")).isEqualTo("00");
    assertThat(link.send("0100", Switch.purchase(1, 5))).containsEntry(39, "00");
    assertThat(link.manage("002")).isEqualTo("00");
    assertThat(link.send("0100", Switch.purchase(2, 5))).containsEntry(39, "58");
    issuing.play("table LINKS A," + "ab".repeat(32) + ",; card 9000 5 0");
    assertThat(link.manage("001")).isEqualTo("58");
  }

  @Test
  void aSampleOfAnotherLibrarySignsOn() throws IOException {
    assumeTrue(
        Files.isDirectory(SAMPLES), "skipped: the data of ../shared/data/iso8583 is not here");
    byte[] sample = Files.readAllBytes(SAMPLES.resolve("network_management_message.dat"));
    Switch link = issuing.connect(issuing.start(issuing.ledger, Acceptor.Settings.onLoopback()));
    link.write(new byte[] {0, (byte) sample.length});
    link.write(sample);
    assertThat(link.read())
        .containsEntry(0, "0810")
        .containsEntry(39, "00")
        .containsEntry(70, "001");
    assertThat(link.send("0100", Switch.purchase(1, 5))).containsEntry(39, "00");
  }

  @Test
  void cutSlowAndOversizedFramesDisturbNoOtherLink() throws IOException {
    Acceptor acceptor = issuing.start(issuing.ledger, Acceptor.Settings.onLoopback());
    Switch good = signOn(acceptor);
    Switch slow = signOn(acceptor);
    Switch oversized = signOn(acceptor);
    byte[] frame = good.frame("0100", Switch.purchase(999, 1_000));
    try (Switch cut = signOn(acceptor)) {
      cut.write(Arrays.copyOf(frame, 40));
    }
    oversized.write(new byte[] {0x20, 0x01});
    slow.write(new byte[2]);
    for (int at = 0; at < frame.length; at++) {
      slow.write(new byte[] {frame[at]});
      assertThat(good.send("0100", Switch.purchase(at + 1, 1))).containsEntry(39, "00");
    }
    assertThat(slow.read()).containsEntry(39, "00");
    assertThat(oversized.isClosedNext()).isTrue();
    assertThat(issuing.card()).isEqualTo("9000 " + (1_000 + frame.length) + " 0");
  }

  /** Seeded with a purchase, a reversal, and the samples of another library if they are here. */
  @Test
  void anyMutationIsAnsweredWithoutAFailure() throws IOException {
    Switch link = issuing.signOn(issuing.ledger);
    Map<Integer, String> reversal = Switch.purchase(2, 1);
    reversal.putAll(
        Map.of(90, "0100000001" + "0".repeat(32), 95, "0".repeat(42), 63, "123456789012345"));
    List<byte[]> seeds = new ArrayList<>();
    for (byte[] frame :
        List.of(link.frame("0100", Switch.purchase(1, 1)), link.frame("0400", reversal))) {
      seeds.addAll(Collections.nCopies(20, Arrays.copyOfRange(frame, 2, frame.length)));
    }
    try (Stream<Path> files = Files.isDirectory(SAMPLES) ? Files.list(SAMPLES) : Stream.empty()) {
      for (Path file : files.sorted().filter(one -> one.toFile().length() < 1_000).toList()) {
        seeds.add(Files.readAllBytes(file));
      }
    }
    Random random = new Random(8583);
    Set<String> codes = new TreeSet<>();
    for (int round = 0; round < 3_000; round++) {
      byte[] message = mutated(seeds.get(random.nextInt(seeds.size())), random);
      link.write(
          ByteBuffer.allocate(2 + message.length)
              .putShort((short) message.length)
              .put(message)
              .array());
      String response = link.readText();
      ReceivedMessage parsed = new ReceivedMessage(response.getBytes(StandardCharsets.ISO_8859_1));
      assertThat(parsed.fault()).as(response).isEmpty();
      codes.add(parsed.text(Elements.RESPONSE_CODE));
    }
    assertThat(codes).contains("00", "14", "30", "58").doesNotContain("91", "96");
  }

  private static byte[] mutated(byte[] seed, Random random) {
    int length = random.nextInt(4) == 0 ? 4 + random.nextInt(seed.length + 8) : seed.length;
    byte[] message = Arrays.copyOf(seed, length);
    for (int change = random.nextInt(3); change >= 0; change--) {
      message[random.nextInt(length)] =
          (byte) (random.nextBoolean() ? '0' + random.nextInt(10) : random.nextInt(256));
    }
    // Any other type would close the link, sign it off, or count as a response.
    String type = seed[1] == '4' ? "0400" : "0100";
    System.arraycopy(type.getBytes(StandardCharsets.US_ASCII), 0, message, 0, type.length());
    return message;
  }

  @Test
  void threeMissedEchoesCloseALink() throws IOException {
    Switch link = issuing.connect(start(issuing.ledger, Duration.ofMillis(20), Acceptor.DEADLINE));
    for (int echo = 0; echo < 3; echo++) {
      assertThat(link.read()).containsEntry(0, "0800").containsEntry(70, "301");
    }
    assertThat(link.isClosedNext()).isTrue();
    await().until(() -> issuing.log.contains("closed: 3 echoes were not answered"));
  }

  @Test
  void beyond256RequestsInFlightALinkGets96() throws IOException {
    Switch link = signOn(start(late, Duration.ofHours(1), Duration.ofMinutes(1)));
    for (int number = 1; number <= 257; number++) {
      link.write(link.frame("0100", Switch.purchase(number, 1)));
    }
    assertThat(link.read()).containsEntry(11, "000257").containsEntry(39, "96");
    ledgerAnswers.complete(null);
    for (int number = 1; number <= 256; number++) {
      assertThat(link.read()).containsEntry(39, "00");
    }
    assertThat(issuing.card()).isEqualTo("9000 256 0");
  }

  @Test
  void aFullLinkStillTakesAnAdviceAndItsRefusalReleasesNoHold() throws IOException {
    Switch link = signOn(start(late, Duration.ofHours(1), Duration.ofMinutes(1)));
    Map<Integer, String> advice = Switch.purchase(300, 1_000);
    advice.put(38, "A");
    for (int number = 1; number <= 256; number++) {
      link.write(link.frame("0100", Switch.purchase(number, 1)));
    }
    link.write(link.frame("0120", advice));
    assertThat(link.send("0101", Switch.purchase(1, 1)))
        .containsEntry(11, "000001")
        .containsEntry(39, "96");
    ledgerAnswers.complete(null);
    for (int number = 1; number <= 257; number++) {
      assertThat(link.read()).containsEntry(39, "00");
    }
    assertThat(issuing.card()).isEqualTo("9000 1256 0");
  }

  @Test
  void aRequestThatGot91IsWithdrawnButAnAdviceIsNot() throws IOException {
    issuing.play("a 0100 7 -> 00");
    Switch link = signOn(start(late, Duration.ofHours(1), Duration.ofMillis(30)));
    Map<Integer, String> increment = Switch.purchase(11, 20);
    increment.put(63, issuing.networkId("a"));
    Map<Integer, String> advice = Switch.purchase(12, 300);
    advice.put(38, "A");
    assertThat(link.send("0100", Switch.purchase(10, 1_000))).containsEntry(39, "91");
    assertThat(link.send("0100", increment)).containsEntry(39, "91");
    assertThat(link.send("0120", advice)).containsEntry(39, "91");
    ledgerAnswers.complete(null);
    await()
        .until(
            () ->
                issuing.ledger.find(Query.of(Code.MESSAGE)).stream()
                            .filter(row -> row.note().startsWith("withdrawn"))
                            .count()
                        == 2
                    && issuing.card().equals("9000 307 0"));
    issuing.play("b 0101 1000 11=10 37=RRN10 -> 12");
  }

  /** With 91 the acquirer would not reverse a hold that the acceptor can no longer withdraw. */
  @Test
  void aRequestThatTheStopCutsOffGetsNoResponse() throws IOException {
    Duration never = Duration.ofHours(1);
    Acceptor.Settings settings =
        new Acceptor.Settings(
            Acceptor.Settings.onLoopback().address(), Optional.empty(), never, never);
    Acceptor acceptor =
        new Acceptor(late, issuing.directory, Clearer.KEYS, settings, issuing.clock, issuing);
    Switch link = signOn(acceptor);
    link.write(link.frame("0100", Switch.purchase(1, 5)));
    await().until(() -> ledgerAnswers.getNumberOfDependents() > 0);

    // An interrupt ends the wait for unfinished requests.
    Thread.currentThread().interrupt();
    acceptor.close();

    assertThat(Thread.interrupted()).isTrue();
    assertThat(link.isClosedNext()).isTrue();
    assertThat(issuing.log).anyMatch(line -> line.contains("outcome_unknown"));
  }

  @Test
  void aCardsMessagesKeepTheirOrderWhileAnotherCardOvertakesThem() throws IOException {
    String other = "4111111111111129";
    CompletableFuture<Void> isReversing = new CompletableFuture<>();
    issuing.fund(other, "EUR", 5);
    issuing.play("a 0100 9000 -> 00");
    Ledger lateForTheCard =
        new ForwardingLedger(issuing.ledger) {
          @Override
          public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
            boolean isReversal = rows.get(0).code() == Code.MESSAGE;
            if (!isReversal) {
              return super.submit(rows);
            }
            isReversing.complete(null);
            return ledgerAnswers.thenCompose(any -> super.submit(rows));
          }
        };
    Switch link = signOn(start(lateForTheCard, Duration.ofHours(1), Duration.ofMinutes(1)));
    Map<Integer, String> reversal = Switch.purchase(2, 9_000);
    reversal.putAll(Map.of(63, issuing.networkId("a"), 90, "0100" + "0".repeat(38)));
    Map<Integer, String> ofOther = Switch.purchase(4, 5);
    ofOther.put(2, other);

    link.write(link.frame("0400", reversal));
    isReversing.join();
    link.write(link.frame("0100", Switch.purchase(3, 8_000)));
    assertThat(link.send("0100", ofOther)).containsEntry(11, "000004").containsEntry(39, "00");
    ledgerAnswers.complete(null);

    assertThat(link.read()).containsEntry(11, "000002").containsEntry(39, "00");
    assertThat(link.read()).containsEntry(11, "000003").containsEntry(39, "00");
    assertThat(issuing.card()).isEqualTo("9000 8000 0");
  }

  @Test
  void aRecentHoldIsRaisedOrReversedWithoutItsHistory() throws IOException {
    issuing.signOn(
        new ForwardingLedger(issuing.ledger) {
          @Override
          public void histories(List<HistoryRead> reads) {
            throw new IllegalStateException("a history is read");
          }
        });
    issuing.play(
        "a 0100 500 -> 00; b 0100 70 -> 00; i 0100 20 raises=a -> 00; r 0400 70 of=b -> 00");
    issuing.play("card 9000 520 0");
  }

  @Test
  void aHoldBehindManyLaterOnesIsFound() throws IOException {
    issuing.play("a 0100 1000 -> 00");
    for (int later = 1; later <= 8; later++) {
      issuing.play("s" + later + " 0100 1 -> 00; i" + later + " 0100 10 raises=a -> 00");
    }
    issuing.play("card 9000 1088 0; r 0400 1080 of=a -> 00; card 9000 8 0");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWarmUpGetsApprovalsAndWritesNothing(boolean routes) {
    int transfers = issuing.ledger.size();
    DriveFigures figures = new SampleLoad(issuing.ledger, issuing.clock, routes).round();

    // A slow machine may leave requests unanswered.
    assertThat(figures.json().path("response_codes").fieldNames())
        .toIterable()
        .contains("00")
        .isSubsetOf("00", "91", "96");
    assertThat(issuing.ledger.size()).isEqualTo(transfers);
  }

  @Test
  void concurrentChangesOfOneHoldAllCountOnce() throws IOException {
    issuing.play("a 0100 1000 -> 00");
    List<Switch> links = List.of(issuing.signOn(issuing.ledger), issuing.signOn(issuing.ledger));
    for (int number = 10; number < 40; number++) {
      Map<Integer, String> increment = Switch.purchase(number, 1);
      increment.put(63, issuing.networkId("a"));
      for (Switch link : links) {
        link.write(link.frame("0100", increment));
      }
    }
    for (int response = 0; response < 60; response++) {
      assertThat(links.get(response % 2).read()).containsEntry(39, "00");
    }
    assertThat(issuing.card()).isEqualTo("9000 1030 0");
  }

  @Test
  void anAcceptorThatHasNotSeenTheLedgerLatelyApprovesNothing() throws IOException {
    Switch link = issuing.signOn(issuing.ledger);
    issuing.ledger.pass(Duration.ofSeconds(31));
    assertThat(link.send("0100", Switch.purchase(1, 5))).containsEntry(39, "91");
  }
}

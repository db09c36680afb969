package io.tallystick.cards.app.mailbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.authorisation.link.Issuing;
import io.tallystick.cards.authorisation.routed.log.RoutedSteps;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.event.cardholder.CopyRecorded;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.Details;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.settlement.closing.WindowClosing;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuthorisationFilesTest {
  @TempDir Path out;
  private final InMemoryLedger ledger = InMemoryLedger.signed(Code::isOurs);
  private RoutedSteps steps;

  @BeforeEach
  void routeTheRange() {
    Clearer.load(ledger);
    steps = new RoutedSteps(ledger);
  }

  private int close() {
    return new WindowClosing(ledger).close("anna");
  }

  /** Up to the column {@code response}, with short network ids. */
  private List<String> rows(String member, int window) throws IOException {
    Path file = new AuthorisationFiles(ledger, out, false).write(window, member::equals).get(0);
    assertThat(file).content().doesNotContain(Samples.CARD);
    return Files.readAllLines(file).stream()
        .skip(1)
        .filter(line -> !line.startsWith("message,"))
        .map(
            line ->
                String.join(" ", Arrays.copyOf(line.split(",", -1), 15))
                    .replace("90000000000000", "#")
                    .strip())
        .toList();
  }

  @Test
  void aFileHasTheStateAtItsCloseAndALaterReversalIsInTheLaterOne() throws IOException {
    steps.approve(1, 800);
    steps.approve(2, 500);
    steps.receive(3, MessageType.REQUEST, "B", 70);
    close();
    steps.add(1, new Change.Reversed(0, 300, "000002", Details.NONE));
    steps.add(1, new Change.Presented(100, false));
    steps.add(2, new Change.Copied(0, CopyRecorded.Step.REPEATED, 7));
    steps.add(3, Change.Decided.declined(0, "51"));
    close();
    steps.add(1, new Change.Presented(150, true));
    close();

    assertThat(rows("B", 1))
        .containsExactly(
            "authorisation issuer EUR sale 1 1 800 800 #1 1 open 800 800 0 00",
            "authorisation issuer EUR sale 1 1 500 500 #2 1 open 500 500 0 00",
            "authorisation issuer EUR sale 1 1 0 0 #3 0 undecided 70 0 0",
            "total issuer EUR sale 3 3 1300 1300");
    assertThat(rows("A", 2))
        .containsExactly(
            "authorisation acquirer EUR sale 1 0 -500 200 #1 3 open 800 300 100 00",
            "authorisation acquirer EUR sale 1 0 0 0 #3 1 declined 70 0 0 51",
            "total acquirer EUR sale 2 0 -500 200");
    assertThat(rows("B", 3))
        .startsWith("authorisation issuer EUR sale 1 0 0 0 #1 4 presented 800 300 250 00");
    assertThat(rows("C", 1)).isEmpty();
  }

  @Test
  void neitherARefusedIncrementNorAnEnquiryCountsAsASale() throws IOException {
    steps.approve(1, 800);
    steps.receive(2, MessageType.INCREMENT, "B", 70, "000000", "12");
    steps.receive(3, MessageType.CHECK, "B", 0, "310000", "");
    steps.add(3, new Change.Decided(0, Change.Outcome.APPROVED, "00", "C3", 0, 0));

    assertThat(rows("B", close()))
        .containsExactly(
            "authorisation issuer EUR sale 1 1 800 800 #1 1 open 800 800 0 00",
            "authorisation issuer EUR enquiry 1 1 0 0 #3 1 answered 0 0 0 00",
            "total issuer EUR enquiry 1 1 0 0",
            "total issuer EUR sale 1 1 800 800");
  }

  /** The columns by which a member finds a message in its journal. */
  private List<String> messages(Ledger of, String member, int window) throws IOException {
    Path file = new AuthorisationFiles(of, out, false).write(window, member::equals).get(0);
    List<List<String>> rows =
        Files.readAllLines(file).stream().map(line -> List.of(line.split(",", -1))).toList();
    String columns = "message requested response stan rrn merchant processing_code";
    return rows.stream()
        .filter(row -> row.get(0).equals("message"))
        .map(
            row ->
                Stream.of(columns.split(" ", -1))
                    .map(column -> row.get(rows.get(0).indexOf(column)))
                    .collect(Collectors.joining("|")))
        .toList();
  }

  @Test
  void aRoutedMessageHasOneRowInTheWindowOfItsDecision() throws IOException {
    steps.approve(1, 800);
    steps.receive(2, MessageType.INCREMENT, "B", 70, "000000", "12");
    steps.receive(3, MessageType.REQUEST, "B", 60, "010000", "");
    close();
    steps.receive(1, MessageType.ADVICE, "B", 700);
    steps.add(1, new Change.Reversed(0, 300, "000002", Details.NONE));
    steps.add(3, Change.Decided.declined(0, "51"));
    close();
    steps.add(1, new Change.Presented(300, true));
    close();

    assertThat(messages(ledger, "A", 1))
        .containsExactly(
            "request|800|00|000001|RRN1|M-1|000000", "increment|70|12|000001|RRN2|M-1|000000");
    assertThat(messages(ledger, "B", 2))
        .containsExactly(
            "advice|700|00|000001|RRN1|M-1|000000",
            "reversal|300||000002|RRN1|M-1|000000",
            "request|60|51|000001|RRN3|M-1|010000");
    assertThat(messages(ledger, "B", 3)).isEmpty();
    assertThat(messages(ledger, "C", 1)).isEmpty();
  }

  @Test
  void aKeptCardsMessagesAreLoggedExceptTheDeclinesForLackOfFunds() throws IOException {
    try (Issuing kept = new Issuing()) {
      kept.play(
          """
          a 0100 800 42=7|1 3=003000 -> 00; a 0101 800 42=7|1 3=003000 -> 00; b 0100 50 raises=a -> 00
          c 0100 9000 -> 51; d 0100 5 14=2801 -> 54; e 0400 800 of=a 95=300 -> 00
          f 0400 1 of=x -> 25; g 0100 9000 48=PA -> 10; h 0100 7 2=6011000000000004 -> 15
          """);
      int window = new WindowClosing(kept.ledger).close("anna");

      List<String> ofCard =
          List.of(
              "request|800|00|000001|RRN1|7|1|003000",
              "increment|50|00|000002|RRN2|M-1|000000",
              "request|5|54|000004|RRN4|M-1|000000",
              "reversal|300||000005|RRN1|M-1|000000",
              "request|9000|10|000008|RRN8|M-1|000000");
      assertThat(messages(kept.ledger, "B", window)).containsExactlyInAnyOrderElementsOf(ofCard);
      assertThat(messages(kept.ledger, "A", window))
          .containsAll(ofCard)
          .contains("request|7|15|000009|RRN9|M-1|000000")
          .hasSize(ofCard.size() + 1);
      assertThat(messages(kept.ledger, "C", window)).isEmpty();
    }
  }

  @Test
  void aCreditStatesNoPresentedAmount() throws IOException {
    steps.receive(1, MessageType.CHECK, "B", 70, "200000", "");
    steps.add(1, new Change.Decided(0, Change.Outcome.APPROVED, "00", "C1", 70, 0));

    assertThat(rows("B", close()))
        .startsWith("authorisation issuer EUR refund 1 1 70 0 #1 1 open 70 70  00");
  }

  @Test
  void stepsThatAreFarApartGiveOneRow() throws IOException {
    IntStream.rangeClosed(1, 2_001).forEach(number -> steps.approve(number, 10));
    steps.add(1, new Change.Reversed(0, 0, "000002", Details.NONE));

    assertThat(rows("B", close()))
        .hasSize(2_002)
        .endsWith("total issuer EUR sale 2001 2001 20000 20000");
  }

  @Test
  void anUnusableFolderStopsNoOtherMembersFile() throws IOException {
    Files.createFile(out.resolve("A"));

    assertThatThrownBy(() -> new AuthorisationFiles(ledger, out, false).write(close(), any -> true))
        .isInstanceOf(IOException.class);
    assertThat(out.resolve("B/B-window-1.authorisations.csv")).exists();
  }
}

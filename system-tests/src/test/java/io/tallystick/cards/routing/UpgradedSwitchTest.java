package io.tallystick.cards.routing;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.cards.authorisation.AcceptorEvents;
import io.tallystick.cards.authorisation.CardDirectory;
import io.tallystick.cards.authorisation.link.Acceptor;
import io.tallystick.cards.authorisation.routed.log.CardNumberFolder;
import io.tallystick.cards.authorisation.routed.log.OwedMessages;
import io.tallystick.cards.scheme.file.Arn;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.FileHeader;
import io.tallystick.cards.scheme.file.FileWriter;
import io.tallystick.cards.scheme.file.RecordDraft;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.client.LedgerClient;
import io.tallystick.iso8583.CopiedElements;
import io.tallystick.iso8583.Dialect;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.MessageDraft;
import io.tallystick.iso8583.ReceivedMessage;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.remote.RemoteLedger;
import io.tallystick.system.Launcher;
import io.tallystick.system.Ran;
import io.tallystick.system.StoredFolders;
import io.tallystick.system.TestNode;
import io.tallystick.traffic.card.AcquirerLink;
import io.tallystick.traffic.card.IssuerLink;
import io.tallystick.traffic.card.SimulatedIssuer;
import io.tallystick.traffic.link.Connector;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades a scheme whose messages 0.8 has rebuilt; {@code stored/README.md} describes it. B has
 * switched under 0.8, as the changelog says, and C has not.
 */
@Tag("ci")
class UpgradedSwitchTest {
  private static final String STORED = "rebuilt-38b5c624";
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir Path folder;
  private final List<String> alarms = new CopyOnWriteArrayList<>();
  private Clock clock;
  private Launcher tallystick;
  private Ledger ledger;
  private CardDirectory directory;
  private AcquirerLink acquirer;
  private int stan = 500;

  /** A host that has booked what 0.8 sent it, but has acknowledged no advice or reversal. */
  private static final class Host {
    final SimulatedIssuer book = new SimulatedIssuer(card -> false, message -> {});
    final List<String> unacknowledged = new ArrayList<>();
    final List<ReceivedMessage> received = new CopyOnWriteArrayList<>();
    final String code;
    final JsonNode sales;

    Host(String code, JsonNode stored) {
      this.code = code;
      this.sales = stored.required(code).required("sales");
      for (JsonNode frame : stored.required(code).required("received")) {
        ReceivedMessage message = new ReceivedMessage(frame.asText().getBytes(ISO_8859_1));
        book.answer(message);
        if (message.type() > 101) {
          unacknowledged.add(content(message));
        }
      }
    }

    Optional<MessageDraft> answer(ReceivedMessage message) {
      MessageDraft copy = new MessageDraft(message.type());
      CopiedElements.of(message, element -> true).copyTo(copy, element -> true);
      byte[] frame = copy.frame();
      received.add(
          new ReceivedMessage(Arrays.copyOfRange(frame, MessageDraft.LENGTH_BYTES, frame.length)));
      return book.answer(message);
    }

    ReceivedMessage last() {
      return received.get(received.size() - 1);
    }

    long networkId(String sale) {
      return Long.parseLong(sales.required(sale).required("63").asText());
    }
  }

  /** Every element, and the type without its mark of a repeat. */
  private static String content(ReceivedMessage message) {
    return message.type() / 10
        + IntStream.rangeClosed(Elements.CARD_NUMBER, 128)
            .filter(message::has)
            .mapToObj(at -> " " + at + '=' + new String(message.bytes(at), ISO_8859_1))
            .collect(Collectors.joining());
  }

  @Test
  void noIssuerSwitchesInSilenceAndEveryAuthorisationContinues() throws Exception {
    JsonNode stored = StoredFolders.answers(STORED);
    StoredFolders.unpack(STORED, folder);
    clock = StoredFolders.clock(stored);
    CardKeys keys =
        CardKeys.read(
            new ByteArrayInputStream(Files.readAllBytes(folder.resolve("data/cards/keys.p12"))),
            "stored".toCharArray());
    try (TestNode node = TestNode.in(folder.resolve("node")).clock(clock).embed();
        LedgerClient client = node.ledger();
        CardNumberFolder numbers =
            new CardNumberFolder(folder.resolve("card-numbers"), keys, clock)) {
      tallystick = Launcher.in(folder).at(node.url()).with("TALLYSTICK_CARDS_PASSWORD", "stored");
      ledger = new RemoteLedger(client, Code::isOurs);
      AcceptorEvents events = (code, text) -> alarms.add(text);
      directory = CardDirectory.read(ledger, clock, events);
      Acceptor.Settings settings =
          Acceptor.Settings.onLoopback().routing(numbers).withIssuerTimeOut(Duration.ofSeconds(30));
      try (Acceptor acceptor = new Acceptor(ledger, directory, keys, settings, clock, events);
          Connector connector = new Connector()) {
        Host switched = signOn(new Host("B", stored), "411111", connector, acceptor);
        Host late = signOn(new Host("C", stored), "422222", connector, acceptor);
        acquirer =
            AcquirerLink.signOn(connector, acceptor.address(), Optional.empty(), clock.instant());
        getWhatTheyAreOwed(List.of(switched, late));

        assertThat(send(100, late, "raised", Map.of(63, ""))).isEqualTo("91");
        assertThat(send(100, late, "raised", Map.of())).isEqualTo("91");
        assertThat(late.received).hasSameSizeAs(late.unacknowledged);
        goesOn(switched, 1);

        switchByImport();
        goesOn(late, 2);
      }
    }
    assertThat(alarms).isEmpty();
  }

  private Host signOn(Host host, String bin, Connector connector, Acceptor acceptor) {
    IssuerLink.Host link =
        new IssuerLink.Host(bin, Optional.empty(), Dialect.DEFAULT, host::answer);
    new IssuerLink(connector, acceptor.address(), link).signOn(clock.instant());
    return host;
  }

  private void getWhatTheyAreOwed(List<Host> hosts) {
    awaitNothingOwed();
    for (Host host : hosts) {
      assertThat(host.received.stream().map(UpgradedSwitchTest::content).distinct())
          .hasSize(3)
          .containsExactlyInAnyOrderElementsOf(host.unacknowledged);
    }
  }

  private void switchByImport() throws IOException {
    assertThat(run("cards table import tables").exits(1).err())
        .contains("members.csv line 4, messages", "never rebuilt");
    Files.writeString(
        folder.resolve("tables/members.csv"), "member,currencies\nA,EUR\nB,EUR\nC,EUR\n");
    assertThat(run("cards table import tables").ok().err())
        .contains("switched to forwarded messages: C\n");
  }

  private void goesOn(Host host, int file) throws IOException {
    assertThat(send(100, host, "raised", Map.of(4, "000000007000"))).isEqualTo("00");
    assertThat(host.last().text(Sale.SECURITY_ELEMENT)).isEqualTo(Sale.SECURITY_CODE);
    assertThat(host.book.openHolds()).containsEntry(host.networkId("raised"), 57_000L);
    assertThat(send(400, host, "raised", Map.of(90, "0100" + "0".repeat(38)))).isEqualTo("00");
    assertThat(send(120, host, "completed", Map.of(4, "000000042000"))).isEqualTo("00");
    awaitNothingOwed();
    assertThat(host.received).noneMatch(one -> one.has(Dialect.DEFAULT.stepElement()));
    assertThat(host.book.openHolds())
        .isEqualTo(
            Map.of(
                host.networkId("completed"), 42_000L,
                host.networkId("presented"), 50_000L,
                host.networkId("lowered"), 30_000L,
                host.networkId("advised"), 50_000L));
    assertThat(reserved(host)).isEqualTo(172_000);

    present(host, file);
    assertThat(reserved(host)).isEqualTo(122_000);

    assertThat(send(100, host, "raised", Map.of(63, ""))).isEqualTo("00");
    assertThat(host.last().number(Elements.STAN)).isEqualTo(stan);
    assertThat(host.last().text(Dialect.DEFAULT.stepElement())).isEqualTo("000000");
    assertThat(host.last().text(Sale.SECURITY_ELEMENT)).isEqualTo(Sale.SECURITY_CODE);
  }

  private void present(Host host, int file) throws IOException {
    LocalDate day = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
    FileHeader header = new FileHeader("A", file, clock.instant().truncatedTo(ChronoUnit.SECONDS));
    try (FileWriter writer =
        new FileWriter(Files.newOutputStream(folder.resolve("a.tcf")), header)) {
      writer.add(
          new RecordDraft()
              .set(Field.ARN, Arn.of("541333", day, file))
              .set(Field.KIND, "sale")
              .set(Field.CARD, host.sales.at("/presented/2").asText())
              .set(Field.AMOUNT, "50000")
              .set(Field.CURRENCY, "EUR")
              .set(Field.DATE, day.toString())
              .set(Field.MCC, "5411")
              .set(Field.TERMINAL, "T-1")
              .set(Field.NAME, "Corner shop")
              .set(Field.COUNTRY, "AT")
              .set(Field.ENTRY, "chip")
              .set(Field.NETWORK_ID, Long.toString(host.networkId("presented"))));
    }
    assertThat(run("cards file import a.tcf").ok().out()).contains("1 accepted");
  }

  /**
   * Sends a stored sale's elements under a new trace number, and returns the response code.
   *
   * @param changes an empty text removes the element
   */
  private String send(int type, Host host, String sale, Map<Integer, String> changes) {
    Map<Integer, String> elements = new TreeMap<>();
    host.sales
        .required(sale)
        .properties()
        .forEach(one -> elements.put(Integer.valueOf(one.getKey()), one.getValue().asText()));
    elements.putAll(changes);
    elements.values().removeIf(String::isEmpty);
    elements.remove(Elements.TYPE);
    MessageDraft message = new MessageDraft(type);
    elements.forEach(message::set);
    message.set(Elements.STAN, ++stan).set(Sale.SECURITY_ELEMENT, Sale.SECURITY_CODE);
    directory.refresh();
    return acquirer.send(stan, message).join().text(Elements.RESPONSE_CODE);
  }

  private void awaitNothingOwed() {
    await().atMost(PATIENCE).until(() -> OwedMessages.of(ledger).catchUp().all().isEmpty());
  }

  private long reserved(Host host) {
    String account = CardholderAccounts.issuer(host.code, "EUR");
    return ledger.cardholderBalances(List.of(account)).get(account).creditsPending();
  }

  private Ran run(String line) {
    return tallystick.inThisJvm(clock, line);
  }
}

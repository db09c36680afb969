package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.authorisation.link.BankHost.Speech;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.file.Samples;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.iso8583.Dialect;
import io.tallystick.iso8583.Elements;
import io.tallystick.traffic.card.AcquirerLink;
import io.tallystick.traffic.card.SamplePurchase;
import io.tallystick.traffic.card.TestCard;
import io.tallystick.traffic.link.Connector;
import java.io.IOException;
import java.net.Socket;
import java.time.Instant;
import java.time.YearMonth;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Acquirers in several dialects, with j8583 as the judge of the bytes. */
class DialectLinkTest {
  private final Issuing issuing = new Issuing();
  private final Acceptor acceptor = issuing.start(issuing.ledger, Acceptor.Settings.onLoopback());

  @AfterEach
  void stop() {
    issuing.close();
  }

  private void admit(String settings) {
    Clearer.load(issuing.ledger, Map.of(TableName.LINKS, "A,,yes,," + settings));
    issuing.directory.refresh();
  }

  private BankHost signOn(Speech speech) throws IOException {
    admit(speech.settings);
    BankHost host =
        new BankHost(
            new Socket(acceptor.address().getAddress(), acceptor.address().getPort()), speech);
    host.signOn("541333");
    return host;
  }

  @ParameterizedTest
  @EnumSource
  void aRepeatHasOneKeyInEveryDialect(Speech speech) throws IOException {
    try (BankHost plain = signOn(Speech.ASCII);
        BankHost other = signOn(speech)) {
      Map<Integer, String> request = Switch.purchase(1, 500);
      request.put(41, "Tü[1]!");
      Map<Integer, String> first = plain.send("0100", request);
      request.remove(14);
      request.putAll(Map.of(32, "00000541333", 35, Samples.CARD + "=29122011"));
      assertThat(other.send("0101", request))
          .containsEntry(39, "00")
          .containsEntry(32, "00000541333")
          .containsEntry(38, first.get(38))
          .containsEntry(speech.networkId, first.get(63));
      request.put(32, "541333     ");
      assertThat(plain.send("0101", request)).containsEntry(63, first.get(63));
      assertThat(issuing.card()).isEqualTo("9000 500 0");
    }
  }

  @ParameterizedTest
  @EnumSource
  void aHoldIsRaisedAndLoweredByItsNetworkId(Speech speech) throws IOException {
    try (BankHost host = signOn(speech)) {
      String networkId = host.send("0100", Switch.purchase(1, 500)).get(speech.networkId);
      Map<Integer, String> increment = Switch.purchase(2, 70);
      increment.put(speech.networkId, "wrong");
      assertThat(host.send("0100", increment))
          .containsEntry(44, "%03d".formatted(speech.networkId));
      increment.put(speech.networkId, networkId);
      assertThat(host.send("0100", increment)).containsEntry(39, "00");
      Map<Integer, String> reversal = Switch.purchase(3, 570);
      reversal.putAll(
          Map.of(
              speech.networkId,
              networkId,
              90,
              "0100" + "0".repeat(38),
              95,
              "%012d%030d".formatted(530, 0)));
      assertThat(host.send("0400", reversal)).containsEntry(39, "00");
      assertThat(issuing.card()).isEqualTo("9000 530 0");
    }
  }

  @Test
  void aDialectIsNeverGuessed() throws IOException {
    admit("text=ebcdic");
    Switch link = issuing.connect(acceptor);
    link.write(link.frame("0800", Map.of(7, "1221180000", 11, "1", 70, "001")));
    assertThat(link.isClosedNext()).isTrue();
  }

  @Test
  void theLoadDriversLinkSpeaksADialect() {
    String settings = "bitmap=binary numbers=bcd pad=right text=ebcdic length=ascii4 network_id=62";
    admit(settings);
    Instant now = issuing.clock.instant();
    TestCard card = new TestCard(Samples.CARD, "EUR", YearMonth.of(2029, 12));
    try (Connector connector = new Connector()) {
      AcquirerLink link =
          AcquirerLink.signOn(
              connector, acceptor.address(), Optional.empty(), Dialect.parse(settings), now);
      assertThat(
              link.send(new SamplePurchase(card, "541333", 5, now))
                  .join()
                  .text(Elements.NETWORK_ID))
          .hasSize(15);
    }
    assertThat(issuing.card()).isEqualTo("9000 5 0");
  }
}

package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tallystick.cards.authorisation.link.BankHost.Speech;
import io.tallystick.cards.authorisation.routed.log.InMemoryCardNumbers;
import io.tallystick.cards.clearing.booking.Clearer;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.table.TableSamples;
import java.io.IOException;
import java.net.Socket;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An issuer's host connects while the tables that admit it still wait for their approver. */
class LateIssuerTest {
  private static final String CARD = "378282246310005";

  @Test
  void aHostThatSignedOnBeforeItsTablesGetsItsRequests() throws IOException {
    try (Issuing issuing = new Issuing()) {
      Acceptor acceptor =
          issuing.start(
              issuing.ledger,
              Acceptor.Settings.onLoopback().routing(new InMemoryCardNumbers(issuing.clock)));
      try (BankHost acquirer = connect(acceptor);
          BankHost issuer = connect(acceptor)) {
        issuer.signOn("378282");
        acquirer.signOn("541333");
        assertThat(issuing.log).doesNotContain("serves the issuer C");

        Clearer.load(
            issuing.ledger,
            Map.of(
                TableName.BINS,
                TableSamples.BINS.replace("378282,C,CREDIT,DE", "378282,C,CREDIT,DE,yes"),
                TableName.LINKS,
                "A,,,acquirer\nC,,,issuer"));
        issuing.directory.refresh();
        await().until(() -> issuing.log.contains("serves the issuer C"));

        Map<Integer, String> request = Switch.purchase(1, 500);
        request.put(2, CARD);
        acquirer.write("0100", request);
        assertThat(issuer.read()).containsEntry(2, CARD);
        assertThat(issuing.log).containsOnlyOnce("serves the issuer C");
      }
    }
  }

  private static BankHost connect(Acceptor acceptor) throws IOException {
    return new BankHost(
        new Socket(acceptor.address().getAddress(), acceptor.address().getPort()), Speech.ASCII);
  }
}

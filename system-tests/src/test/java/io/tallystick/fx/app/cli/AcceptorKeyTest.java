package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.authorisation.AcceptorKey;
import io.tallystick.cards.scheme.card.CardAccounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.RowResult;
import io.tallystick.client.Transfer;
import io.tallystick.client.TransferFlag;
import io.tallystick.program.remote.RemoteLedger;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.Roles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The key that {@code cards acceptor key add} registers, on a node with signed requests. */
@Tag("ci")
class AcceptorKeyTest {
  private static final String CARD = "tok:41111111:0123456789abcdef0123456789abcdef:1111";

  @TempDir Path folder;

  private final CardAccounts card = new CardAccounts(CARD, "B", "EUR");

  @Test
  void itHoldsVoidsAndMarksButFundsNobodyAndRecordsNoNet() throws Exception {
    SigningKey key = SigningKey.generate();
    KeyFile.write(folder.resolve("acceptor.pem"), key);
    try (SignedDesk node = start();
        Network network = Network.of(node, folder, "cards").load();
        LedgerClient acceptor = node.client(key)) {
      String register = "cards acceptor key add " + folder.resolve("acceptor.pem");
      assertThat(network.run(0, register)).startsWith("registered");
      assertThat(network.run(0, register)).startsWith("was registered before");
      assertThat(network.run(0, register))
          .contains("hold:650:650:650:own")
          .doesNotContain("Rotate");
      assertThat(network.run(0, "cards acceptor key add " + unconfinedKey(network)))
          .contains("was registered before", "Rotate it")
          .doesNotContain(":own");
      assertThat(network.run(1, "cards acceptor key add " + folder.resolve("cards/anna.pem")))
          .contains("key_refused");
      new RemoteLedger(network.anna, Code::isOurs).open(card.drafts());
      assertThat(result(network.anna, move(652, "iss:B:EUR", CARD, 100))).isEqualTo("created");

      Transfer hold = move(650, CARD, "iss:B:EUR", 60).pending(Duration.ofDays(1)).build();
      assertThat(acceptor.submit(List.of(hold)).rows()).allMatch(RowResult::isCreated);
      RemoteLedger limited = new RemoteLedger(acceptor, Code::isOurs);
      long heldNs = limited.newestNs();
      assertThat(Stream.of(heldNs - 1, heldNs))
          .map(
              atNs ->
                  limited
                      .cardholderBalances(List.of("iss:B:EUR"), atNs)
                      .get("iss:B:EUR")
                      .creditsPending())
          .containsExactly(0L, 60L);
      assertThat(
              Stream.of(
                  Transfer.withId("post").posts(hold.id()),
                  move(722, "ext:A:EUR", "set:A:EUR", 1),
                  move(653, "ext:A:EUR", "set:A:EUR", 1),
                  move(730, "pos:B:EUR", "pos:A:EUR", 1),
                  move(652, "iss:B:EUR", CARD, 1),
                  move(650, "iss:B:EUR", CARD, 1),
                  move(653, "iss:B:EUR", CARD, 1),
                  move(656, "iss:B:EUR", CARD, 1),
                  move(705, "mark", "marked", 0)))
          .map(row -> result(acceptor, row))
          .containsOnly("transfer_not_permitted");
      assertThat(
              Stream.of(
                  Transfer.withId("void").voids(hold.id()),
                  move(653, "mark", "marked", 0),
                  move(656, "owes:" + CARD, CARD, 1)
                      .flag(TransferFlag.BALANCING_DEBIT)
                      .flag(TransferFlag.BALANCING_CREDIT)))
          .map(row -> result(acceptor, row))
          .containsOnly("created");
      assertThat(network.net(CARD)).isEqualTo(100);

      assertThat(network.run(1, "cards posting check"))
          .as("Anna's funding had no approval")
          .containsPattern("card credit +1.00 EUR +iss:B:EUR")
          .contains("Unbacked credits: 1.");
    }
  }

  /** Registers a key as the command did before format 6. */
  private Path unconfinedKey(Network network) throws IOException {
    SigningKey key = SigningKey.generate();
    Path file = folder.resolve("unconfined.pem");
    KeyFile.write(file, key);
    network
        .anna
        .participants()
        .addKey("cards", key.publicKey(), Roles.SUBMIT | Roles.READ, AcceptorKey.UNCONFINED);
    return file;
  }

  private SignedDesk start() throws IOException {
    SignedDesk node = SignedDesk.start(folder);
    try (LedgerClient operator = node.client(node.operator)) {
      operator.createLedger("EUR");
      operator.createLedger("HKD");
    }
    return node;
  }

  private static Transfer.Builder move(int code, String debit, String credit, long amount) {
    return Transfer.withId(code + "-" + debit + "-" + amount)
        .debit(debit)
        .credit(credit)
        .amount(amount)
        .ledger(debit.equals("mark") ? "OPS" : "EUR")
        .code(code);
  }

  private static String result(LedgerClient client, Transfer.Builder row) {
    return client.submit(List.of(row.build())).rows().get(0).result();
  }
}

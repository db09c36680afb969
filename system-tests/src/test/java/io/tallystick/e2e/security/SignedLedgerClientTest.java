package io.tallystick.e2e.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.NewAccount;
import io.tallystick.client.RowResult;
import io.tallystick.client.SettledTransfer;
import io.tallystick.client.Transfer;
import io.tallystick.client.TransferId;
import io.tallystick.client.TransferQuery;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.PublicKeyText;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.system.Ran;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Java client of a participant whose requests are signed. */
@Tag("ci")
class SignedLedgerClientTest {
  @TempDir static Path folder;
  private static TestNode node;
  private static LedgerClient bank;
  private static LedgerClient operator;

  @BeforeAll
  static void start() throws IOException {
    Path root = newKey("operator");
    Path added = newKey("bank");
    Map<String, String> signed =
        Map.of(
            "security.mode",
            "signed",
            "security.operator-key",
            PublicKeyText.write(KeyFile.read(root).publicKey()));
    node = TestNode.in(folder.resolve("data")).set(signed).embed();
    String key = root.toString();
    String roles = "submit,read";
    done("ledger", "create", "EUR", "--key", key);
    done("participant", "create", "bank", "--name", "B", "--roles", roles, "--key", key);
    done(
        "participant",
        "key",
        "add",
        "bank",
        "--public-key",
        added.toString(),
        "--roles",
        roles,
        "--key",
        key);
    bank = LedgerClient.connect(ClientOptions.of(node.url()).signedBy(added));
    operator = LedgerClient.connect(ClientOptions.of(node.url()).signedBy(root));
    bank.createAccounts(List.of(NewAccount.of("a", "EUR", 1), NewAccount.of("b", "EUR", 1)));
  }

  @AfterAll
  static void stop() {
    bank.close();
    operator.close();
    node.close();
  }

  private static Path newKey(String name) {
    Path pem = folder.resolve(name + ".pem");
    assertThat(TestNode.command("key", "create", pem.toString()).exitCode()).isZero();
    return pem;
  }

  private static void done(String... arguments) {
    Ran ran = node.client(arguments);
    assertThat(ran.exitCode()).as(ran.err() + ran.out()).isZero();
  }

  private static Transfer payment(TransferId id, long amount) {
    return Transfer.withId(id).debit("a").credit("b").amount(amount).ledger("EUR").code(1).build();
  }

  @Test
  void longListsNeedNoWordOfWhoseKeyItIs() {
    List<Transfer> rows =
        IntStream.rangeClosed(1, 80)
            .mapToObj(i -> payment(TransferId.of(new Id(i, 5)), i))
            .toList();
    assertThat(bank.submitBulk(rows).join()).allMatch(RowResult::isSettled);
    assertThat(bank.account("b").orElseThrow().balances().net()).isGreaterThanOrEqualTo(3_240);
    Id publicId = bank.internalId(rows.get(4).id());
    assertThat(publicId).isNotEqualTo(rows.get(4).id().number());
    SettledTransfer seen = operator.transfer(TransferId.of(publicId.toHex())).orElseThrow();
    assertThat(seen.transfer().amount()).isEqualTo(5);
    // The client was not told who owns the key, but still sent binary records, which have no names.
    assertThat(seen.transfer().id().text()).isEqualTo(publicId.toHex());
  }

  @Test
  void aTransferNamesWhoSentItAndIsFoundByThat() throws IOException {
    String key = KeyIds.text(KeyFile.read(folder.resolve("bank.pem")).id());
    bank.submit(List.of(payment(TransferId.of("sent"), 3)));
    SettledTransfer sent = bank.transfer(TransferId.of("sent")).orElseThrow();
    assertThat(List.of(sent.submitter(), sent.key())).containsExactly("bank", key);
    for (TransferQuery query :
        List.of(TransferQuery.ALL.submitter("bank"), TransferQuery.ALL.signedBy(key))) {
      assertThat(operator.transfers(query))
          .allMatch(one -> one.submitter().equals("bank") && one.key().equals(key))
          .extracting(SettledTransfer::internalId)
          .contains(sent.internalId());
    }
  }

  @Test
  void everyListedIdFindsItsOwnTransferWhoeverSentIt() {
    operator.createAccounts(List.of(NewAccount.of("a", "EUR", 1), NewAccount.of("b", "EUR", 1)));
    for (String id : List.of("twin", "4711")) {
      bank.submit(List.of(payment(TransferId.of(id), 1)));
      operator.submit(List.of(payment(TransferId.of(id), 1).toBuilder().credit("@bank/b").build()));
    }
    for (LedgerClient caller : List.of(bank, operator)) {
      List<SettledTransfer> listed = caller.transfers(TransferQuery.ALL).limit(4).toList();
      assertThat(listed)
          .extracting(SettledTransfer::name)
          .containsExactly("4711", "4711", "twin", "twin");
      assertThat(listed)
          .allSatisfy(one -> assertThat(caller.transfer(one.transfer().id())).contains(one));
    }
    assertThat(bank.transfers(TransferQuery.ALL).limit(4))
        .extracting(one -> one.transfer().id().text())
        .containsExactly("@/4711", "4711", "@/twin", "twin");
    assertThat(operator.transfers(TransferQuery.ALL).limit(4))
        .flatExtracting(one -> operator.sealedBatch(one.height()).orElseThrow().transfers())
        .allSatisfy(
            one ->
                assertThat(operator.transfer(one.transfer().id()).orElseThrow().timestampNs())
                    .isEqualTo(one.timestampNs()));
  }

  /** It contains all participants' transfers. */
  @Test
  void aSealedBatchIsServedWholeToAuditorsAlone() {
    bank.submit(List.of(payment(TransferId.of("one"), 7)));
    long height = bank.transfer(TransferId.of("one")).orElseThrow().height();
    assertThat(operator.sealedBatch(height).orElseThrow().transfers())
        .anySatisfy(one -> assertThat(one.transfer().amount()).isEqualTo(7));
    assertThatThrownBy(() -> bank.sealedBatch(height))
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo("role_missing"));
  }
}

package io.tallystick.e2e.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.client.LedgerClient;
import io.tallystick.client.Position;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.key.PublicKeyText;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.KeyLimit;
import io.tallystick.protocol.member.Roles;
import io.tallystick.system.Ran;
import io.tallystick.system.SignedBanks;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestNode;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Limited keys and net debit caps on a real node, by commands, the Java client and plain HTTP. */
@Tag("ci")
class LimitsAndCapsTest {
  private static final long MAX = Long.MAX_VALUE;
  private static final String TRANSFERS = "/v1/transfers";

  @TempDir static Path folder;
  private static TestNode node;
  private static LedgerClient operator;

  @BeforeAll
  static void start() throws Exception {
    node = TestNode.in(folder.resolve("data")).signed(SigningKey.generate()).embed();
    operator = node.operator().ledger();
    node.operator().writeKey(folder.resolve("operator.pem"));
    node.banks().open();
  }

  @AfterAll
  static void stopAndVerify() {
    operator.close();
    node.close();
    TestNode.command("verify", "--data", folder.resolve("data").toString(), "--without-cassandra")
        .ok();
  }

  private static Ran command(String line) {
    return node.client((line + " --key " + folder.resolve("operator.pem")).split(" "));
  }

  /** A participant with an account {@code main} that has no limit. */
  private static SignedClient member(String code) throws Exception {
    SignedClient member = node.banks().participant(code, "submit", "read", "admin", "approve");
    open(member, "main", "EUR", 1, "");
    return member;
  }

  private static void open(SignedClient by, String id, String ledger, int code, String more)
      throws Exception {
    String row =
        "{\"id\":\"%s\",\"ledger\":\"%s\",\"code\":%d%s}".formatted(id, ledger, code, more);
    assertThat(by.result("/v1/accounts", row)).isEqualTo("created");
  }

  private static String payment(String id, String debit, String credit, long amount) {
    return SignedBanks.transfer(id, debit, credit).replace("\"5\"", "\"" + amount + "\"");
  }

  @Test
  void onlyAnOperatorChangesACapAndOtherChangesKeepIt() throws Exception {
    SignedClient bank = member("capped");
    member("payee");
    command("participant update capped --cap EUR=10.50").ok();
    command("participant update capped --name Renamed").ok();

    assertThat(bank.result(TRANSFERS, payment("t", "main", "@payee/main", 1051)))
        .isEqualTo("exceeds_net_debit_cap");
    assertThat(bank.result(TRANSFERS, payment("t", "main", "@payee/main", 1000)))
        .isEqualTo("created");
    assertThat(operator.participants().positions("capped"))
        .containsExactly(
            new Position("EUR", 2, BigInteger.valueOf(1000), OptionalLong.of(1050), true, false));
    assertThat(command("participant show capped").ok().out())
        .containsPattern("EUR +10.00 +10.50\n");
    assertThat(node.operator().get("/metrics").body())
        .containsPattern("tallystick_net_debit\\{.*} 1000.0")
        .containsPattern("tallystick_net_debit_cap\\{.*} 1050.0");
    try (LedgerClient own = bank.ledger()) {
      assertThatThrownBy(() -> own.participants().setCap("capped", "EUR", OptionalLong.empty()))
          .hasMessageContaining("operator");
    }

    assertThat(operator.participants().setCap("capped", "EUR", OptionalLong.empty()).isCreated())
        .isTrue();
    assertThat(bank.result(TRANSFERS, payment("u", "main", "@payee/main", 1)))
        .isEqualTo("exceeds_net_debit_cap");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          participant update operator --cap EUR=5                 | 1 | cap_not_applicable
          participant update operator --cap EUR                   | 2 | LEDGER=AMOUNT
          participant update operator --cap EUR=1.001             | 2 | decimal places
          participant update operator --cap XXX=5                 | 1 | XXX
          participant update operator --cap EUR=5 --cap 978=6     | 1 | caps_malformed
          """)
  void aWrongCapIsRefusedWithItsRemedy(String line, int exitCode, String words) {
    assertThat(command(line).exits(exitCode).text()).contains(words);
  }

  @Test
  void releasedBinaryClientsGetAResultThatTheyKnow() throws Exception {
    SignedClient bank = member("binary");
    operator.participants().setCap("binary", "EUR", OptionalLong.of(0));
    open(node.operator(), "house", "EUR", 1, "");
    byte[] row = new byte[TransferRequest.BYTES];
    Id debit = Id.parse("main", "binary");
    Id credit = Id.parse("house", Id.OPERATOR);
    TransferRequest.id(row, 0, 0, 7);
    TransferRequest.debitAccountId(row, 0, debit.high(), debit.low());
    TransferRequest.creditAccountId(row, 0, credit.high(), credit.low());
    TransferRequest.amount(row, 0, 1);
    TransferRequest.ledger(row, 0, 978);
    TransferRequest.code(row, 0, 1);

    assertThat(bank.post(TRANSFERS, SignedClient.TRANSFERS, row).body().charAt(4))
        .isEqualTo((char) TransferResult.OVERFLOWS_DEBITS.number());
    try (LedgerClient current = bank.ledger()) {
      assertThat(current.api().postRecords(row, row.length).result(0))
          .isEqualTo(TransferResult.EXCEEDS_NET_DEBIT_CAP.number());
    }
  }

  @Test
  void anEmptyAccountFindsNoTotalsAndTheMetricsShowNoHoldings() throws Exception {
    SignedClient registrar = member("registrar");
    SignedClient curious = member("curious");
    member("holder");
    assertThat(
            node.operator()
                .result(
                    "/v1/ledgers",
                    """
            {"code":"CLUB","id":30002,"scale":2,"registrar":"registrar","issue_account":"@registrar/issued"}"""))
        .isEqualTo("created");
    open(registrar, "issued", "CLUB", 1, ",\"flags\":[\"history\"]");
    for (String owner : List.of("curious", "holder")) {
      open(
          registrar,
          owner,
          "CLUB",
          1,
          ",\"flags\":[\"history\",\"debits_must_not_exceed_credits\"],\"owner\":\""
              + owner
              + "\"");
    }
    assertThat(
            registrar.result(
                TRANSFERS, payment("i", "issued", "holder", 7654321).replace("EUR", "CLUB")))
        .isEqualTo("created");
    operator.participants().setCap("curious", "CLUB", OptionalLong.of(MAX));

    for (long guess : new long[] {7654320, 7654321}) {
      String probe = payment("p" + guess, "@registrar/curious", "@registrar/holder", MAX - guess);
      assertThat(curious.result(TRANSFERS, probe.replace("EUR", "CLUB")))
          .isEqualTo("exceeds_credits");
    }
    assertThat(node.operator().get("/metrics").body()).doesNotContain("CLUB", "ledger=\"30002\"");
  }

  @Test
  void aLimitedKeyDoesNothingElseButReadAlsoAfterARotation() throws Exception {
    SignedClient program = member("program");
    open(program, "card", "EUR", 20, "");
    SignedClient first = new SignedClient(node.url(), SigningKey.generate());
    SignedClient till = new SignedClient(node.url(), SigningKey.generate());
    command(
            "participant key add program --roles submit,read --allow mark:1:20:1:own,hold:1:20:1:any --public-key "
                + PublicKeyText.write(first.key.publicKey()))
        .ok();
    command(
            "participant key rotate program --roles submit,read --replaces "
                + KeyIds.text(first.key.id())
                + " --public-key "
                + PublicKeyText.write(till.key.publicKey()))
        .ok();

    assertThat(till.result(TRANSFERS, payment("m", "card", "main", 1)))
        .isEqualTo("transfer_not_permitted");
    assertThat(till.result(TRANSFERS, payment("m", "main", "card", 0)))
        .isEqualTo("transfer_not_permitted");
    assertThat(till.result(TRANSFERS, payment("m", "card", "main", 0))).isEqualTo("created");
    assertThat(till.result("/v1/transfers/m/reverse", "{}")).isEqualTo("transfer_not_permitted");
    assertThat(
            List.of(
                till.result("/v1/accounts", "{\"id\":\"new\",\"ledger\":\"EUR\",\"code\":1}"),
                till.result("/v1/accounts/restrictions", "{\"id\":\"main\"}"),
                till.result(
                    "/v1/participants/program/keys",
                    SignedBanks.add(SigningKey.generate(), "read"))))
        .containsOnly("403 key_limited");
    assertThat(till.get("/v1/accounts/card").statusCode()).isEqualTo(200);
    assertThat(command("participant key list program").ok().out().lines())
        .filteredOn(line -> line.endsWith("mark:1:20:1:own,hold:1:20:1:any"))
        .hasSize(2);
    assertThat(
            command(
                    "participant key add program --roles submit --allow hold:1:20 --public-key "
                        + PublicKeyText.write(till.key.publicKey()))
                .exits(2)
                .text())
        .contains("KIND:CODE:");
  }

  @Test
  void aConfinedKeyPaysNoStrangerAndAnUnconfinedOneMustBeStated() throws Exception {
    open(member("wallets"), "shop", "EUR", 20, "");
    open(member("impostor"), "shop", "EUR", 20, "");
    SignedClient confined = new SignedClient(node.url(), SigningKey.generate());
    SignedClient unconfined = new SignedClient(node.url(), SigningKey.generate());
    String add =
        "participant key add wallets --roles submit --allow transfer:1:1:20%s --public-key %s";
    command(add.formatted(":own", PublicKeyText.write(confined.key.publicKey()))).ok();
    String other = PublicKeyText.write(unconfined.key.publicKey());
    assertThat(command(add.formatted("", other)).exits(2).text()).contains(":own", ":any");
    command(add.formatted(":any", other)).ok();
    assertThat(command("participant key list wallets").ok().out()).contains("transfer:1:1:20:own");

    String toStranger = payment("out", "main", "@impostor/shop", 1);
    assertThat(confined.result(TRANSFERS, payment("sale", "main", "shop", 1))).isEqualTo("created");
    assertThat(confined.result(TRANSFERS, toStranger)).isEqualTo("transfer_not_permitted");
    assertThat(unconfined.result(TRANSFERS, toStranger)).isEqualTo("created");
  }

  @Test
  void aLimitedKeyRequestsApprovalsOnlyForItsOwnKinds() throws Exception {
    SignedClient bank = member("guarded");
    SignedClient approver = node.banks().key("guarded", "approve");
    for (int code : new int[] {30, 31}) {
      open(bank, "vault:" + code, "EUR", code, ",\"flags\":[\"guarded\"]");
      String policy =
          "{\"version\":0,\"approvals\":1,\"change_approvals\":1,\"approvers\":[\"%s\"]}"
              .formatted(KeyIds.text(approver.key.id()));
      assertThat(bank.post("/v1/accounts/vault:" + code + "/policy", policy).statusCode())
          .isEqualTo(200);
    }
    SignedClient till = new SignedClient(node.url(), SigningKey.generate());
    List<KeyLimit> limits = List.of(new KeyLimit(KeyLimit.Kind.TRANSFER, 1, 30, 1, true));
    assertThat(
            operator
                .participants()
                .addKey("guarded", till.key.publicKey(), Roles.SUBMIT, limits)
                .isCreated())
        .isTrue();

    assertThat(till.result(TRANSFERS, payment("a", "vault:31", "main", 5)))
        .isEqualTo("transfer_not_permitted");
    assertThat(till.result(TRANSFERS, payment("a", "vault:30", "main", 5).replace(":1}", ":2}")))
        .isEqualTo("transfer_not_permitted");
    assertThat(till.post(TRANSFERS, payment("a", "vault:30", "main", 5)).statusCode())
        .isEqualTo(202);
  }
}

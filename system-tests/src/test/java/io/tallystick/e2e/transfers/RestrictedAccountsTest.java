package io.tallystick.e2e.transfers;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.LittleEndian;
import io.tallystick.client.AccountFlag;
import io.tallystick.client.BinaryResults;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.NewAccount;
import io.tallystick.client.RowResult;
import io.tallystick.client.Transfer;
import io.tallystick.client.TransferId;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.system.Ran;
import io.tallystick.system.SignedBanks;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restricted accounts on a real node with signed requests: a program, a member and an operator. */
@Tag("ci")
class RestrictedAccountsTest {
  private static final String RESTRICTED = RowResult.CREDIT_ACCOUNT_RESTRICTED;

  @TempDir static Path folder;
  private static TestNode node;
  private static LedgerClient operator;
  private static LedgerClient program;
  private static LedgerClient member;

  @BeforeAll
  static void start() throws IOException {
    for (String name : List.of("operator", "cards", "bank")) {
      assertThat(TestNode.command("key", "create", pem(name).toString()).exitCode()).isZero();
    }
    startNode();
    done("operator", "ledger create EUR");
    for (String code : List.of("cards", "bank")) {
      done(
          "operator",
          "participant create " + code + " --name N --roles submit,read,admin --cap EUR=1000000");
      done(
          "operator",
          "participant key add " + code + " --roles submit,read,admin --public-key",
          pem(code));
    }
    done("cards", "account create pool --ledger EUR --code 1 --flags history --restricted");
    done("cards", "account create source --ledger EUR --code 1");
    done("bank", "account create air --ledger EUR --code 1");
  }

  private static void startNode() throws IOException {
    Map<String, String> signed = SignedBanks.settings(KeyFile.read(pem("operator")));
    node = TestNode.in(folder.resolve("data")).set(signed).embed();
    operator = client("operator");
    program = client("cards");
    member = client("bank");
  }

  @AfterAll
  static void stop() {
    List.of(operator, program, member).forEach(LedgerClient::close);
    node.close();
  }

  private static Path pem(String name) {
    return folder.resolve(name + ".pem");
  }

  private static LedgerClient client(String key) throws IOException {
    return LedgerClient.connect(ClientOptions.of(node.url()).signedBy(pem(key)));
  }

  private static Ran run(String key, String line, Path... files) {
    List<String> words = new ArrayList<>(List.of(line.split(" ")));
    Stream.of(files).map(Path::toString).forEach(words::add);
    words.addAll(List.of("--key", pem(key).toString()));
    return node.client(words.toArray(String[]::new));
  }

  private static String done(String key, String line, Path... files) {
    Ran ran = run(key, line, files);
    assertThat(ran.exitCode()).as(ran.err() + ran.out()).isZero();
    return ran.out();
  }

  private static Transfer payment(String id, String debit, String credit) {
    return Transfer.withId(TransferId.of(id))
        .debit(debit)
        .credit(credit)
        .amount(5)
        .ledger("EUR")
        .code(1)
        .build();
  }

  private static String result(LedgerClient by, Transfer transfer) {
    return by.submit(List.of(transfer)).rows().get(0).result();
  }

  @Test
  void aMemberCannotCreditARestrictedAccount() {
    Transfer forged = payment("f1", "air", "@cards/pool");
    assertThat(result(member, forged)).isEqualTo(RESTRICTED);
    assertThat(member.submitList(List.of(forged, payment("f2", "air", "@cards/source"))))
        .extracting(RowResult::result)
        .containsExactly(RESTRICTED, "created");
    Ran hold =
        run(
            "bank",
            "transfer submit --id f1 --debit air --credit @cards/pool --amount 1 --ledger EUR --code 1 --flags pending");
    assertThat(hold.exitCode()).isEqualTo(1);
    assertThat(hold.err()).contains(RESTRICTED, "only its owner and operators");

    assertThat(result(program, payment("own", "source", "pool"))).isEqualTo("created");
    assertThat(result(operator, payment("op", "@bank/air", "@cards/pool"))).isEqualTo("created");
    assertThat(program.account("pool").orElseThrow().balances().creditsPosted()).isEqualTo(10);
  }

  @Test
  void aMemberCannotReverseAPaymentIntoARestrictedAccount() throws Exception {
    assertThat(result(program, payment("paid", "pool", "@bank/air"))).isEqualTo("created");
    String path = "/v1/transfers/" + program.internalId(TransferId.of("paid")).toHex() + "/reverse";
    assertThat(raw("bank").result(path, "{}")).isEqualTo(RESTRICTED);
  }

  @Test
  void existingAccountsAreRestrictedByTheirOwner() {
    List<NewAccount> old =
        List.of(
            NewAccount.of("old", "EUR", 1),
            NewAccount.of("vault", "EUR", 1).with(AccountFlag.GUARDED));
    program.createAccounts(old);
    Transfer earlier = payment("earlier", "air", "@cards/old");
    assertThat(result(member, earlier)).isEqualTo("created");
    assertThat(member.restrictAccounts(List.of("@cards/old", "old")))
        .extracting(RowResult::result)
        .containsExactly("account_not_owned", "account_not_found");
    assertThat(program.account("old").orElseThrow().restricted()).isFalse();

    assertThat(done("cards", "account restrict old vault pool"))
        .isEqualTo(
            "restricted: account old\nrestricted: account vault\nalready restricted: account pool\n");
    assertThat(done("cards", "account show old")).contains("only its owner and operators");
    assertThat(program.createAccounts(old)).extracting(RowResult::result).containsOnly("exists");
    assertThat(result(member, earlier)).isEqualTo("exists");
    assertThat(result(member, payment("later", "air", "@cards/old"))).isEqualTo(RESTRICTED);
    Ran missing = run("cards", "account restrict old nothing");
    assertThat(missing.exitCode()).isEqualTo(1);
    assertThat(missing.err()).contains("account nothing", "does not exist");
  }

  private static SignedClient raw(String key) throws IOException {
    return new SignedClient(node.url(), KeyFile.read(pem(key)));
  }

  /** Released clients fail on unknown flag names and on unknown result numbers. */
  @Test
  void responsesContainNothingThatAReleasedClientRefuses() throws Exception {
    JsonNode pool = program.api().get("/v1/accounts/pool");
    assertThat(pool.path("flags").toString()).isEqualTo("[\"history\"]");
    assertThat(pool.path("restricted").asBoolean()).isTrue();

    byte[] row = new byte[TransferRequest.BYTES];
    Id debit = Id.ofName("bank", "air");
    Id credit = Id.ofName("cards", "pool");
    TransferRequest.id(row, 0, 0, 77);
    TransferRequest.debitAccountId(row, 0, debit.high(), debit.low());
    TransferRequest.creditAccountId(row, 0, credit.high(), credit.low());
    TransferRequest.ledger(row, 0, 978);
    TransferRequest.code(row, 0, 1);
    HttpRequest.Builder released =
        HttpRequest.newBuilder(URI.create(node.url() + "/v1/transfers"))
            .header("Content-Type", SignedClient.TRANSFERS)
            .header("Accept", BinaryResults.CONTENT_TYPE)
            .POST(HttpRequest.BodyPublishers.ofByteArray(row));
    raw("bank").signer().sign("POST", "/v1/transfers", row, row.length).forEach(released::header);
    byte[] answer =
        SignedClient.HTTP.send(released.build(), HttpResponse.BodyHandlers.ofByteArray()).body();
    assertThat(LittleEndian.getInt(answer, 4)).isEqualTo(1014);
    assertThat(member.api().postRecords(row, row.length).result(0)).isEqualTo(1049);
  }

  @Test
  void anExportKeepsTheRestriction() throws IOException {
    Path file = folder.resolve("accounts.csv");
    done("operator", "export --accounts-file", file);
    assertThat(Files.readString(file)).contains("@cards/pool,EUR,1,history|restricted,");

    Files.writeString(file, "account,currency,code,flags\ncopy,EUR,1,history|restricted\n");
    done("cards", "import --accounts-file", file);
    assertThat(program.account("copy").orElseThrow().opened().flags())
        .containsExactlyInAnyOrder(AccountFlag.HISTORY, AccountFlag.RESTRICTED);
  }

  @Test
  void aRestrictionIsRecordedVerifiedAndSurvivesARestart() throws IOException {
    done("cards", "account create kept --ledger EUR --code 1");
    done("cards", "account restrict kept");
    long height = program.account("kept").orElseThrow().height();
    stop();
    Ran verify =
        TestNode.command(
            "verify", "--data", folder.resolve("data").toString(), "--without-cassandra");
    startNode();

    assertThat(verify.exitCode()).as(verify.err() + verify.out()).isZero();
    assertThat(result(member, payment("again", "air", "@cards/kept"))).isEqualTo(RESTRICTED);
    assertThat(restrictionsSeenBy(program, height)).contains("kept by cards");
    assertThat(restrictionsSeenBy(member, height)).isEmpty();
  }

  private static List<String> restrictionsSeenBy(LedgerClient client, long lastHeight) {
    List<String> seen = new ArrayList<>();
    for (long height = 1; height <= lastHeight; height++) {
      for (JsonNode record :
          client.api().get("/v1/batches/" + height + "/records").path("records")) {
        if (record.path("type").asText().equals("account_restricted")) {
          seen.add(record.path("id").asText() + " by " + record.path("submitter").asText());
        }
      }
    }
    return seen;
  }
}

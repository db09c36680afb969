package io.tallystick.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.persistence.file.FileTree;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.system.Keyspace;
import io.tallystick.system.Launcher;
import io.tallystick.system.Patience;
import io.tallystick.system.Ran;
import io.tallystick.system.SharedCassandra;
import io.tallystick.system.SignedBanks;
import io.tallystick.system.SignedClient;
import io.tallystick.system.TestCluster;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The drill of docs/recovery.md. Three nodes under load run cards, a guarded account and receipts.
 * All their folders and their Cassandra are lost. The ledger is restored from the copy in S3, once
 * to the end and once to a time.
 */
class RestoreDrillTest {
  private static final Duration PATIENCE = Duration.ofMinutes(2);
  private static final String EUR = " --ledger EUR --code 1";

  @TempDir Path folder;

  private final SigningKey operator = SigningKey.generate();
  private SeaweedFs s3;
  private TestCluster group;
  private Path operatorKey;
  private String approver;
  private int loadSent;

  @BeforeEach
  void startS3() throws IOException {
    s3 = SeaweedFs.start(folder.resolve("s3"));
  }

  @AfterEach
  void stopAll() {
    if (group != null) {
      group.close();
    }
    if (s3 != null) {
      s3.close();
    }
  }

  @Test
  void balancesPoliciesAndReceiptsHoldAtTheEndAndAtATime() throws Exception {
    startGroup("lost");
    underLoad(this::morning);
    pay("noon", "main", "load", "1").ok();
    String noon = get("/v1/transfers/noon").path("time").asText();
    JsonNode booksAtNoon = books();
    underLoad(this::afternoon);
    JsonNode booksAtTheEnd = books();
    loseEverything();

    restore("end").ok();
    startGroup("end");
    assertRestored(booksAtTheEnd, 2);
    assertThat(pay("late", "main", "load", "2").ok().out()).contains("exists");
    assertThat(cards("pay-out A EUR 50 --reference out-2").exits(1).err())
        .contains("restore confirm");
    group.close();

    assertThat(restore("noon", "--until", noon).exits(1).out())
        .contains("Discarded revocations", "bank-a", "400.00 EUR", "out-1", "--discard-later");
    assertThat(folder.resolve("noon/node-1")).doesNotExist();
    restore("noon", "--until", noon, "--discard-later").ok();
    startGroup("noon");
    assertRestored(booksAtNoon, 1);
    assertThat(pay("late", "main", "load", "3").ok().out()).contains("created");
    resumePayOuts();
  }

  /** Node 1 keeps the archive. Each life of the group has its own Cassandra, origin and archive. */
  private void startGroup(String life) throws Exception {
    Path keys = folder.resolve(life + "-log");
    TestNode.command("log", "key", "new", keys.toString(), "--origin", "drill/" + life).ok();
    Keyspace cassandra = SharedCassandra.keyspace();
    group =
        TestCluster.embed(
            folder.resolve(life),
            3,
            (number, node) -> {
              node.journal(cassandra).signed(operator).config(keys.resolve("log.conf"));
              if (number == 1) {
                node.set("archive.folder", folder.resolve(life).resolve("archive"))
                    .set("archive.interval", "300ms")
                    .set("archive.copy", s3.address(life))
                    .set(s3.settings());
              }
            });
    group.awaitLeader();
    operatorKey = group.node(2).operator().writeKey(folder.resolve(life + "-operator.pem"));
    await()
        .atMost(PATIENCE)
        .until(() -> group.node(2).operator().get("/v1/ledgers").statusCode() == 200);
  }

  private interface Work {
    void run() throws Exception;
  }

  private void underLoad(Work work) throws Exception {
    if (loadSent == 0) {
      run("ledger create EUR").ok();
      run("account create main" + EUR).ok();
      run("account create load" + EUR).ok();
    }
    SignedClient sender = group.node(3).operator();
    ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();
    Future<?> sending =
        load.scheduleWithFixedDelay(() -> send(sender), 0, 100, TimeUnit.MILLISECONDS);
    try {
      work.run();
      assertThat(sending).as("the load").isNotDone();
    } finally {
      load.shutdown();
      assertThat(load.awaitTermination(2, TimeUnit.MINUTES)).isTrue();
    }
  }

  private void send(SignedClient sender) {
    String transfer = SignedBanks.transfer("load-" + ++loadSent, "main", "load");
    try {
      assertThat(sender.result("/v1/transfers", transfer)).isIn("created", "exists");
    } catch (IOException | InterruptedException problem) {
      throw new AssertionError(problem);
    }
  }

  private void morning() throws Exception {
    SignedClient bank = group.node(2).banks().participant("bank-a", "submit", "read", "approve");
    bank.writeKey(folder.resolve("approver.pem"));
    approver = KeyIds.text(bank.key.id());
    run("account create vault --flags guarded" + EUR).ok();
    setPolicy(0, "500000");
    pay("large", "vault", "main", "2000");
    pay("invoice", "main", "load", "12.50").ok();
    run("transfer invoice --receipt " + folder.resolve("invoice.proof")).ok();
    String key = group.node(2).operator().get("/log/keys").body().lines().findFirst().orElseThrow();
    Files.writeString(folder.resolve("trust.txt"), "log " + key + "\nquorum none\n");

    cards("load " + CardTables.write(folder.resolve("tables"))).ok();
    run("account policy control --nobody").ok();
    cards(
            "bank load "
                + CardTables.statement(folder, 1, "0,00", "C1000,00NTRFA/funding", "1000,00"))
        .ok();
  }

  private void afternoon() throws Exception {
    cards("pay-out A EUR 400 --reference out-1").ok();
    setPolicy(1, "300000");
    SignedClient leaked = group.node(2).banks().key("bank-a", "submit");
    run("participant key revoke bank-a " + KeyIds.text(leaked.key.id())).ok();
    pay("late", "main", "load", "2").ok();
  }

  private void setPolicy(int replaces, String transferMax) throws IOException {
    String policy =
        """
        {"version": %d, "transfer_max": "%s", "approvers": ["%s"], "approvals": 1,
         "approvals_above": "100000", "change_approvals": 0}
        """
            .formatted(replaces, transferMax, approver);
    Path file = Files.writeString(folder.resolve("policy.json"), policy);
    run("account policy vault --set " + file).ok();
  }

  /** The copy must be complete while the nodes still run: that is what a hot backup is. */
  private void loseEverything() throws Exception {
    long height = get("/v1/transfers/late").path("height").asLong();
    String head = height + ":" + get("/v1/batches/" + height).path("hash").asText();
    await()
        .atMost(PATIENCE)
        .untilAsserted(
            () ->
                tallystick().run("verify", "--archive", s3.address("lost"), "--expect", head).ok());
    group.close();
    FileTree.remove(folder.resolve("lost"));
    FileTree.remove(folder.resolve("lost-log"));
  }

  private Ran restore(String life, Object... more) {
    List<Object> command = new ArrayList<>(List.of("restore", "--archive", s3.address("lost")));
    command.addAll(List.of("--data", folder.resolve(life).resolve("node-1")));
    command.addAll(List.of(more));
    return tallystick().run(command.toArray());
  }

  private void assertRestored(JsonNode books, int policyVersion) throws Exception {
    assertThat(books()).isNotEmpty().isEqualTo(books);
    assertThat(get("/v1/accounts/vault/policy").path("version").asInt()).isEqualTo(policyVersion);
    assertThat(pay("too-large", "vault", "main", "6000").text()).contains("transfer_max");
    Path key = folder.resolve("approver.pem");
    assertThat(run("account approve vault large --with " + key).ok().out()).contains("settled");

    // The old receipt is valid, and the restored ledger has its record in the same place.
    Path old = folder.resolve("invoice.proof");
    TestNode.command("receipt", "check", old.toString(), "--policy", folder + "/trust.txt").ok();
    Path fresh = folder.resolve("invoice-" + policyVersion + ".proof");
    run("transfer invoice --receipt " + fresh).ok();
    assertThat(recordAndIndex(fresh)).hasSize(2).isEqualTo(recordAndIndex(old));
    assertThat(group.node(1).status().path("public_log").asText()).contains("before as drill/lost");
  }

  /** All accounts, without the height at which they were read. */
  private JsonNode books() throws IOException, InterruptedException {
    JsonNode accounts = get("/v1/accounts?limit=1000").path("accounts");
    accounts.forEach(account -> ((ObjectNode) account).remove("height"));
    return accounts;
  }

  private static List<String> recordAndIndex(Path receipt) throws IOException {
    return Files.readAllLines(receipt).stream()
        .filter(line -> line.startsWith("extra ") || line.startsWith("index "))
        .map(
            line ->
                line.startsWith("extra ") ? withoutPath(line.substring("extra ".length())) : line)
        .toList();
  }

  /** The path to the ledger's own record grows with the tree. */
  private static String withoutPath(String extra) {
    return new String(Base64.getDecoder().decode(extra), StandardCharsets.UTF_8)
        .replaceAll("\"path\":\\[[^]]*]", "");
  }

  /** The bank has executed the forgotten order, so member A has 600 left, not 1,000. */
  private void resumePayOuts() throws Exception {
    SignedClient member = group.node(2).banks().key("bank-a", "submit", "read");
    Path memberKey = member.writeKey(folder.resolve("member.pem"));
    assertThat(
            group
                .node(2)
                .client("restore", "confirm", "--key", memberKey.toString())
                .exits(1)
                .err())
        .contains("operator");
    assertThat(cards("pay-out A EUR 400 --reference out-1").exits(1).err())
        .contains("restore confirm");

    cards("bank load " + CardTables.statement(folder, 2, "1000,00", "D400,00NTRFout-1", "600,00"));
    String item = cards("bank items --json").json().findValue("entry").asText();
    cards("bank assign " + item + " A").ok();
    assertThat(
            tallystick()
                .at(group.node(3).url())
                .signedBy(operatorKey)
                .run("restore", "confirm")
                .ok()
                .out())
        .contains("is confirmed");
    assertThat(cards("pay-out A EUR 601 --reference out-3").exits(1).err()).contains("600.00");
    cards("pay-out A EUR 600 --reference out-4").ok();
  }

  private Launcher tallystick() {
    return s3.given(Launcher.in(folder));
  }

  private Ran cards(String arguments) {
    return tallystick().at(group.node(2).url()).signedBy(operatorKey).line("cards " + arguments);
  }

  private Ran run(String arguments) {
    String[] words = (arguments + " --key " + operatorKey).split(" ");
    return Patience.command(() -> group.node(2).client(words));
  }

  private Ran pay(String id, String debit, String credit, String amount) {
    return run(
        "transfer submit --id %s --debit %s --credit %s --amount %s%s"
            .formatted(id, debit, credit, amount, EUR));
  }

  private JsonNode get(String path) throws IOException, InterruptedException {
    return SignedClient.json(group.node(2).operator().get(path));
  }
}

package io.tallystick.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tallystick.persistence.archive.PackStore;
import io.tallystick.persistence.file.DataFolderLock;
import io.tallystick.persistence.file.FileTree;
import io.tallystick.system.NodeSetup;
import io.tallystick.system.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a node does when its archive, a pack or its policies are not where it left them. */
@Tag("recovery")
class BackupTest {
  @TempDir Path folder;
  private Path archive;
  private Path policies;

  @BeforeEach
  void settleAndStop() throws Exception {
    archive = folder.resolve("mnt/archive");
    policies = folder.resolve("data/policies");
    try (TestNode node = setup().embed()) {
      node.create("/v1/ledgers", "{\"code\":\"EUR\"}");
      node.create("/v1/accounts", "{\"id\":\"b\",\"ledger\":\"EUR\",\"code\":1}");
      awaitMetric(node, "archive_age_seconds 0.0\n");
      node.create(
          "/v1/accounts",
          "{\"id\":\"vault\",\"ledger\":\"EUR\",\"code\":1,\"flags\":[\"guarded\"]}");
      setLimit(node, 0, 100);
      assertThat(pay(node, "first", 5)).contains("created");
    }
  }

  private NodeSetup setup() {
    return TestNode.in(folder.resolve("data"))
        .set("archive.folder", archive)
        .set("archive.interval", "100ms");
  }

  private static void setLimit(TestNode node, int version, int limit) throws Exception {
    String policy = "{\"version\":%d,\"transfer_max\":\"%d\"}".formatted(version, limit);
    assertThat(node.post("/v1/accounts/vault/policy", policy).statusCode()).isEqualTo(200);
  }

  private static String pay(TestNode node, String id, int amount) throws Exception {
    String transfer =
        """
        {"id":"%s","debit_account_id":"vault","credit_account_id":"b","amount":"%d","ledger":"EUR","code":1}
        """;
    return node.post("/v1/transfers", transfer.formatted(id, amount)).body();
  }

  private static void awaitMetric(TestNode node, String line) {
    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> assertThat(node.get("/metrics").body()).contains("\ntallystick_" + line));
  }

  private void assertArchivedDebits(String total) {
    assertThat(
            TestNode.command("verify", "--json", "--archive", archive.toString())
                .ok()
                .json()
                .findValuesAsText("debits_posted"))
        .containsExactly(total);
  }

  @Test
  void anAbsentDiskIsReportedAndGetsNothingUntilAnOperatorBeginsANewArchive() throws Exception {
    Files.move(folder.resolve("mnt"), folder.resolve("disk"));
    Path mountPoint = Files.createDirectory(folder.resolve("mnt"));
    try (TestNode node = setup().embed()) {
      assertThat(pay(node, "second", 5)).contains("created");
      awaitMetric(node, "archive_failing 1");
      assertThat(mountPoint).isEmptyDirectory();
      assertThat(TestNode.command("archive", "create", folder + "/disk/archive").exits(1).err())
          .contains("already has an archive");
      TestNode.command("archive", "create", archive.toString()).ok();
      awaitMetric(node, "archive_failing 0");
    }
    assertArchivedDebits("10");
    FileTree.remove(policies);
    try (TestNode node = setup().embed()) {
      assertThat(pay(node, "third", 5)).as("the new archive has the policy").contains("created");
    }
  }

  /** Permissions do not bind root, so the lock's file is what cannot be written. */
  @Test
  void anUnwritableArchiveIsReportedAndCatchesUpWithItsLostPack() throws Exception {
    Path lock = archive.resolve(DataFolderLock.LOCK_FILE);
    Files.delete(lock);
    Files.createDirectory(lock);
    try (TestNode node = setup().embed()) {
      assertThat(pay(node, "second", 5)).contains("created");
      awaitMetric(node, "archive_failing 1");
    }
    Files.delete(lock);
    Files.delete(archive.resolve(PackStore.name(1)));
    try (TestNode node = setup().embed()) {
      awaitMetric(node, "archive_repairs_total 1");
    }
    assertArchivedDebits("10");
  }

  @Test
  void aLostPolicyComesBackOnlyInTheVersionThatTheLedgerKnows() throws Exception {
    FileTree.remove(policies);
    try (TestNode node = setup().embed()) {
      assertThat(pay(node, "over", 101)).contains("policy_refused");
      assertThat(pay(node, "second", 5)).contains("created");
      awaitMetric(node, "policies_lost 0");
    }
    try (TestNode withoutArchive = TestNode.in(folder.resolve("data")).embed()) {
      setLimit(withoutArchive, 1, 10);
    }
    FileTree.remove(policies);
    try (TestNode node = setup().embed()) {
      awaitMetric(node, "policies_lost 1");
      assertThat(pay(node, "third", 50)).contains("policy_lost", "Version 2", "--file FILE");
      assertThat(pay(node, "second", 5)).contains("exists");
      setLimit(node, 0, 10);
      assertThat(pay(node, "third", 5)).contains("created");
    }
  }
}

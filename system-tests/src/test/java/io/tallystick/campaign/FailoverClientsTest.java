package io.tallystick.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.process.Waiting;
import io.tallystick.campaign.bench.NodeCheck;
import io.tallystick.campaign.history.Findings;
import io.tallystick.campaign.history.GuardedClient;
import io.tallystick.campaign.history.HistoryCheck;
import io.tallystick.campaign.history.LoadPlan;
import io.tallystick.campaign.history.LoadSession;
import io.tallystick.load.http.JsonClient;
import io.tallystick.protocol.Id;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The two loads of {@code load-tests/nodes} and their checks, on a node without faults. */
@Tag("campaigns")
final class FailoverClientsTest {
  private static final long WAIT_MS = 240_000;
  private static final long LIMIT = 2;

  private final Findings findings = new Findings();

  @Test
  void bulkTransfersAreCheckedInPartsThatAreThenForgotten(@TempDir Path folder) throws IOException {
    Path data = folder.resolve("data");
    Path record = folder.resolve("requests.rec");
    try (TestNode node = TestNode.in(data).embed();
        LoadSession load = new LoadSession(plan(node, 10), record, findings, 1)) {
      HistoryCheck history = HistoryCheck.ofGroup(record, findings, false);
      load.start(2, 200);
      for (int part = 1; part <= 2; part++) {
        load.availability().begin(System.nanoTime());
        load.resume();
        await(() -> load.availability().firstNewNanos().isPresent());
        load.quiesce("part " + part);
        new NodeCheck(findings).awaitCaughtUp("part " + part, node.url(), false);
        history.check(data, node.url());
        history.forgetTransfers();
      }
      load.checkNoRowRefused();
      assertThat(findings.kept()).isEmpty();
      assertThat(history.createdTransfers())
          .isPositive()
          .isEqualTo(10 * (load.count("bodies") - 1));
    }
  }

  @Test
  void aGuardedAccountIsDebitedUpToItsLimit(@TempDir Path folder) throws IOException {
    Path data = folder.resolve("data");
    Path record = folder.resolve("requests.rec");
    try (TestNode node = TestNode.in(data).embed();
        LoadSession session = new LoadSession(plan(node, 1), record, findings, 1)) {
      GuardedClient load = session.guarded(1);
      Id account = load.accounts().get(0);
      try (load;
          JsonClient client = new JsonClient(node.url())) {
        String policy =
            "{\"version\":0,\"windows\":[{\"seconds\":86400,\"amount_max\":\"" + LIMIT + "\"}]}";
        assertThat(client.post("/v1/accounts/" + account.toHex() + "/policy", policy).status())
            .isEqualTo(200);
        load.availability(0).begin(System.nanoTime());
        load.start(200, tight -> true);
        await(
            () ->
                session.count("http.422") > 0 && load.availability(0).firstNewNanos().isPresent());
      }
      session.checkNoRowRefused();
      new NodeCheck(findings).awaitCaughtUp("at the end", node.url(), false);
      HistoryCheck history = HistoryCheck.ofGroup(record, findings, true);
      history.check(data, node.url());
      assertThat(findings.kept()).isEmpty();
      assertThat(history.debitsPosted(account)).isBetween(1L, LIMIT);
    }
  }

  /** Waits longer for responses than a measurement does, since the machine may be busy. */
  private static LoadPlan plan(TestNode node, int rows) {
    return new LoadPlan(List.of(node.url()), true, WAIT_MS, 25, rows, Optional.empty());
  }

  private void await(BooleanSupplier holds) {
    assertThat(Waiting.until(holds, WAIT_MS)).as(() -> findings.kept().toString()).isTrue();
  }
}

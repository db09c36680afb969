package io.tallystick.campaign.fault;

import io.tallystick.api.status.StatusDocument;
import io.tallystick.base.process.NodeProcess;
import io.tallystick.campaign.history.HistoryCheck;
import io.tallystick.campaign.history.LoadSession;
import io.tallystick.campaign.history.NodeClients;
import io.tallystick.client.LedgerClient;
import io.tallystick.load.process.ProcFs;
import io.tallystick.load.process.Programs;
import io.tallystick.load.process.Sleep;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/**
 * Suspends Cassandra (SIGSTOP) under load. Settlement must continue and the lag must be reported;
 * after SIGCONT everything must be journalled.
 */
final class CassandraPaused implements FaultCase {

  @Override
  public List<FaultResult> run(FaultBench bench, Path folder) throws IOException {

    Path data = folder.resolve("data");
    Path record = folder.resolve("requests.rec");
    List<FaultResult> results = new ArrayList<>();
    try (NodeProcess node = bench.start(data);
        LoadSession session = bench.load(node, record);
        LedgerClient client = NodeClients.of(node.url())) {
      Sleep.forMs(bench.options().seconds * 1_000L);
      OptionalLong cassandra = ProcFs.cassandraOf(node.pid());
      if (cassandra.isEmpty()) {
        bench.findings().add("the node has no Cassandra process to suspend");
        return results;
      }
      results.add(pause(bench, client, session, cassandra.getAsLong()));
      session.quiesce(folder.getFileName().toString());
      results.add(catchUp(bench, node, client));
      new HistoryCheck(record, bench.findings(), false).check(data, node.url());
      bench.nodeCheck().stop(node);
    }
    results.forEach(bench::print);
    return results;
  }

  private static FaultResult pause(
      FaultBench bench, LedgerClient client, LoadSession session, long cassandra)
      throws IOException {
    String what = "Cassandra suspended for " + bench.options().pausedSeconds + " s";
    StatusDocument before = status(client);
    Programs.freeze(cassandra);
    StatusDocument during;
    try {
      Sleep.forMs(bench.options().pausedSeconds * 1_000L);
      during = status(client);
    } finally {
      Programs.thaw(cassandra);
    }
    long settled = during.settledHeight() - before.settledHeight();
    long journalled = during.journalledHeight() - before.journalledHeight();
    String detail =
        String.format(
            Locale.ROOT,
            "%,d batches settled, %,d journalled meanwhile; lag %,d batches, %,d bytes; %d"
                + " responses of 503; journal: %s",
            settled,
            journalled,
            during.journalLagBatches(),
            during.journalLagBytes(),
            session.count("http.503"),
            during.journal());
    boolean good = settled > 0 && during.journalLagBatches() > 0;
    if (!good) {
      bench.findings().add(what + ": " + detail);
    }
    return new FaultResult(what, good ? FaultResult.WENT_ON : FaultResult.WRONG, detail);
  }

  private static StatusDocument status(LedgerClient client) {
    return StatusDocument.of(client.api().get("/v1/status"));
  }

  private static FaultResult catchUp(FaultBench bench, NodeProcess node, LedgerClient client)
      throws IOException {
    String what = "Cassandra resumed";
    long before = bench.findings().count();
    long passedMs = bench.nodeCheck().awaitCaughtUp(what, node.url(), true);
    return new FaultResult(
        what,
        bench.findings().count() == before ? FaultResult.REPAIRED : FaultResult.WRONG,
        String.format(
            Locale.ROOT,
            "journalled through %,d after %,d ms",
            status(client).journalledHeight(),
            passedMs));
  }
}

package io.tallystick.load.compare;

import io.tallystick.load.process.Programs;
import io.tallystick.persistence.file.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A new PostgreSQL with pgbench, its own load generator: prepared statements, one round trip per
 * transaction.
 *
 * @param folder contains the server's data while it runs
 */
record PostgresPeer(CompareOptions options, long seed, PostgresPrograms programs, Path folder)
    implements PeerBench.Measurement {
  /**
   * One connection writes transfers while the other writes accounts. Of one to three connections,
   * this was the fastest with many accounts on two cores.
   */
  private static final int CONNECTIONS_BATCHED = 2;

  private static final int CONNECTIONS_SINGLE = 64;
  private static final String LOG = "latency";

  @Override
  public PeerRun measure(Workload workload, int repetition) throws IOException {
    return measure(
        workload, repetition, "--time=" + options.warmUpSeconds, "--time=" + options.seconds);
  }

  /** The lengths of the warm-up and of the run are options of pgbench. */
  PeerRun measure(Workload workload, int repetition, String warmUp, String length)
      throws IOException {
    PgBenchOutput measured;
    PgBenchLog latencies;
    try (PostgresServer server = PostgresServer.start(programs, folder)) {
      prepare(server, workload);
      Path script = folder.resolve("script.sql");
      Files.writeString(
          script, PostgresServer.resource(workload.batched() ? "batched.sql" : "single.sql"));
      PgBenchOutput warm =
          load(server, workload, script, warmUp, List.of("--random-seed=" + seed(0)));
      // Avoid a checkpoint during the run: after one, every changed page is first written to the
      // log completely.
      measured =
          load(
              server,
              workload,
              script,
              length,
              List.of(
                  "--random-seed=" + seed(repetition),
                  "--log",
                  "--log-prefix=" + folder.resolve(LOG)));
      latencies = PgBenchLog.read(folder, LOG);
      check(server, workload, warm, measured);
    }
    FileTree.remove(folder);
    return new PeerRun(
        Peer.POSTGRESQL,
        workload,
        repetition,
        measured.perSecond() * workload.rows(),
        latencies.percentileMs(50),
        latencies.percentileMs(99),
        connections(workload));
  }

  private static void prepare(PostgresServer server, Workload workload) throws IOException {
    server.query(PostgresServer.resource("schema.sql"));
    server.query(
        "INSERT INTO accounts (id) SELECT generate_series(1, " + workload.accounts() + ")");
    server.query("VACUUM ANALYZE accounts");
    server.query("CHECKPOINT");
  }

  /** Ids are derived from the seed, so the measured run needs a different one from the warm-up. */
  private int seed(int run) {
    return Math.floorMod(seed * 1_000 + run, Integer.MAX_VALUE);
  }

  private static int connections(Workload workload) {
    return workload.batched() ? CONNECTIONS_BATCHED : CONNECTIONS_SINGLE;
  }

  private PgBenchOutput load(
      PostgresServer server, Workload workload, Path script, String length, List<String> more)
      throws IOException {
    int connections = connections(workload);
    int threads = Math.min(connections, Runtime.getRuntime().availableProcessors());
    List<String> arguments = new ArrayList<>(List.of("--no-vacuum", "--protocol=prepared"));
    arguments.addAll(more);
    arguments.addAll(
        List.of(
            "--file=" + script,
            "--define=rows=" + workload.rows(),
            "--define=accounts=" + workload.accounts(),
            "--client=" + connections,
            "--jobs=" + threads,
            length,
            "--host=" + server.host(),
            "--username=postgres",
            "postgres"));
    return PgBenchOutput.of(
        Programs.run(programs.command("pgbench", arguments).toArray(new String[0])));
  }

  /**
   * Checks that all acknowledged transfers exist, and that both sides of the accounts equal their
   * total.
   */
  static void check(
      PostgresServer server, Workload workload, PgBenchOutput warm, PgBenchOutput measured)
      throws IOException {
    PeerCheck.same(
        Peer.POSTGRESQL,
        "the number of failed transactions",
        Long.toString(warm.failed() + measured.failed()),
        "0");
    PeerCheck.same(
        Peer.POSTGRESQL,
        "the number of transfers",
        server.query("SELECT count(*) FROM transfers"),
        Long.toString((warm.transactions() + measured.transactions()) * workload.rows()));
    String moved = server.query("SELECT coalesce(sum(amount), 0) FROM transfers");
    for (String side : List.of("debits_posted", "credits_posted")) {
      PeerCheck.same(
          Peer.POSTGRESQL,
          "the sum of " + side,
          server.query("SELECT sum(" + side + ") FROM accounts"),
          moved);
    }
  }
}

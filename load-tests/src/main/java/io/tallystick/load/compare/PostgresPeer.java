package io.tallystick.load.compare;

import io.tallystick.persistence.file.FileTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A new PostgreSQL with pgbench, its own load generator: prepared statements, one round trip per
 * transaction.
 */
final class PostgresPeer implements PeerBench.Measurement {
  /**
   * One connection writes transfers while the other writes accounts. Of one to three connections,
   * this was the fastest with many accounts on two cores.
   */
  private static final int CONNECTIONS_BATCHED = 2;

  private static final int CONNECTIONS_SINGLE = 64;
  private static final String LOG = "latency";

  private record Load(Workload workload, int repetition, String warmUp, String length) {}

  private record Outputs(PgBenchOutput warm, PgBenchOutput measured) {}

  private final CompareOptions options;
  private final long seed;
  private final PostgresPrograms programs;
  private final Path folder;

  /**
   * @param folder contains the server's data while it runs
   */
  PostgresPeer(CompareOptions options, long seed, PostgresPrograms programs, Path folder) {
    this.options = options;
    this.seed = seed;
    this.programs = programs;
    this.folder = folder;
  }

  @Override
  public PeerRun measure(Workload workload, int repetition) throws IOException {
    return measure(
        workload,
        repetition,
        "--time=" + options.warmUpSeconds(workload),
        "--time=" + options.seconds);
  }

  /** The lengths of the warm-up and of the run are options of pgbench. */
  PeerRun measure(Workload workload, int repetition, String warmUp, String length)
      throws IOException {
    Load load = new Load(workload, repetition, warmUp, length);
    PgBenchOutput measured = workload.replicated() ? onThreeServers(load) : onOneServer(load);
    PgBenchLog latencies = PgBenchLog.read(folder, LOG);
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

  private PgBenchOutput onOneServer(Load load) throws IOException {
    try (PostgresServer server = PostgresServer.start(programs, folder)) {
      prepare(server, load.workload);
      String script =
          PostgresServer.resource(load.workload.batched() ? "batched.sql" : "single.sql");
      Outputs outputs = drive(load, server.connection(), script);
      check(server, load.workload, outputs.warm, outputs.measured);
      return outputs.measured;
    }
  }

  private PgBenchOutput onThreeServers(Load load) throws IOException {
    try (ReplicatedPostgres group = ReplicatedPostgres.start(programs, folder)) {
      prepare(group.primary(), load.workload);
      String script =
          PostgresServer.resource("record-connection.sql") + PostgresServer.resource("single.sql");
      Outputs outputs = drive(load, group.callersConnection(), script);
      group.check();
      check(group.primary(), load.workload, outputs.warm, outputs.measured);
      for (PostgresServer standby : group.standbys()) {
        check(standby, load.workload, outputs.warm, outputs.measured);
      }
      return outputs.measured;
    }
  }

  /**
   * No checkpoint separates the warm-up from the run: after one, every changed page is first
   * written to the log completely.
   */
  private Outputs drive(Load load, String connection, String script) throws IOException {
    String file = "--file=" + Files.writeString(folder.resolve("script.sql"), script);
    PgBenchOutput warm =
        pgbench(load.workload, connection, List.of(file, load.warmUp, "--random-seed=" + seed(0)));
    PgBenchOutput measured =
        pgbench(
            load.workload,
            connection,
            List.of(
                file,
                load.length,
                "--random-seed=" + seed(load.repetition),
                "--log",
                "--log-prefix=" + folder.resolve(LOG)));
    return new Outputs(warm, measured);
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

  private PgBenchOutput pgbench(Workload workload, String connection, List<String> more)
      throws IOException {
    int connections = connections(workload);
    int threads = Math.min(connections, Runtime.getRuntime().availableProcessors());
    List<String> arguments = new ArrayList<>(List.of("--no-vacuum", "--protocol=prepared"));
    arguments.addAll(more);
    arguments.addAll(
        List.of(
            "--define=recorded=0",
            "--define=rows=" + workload.rows(),
            "--define=accounts=" + workload.accounts(),
            "--client=" + connections,
            "--jobs=" + threads,
            connection));
    return PgBenchOutput.of(programs.run("pgbench", arguments));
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

package io.tallystick.load.compare;

import io.tallystick.base.process.Ports;
import io.tallystick.base.process.Waiting;
import io.tallystick.config.tls.DevCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A PostgreSQL primary with two streaming standbys, of which one must flush each commit. Callers
 * and standbys reach it over TLS with client certificates. This gives an acknowledged transfer the
 * same protection as three nodes do, but has no automatic failover.
 */
final class ReplicatedPostgres implements AutoCloseable {
  private static final int STANDBYS = 2;
  private static final long CATCH_UP_MS_MAX = 120_000;

  private static final String REPLICATION =
      """
      SELECT string_agg(
        concat_ws(' ', application_name, state, sync_state, version, substring(client_dn FROM 'CN=[^/,]*')),
        ', ' ORDER BY application_name)
      FROM pg_stat_replication JOIN pg_stat_ssl USING (pid)""";

  private static final String BOTH_CONFIRM =
      "standby_1 streaming quorum TLSv1.3 CN=node-2, standby_2 streaming quorum TLSv1.3 CN=node-3";

  private static final String SENDERS =
      "SELECT string_agg(pid::text, ', ' ORDER BY pid) FROM pg_stat_replication";

  private final PostgresPrograms programs;
  private final Path folder;
  private final Path tls;
  private final int port = Ports.freeRange(0, 1 + STANDBYS);

  /** The primary first. */
  private final List<PostgresServer> servers = new ArrayList<>();

  /** The primary's processes for the standbys; a standby that reconnects gets a new one. */
  private String senders;

  private ReplicatedPostgres(PostgresPrograms programs, Path folder) {
    this.programs = programs;
    this.folder = folder;
    this.tls = folder.resolve("tls");
  }

  /** Starts all three servers in a new folder, and waits until both standbys confirm commits. */
  static ReplicatedPostgres start(PostgresPrograms programs, Path folder) throws IOException {
    ReplicatedPostgres group = new ReplicatedPostgres(programs, folder);
    try {
      group.startServers();
      return group;
    } catch (IOException | RuntimeException failed) {
      group.close();
      throw failed;
    }
  }

  private void startServers() throws IOException {
    programs.makeFolder(folder);
    new DevCertificates().make(tls, 1 + STANDBYS, List.of());
    programs.own(tls);
    Path home = folder.resolve("primary");
    Path data = PostgresServer.initialise(programs, home);
    for (String file : List.of("pg_hba.conf", "pg_ident.conf")) {
      Files.writeString(data.resolve(file), PostgresServer.resource(file));
    }
    launch(home);
    for (int standby = 1; standby <= STANDBYS; standby++) {
      startStandby("standby_" + standby, "node-" + (standby + 1));
    }
    awaitResult(primary(), "the state of the standbys", REPLICATION, BOTH_CONFIRM);
    senders = primary().query(SENDERS);
    primary().query("CREATE TABLE connections (ssl boolean, version text, client_dn text)");
  }

  private void startStandby(String name, String certificate) throws IOException {
    Path home = folder.resolve(name);
    programs.makeFolder(home);
    programs.run(
        "pg_basebackup",
        List.of(
            "--dbname=" + connection(certificate) + " application_name=" + name,
            "--pgdata=" + PostgresServer.data(home),
            "--checkpoint=fast",
            "--create-slot",
            "--slot=" + name,
            "--write-recovery-conf"));
    launch(home);
  }

  private void launch(Path home) throws IOException {
    Path own = tls.resolve("node-" + (servers.size() + 1));
    String settings =
        PostgresServer.resource("replicated.conf")
            + "ssl_cert_file = '%s'\nssl_key_file = '%s'\nssl_ca_file = '%s'\n"
                .formatted(own.resolve("tls.crt"), own.resolve("tls.key"), own.resolve("ca.crt"));
    servers.add(PostgresServer.launch(programs, home, port + servers.size(), settings));
  }

  PostgresServer primary() {
    return servers.get(0);
  }

  List<PostgresServer> standbys() {
    return List.copyOf(servers.subList(1, servers.size()));
  }

  /** The connection string with which a caller reaches the primary. */
  String callersConnection() {
    return connection("client") + " dbname=postgres";
  }

  private String connection(String certificate) {
    Path own = tls.resolve(certificate);
    return "host=127.0.0.1 port=%s user=postgres sslmode=verify-full".formatted(port)
        + " sslcert='%s' sslkey='%s' sslrootcert='%s'"
            .formatted(own.resolve("tls.crt"), own.resolve("tls.key"), own.resolve("ca.crt"));
  }

  /**
   * Checks that both standbys have been confirming commits since the start, and that the callers
   * which ran {@code record-connection.sql} had certificates. Returns once both standbys have
   * replayed everything.
   */
  void check() throws IOException {
    same("the state of the standbys", REPLICATION, BOTH_CONFIRM);
    same("the list of processes that serve the standbys", SENDERS, senders);
    same("synchronous_commit", "SHOW synchronous_commit", "on");
    same(
        "the security of the callers' connections",
        "SELECT DISTINCT ssl, version, substring(client_dn FROM 'CN=[^/,]*') FROM connections",
        "t|TLSv1.3|CN=client");
    String end = primary().query("SELECT pg_current_wal_flush_lsn()");
    for (PostgresServer standby : standbys()) {
      awaitResult(
          standby,
          "whether a standby has replayed the log",
          "SELECT pg_last_wal_replay_lsn() >= '" + end + "'",
          "t");
    }
  }

  private void same(String what, String statement, String expected) throws IOException {
    PeerCheck.same(Peer.POSTGRESQL, what, primary().query(statement), expected);
  }

  private static void awaitResult(
      PostgresServer server, String what, String statement, String expected) throws IOException {
    Waiting.until(() -> server.returns(statement, expected), CATCH_UP_MS_MAX);
    PeerCheck.same(Peer.POSTGRESQL, what, server.query(statement), expected);
  }

  /** The primary stops first, since it sends its last records to the standbys. */
  @Override
  public void close() throws IOException {
    for (PostgresServer server : servers) {
      server.close();
    }
  }
}

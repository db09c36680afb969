package io.tallystick.load.compare;

import io.tallystick.base.process.Waiting;
import io.tallystick.load.error.LoadError;
import io.tallystick.load.process.Programs;
import io.tallystick.load.process.Required;
import io.tallystick.persistence.file.FileTree;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A separate PostgreSQL in a new folder, with the settings of {@code compare/postgresql.conf}.
 * Unless further settings open a port, it only listens on a socket in a folder of its own.
 */
final class PostgresServer implements AutoCloseable {
  private static final String SUPERUSER = "postgres";
  private static final int DEFAULT_PORT = 5432;
  private static final long READY_MS_MAX = 60_000;
  private static final long STOP_SECONDS_MAX = 120;

  /** Linux limits a socket's path to 107 bytes (unix(7)), including its name. */
  private static final int SOCKET_FOLDER_CHARS_MAX = 85;

  private final PostgresPrograms programs;
  private final Path sockets;
  private final int port;
  private final Path log;
  private final Process process;
  private final Thread onExit = new Thread(this::abandon, "kill-postgresql");

  private PostgresServer(
      PostgresPrograms programs, Path sockets, int port, Path log, Process process) {
    this.programs = programs;
    this.sockets = sockets;
    this.port = port;
    this.log = log;
    this.process = process;
  }

  /** Creates a database cluster in a new folder and starts it. */
  static PostgresServer start(PostgresPrograms programs, Path folder) throws IOException {
    initialise(programs, folder);
    return launch(programs, folder, DEFAULT_PORT, "");
  }

  /** The data directory of the server in this folder. */
  static Path data(Path folder) {
    return folder.resolve("data");
  }

  /** Creates a database cluster in a new folder, and returns its data directory. */
  static Path initialise(PostgresPrograms programs, Path folder) throws IOException {
    programs.makeFolder(folder);
    Path data = data(folder);
    programs.run(
        "initdb",
        List.of(
            "--pgdata=" + data,
            "--no-locale",
            "--encoding=UTF8",
            "--auth=trust",
            "--username=" + SUPERUSER));
    return data;
  }

  /**
   * Starts the database cluster in a folder.
   *
   * @param settings lines that override those of {@code postgresql.conf}
   */
  static PostgresServer launch(PostgresPrograms programs, Path folder, int port, String settings)
      throws IOException {
    Path data = data(folder);
    Path sockets = Files.createTempDirectory("pg");
    Required.that(
        sockets.toString().length() <= SOCKET_FOLDER_CHARS_MAX,
        LoadError.PATH_TOO_LONG,
        "a socket cannot be in " + sockets);
    programs.makeFolder(sockets);
    Files.writeString(
        data.resolve("postgresql.conf"),
        resource("postgresql.conf")
            + settings
            + "port = %s\nunix_socket_directories = '%s'\n".formatted(port, sockets));
    Path log = folder.resolve("postgresql.log");
    Process process =
        new ProcessBuilder(programs.command("postgres", List.of("-D", data.toString())))
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(log.toFile())
            .start();
    PostgresServer server = new PostgresServer(programs, sockets, port, log, process);
    Runtime.getRuntime().addShutdownHook(server.onExit);
    server.awaitReady();
    return server;
  }

  private void awaitReady() {
    boolean ready =
        Waiting.until(() -> !process.isAlive() || returns("SELECT 1", "1"), READY_MS_MAX)
            && process.isAlive();
    if (!ready) {
      kill();
      throw LoadError.POSTGRESQL_NOT_READY.error("PostgreSQL did not start; see " + log);
    }
  }

  /** False also while the server accepts no connections. */
  boolean returns(String statement, String result) {
    try {
      return query(statement).equals(result);
    } catch (IOException notYet) {
      return false;
    }
  }

  /**
   * Runs a statement and returns its result, columns separated by {@code |}; fails with
   * PostgreSQL's error message.
   */
  String query(String statement) throws IOException {
    return programs
        .run(
            "psql",
            List.of("-X", "-q", "-A", "-t", "-v", "ON_ERROR_STOP=1", "-c", statement, connection()))
        .strip();
  }

  /** The connection string for its socket. */
  String connection() {
    return "host='%s' port=%s user=%s dbname=postgres".formatted(sockets, port, SUPERUSER);
  }

  /** Reads a file of {@code compare/} from the class path. */
  static String resource(String name) throws IOException {
    try (InputStream in = PostgresServer.class.getResourceAsStream("/compare/" + name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** On Ctrl-C during a run: the socket's folder is not removed with the run's own. */
  private void abandon() {
    kill();
    try {
      FileTree.remove(sockets);
    } catch (IOException left) {
      System.err.println("cannot remove " + sockets + ": " + left);
    }
  }

  private void kill() {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    process.destroyForcibly();
  }

  /** Stops the server like {@code pg_ctl stop -m fast}. */
  @Override
  public void close() throws IOException {
    if (process.isAlive()) {
      Programs.run("kill", "-INT", Long.toString(process.pid()));
    }
    try {
      if (!process.waitFor(STOP_SECONDS_MAX, TimeUnit.SECONDS)) {
        kill();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      kill();
    }
    Runtime.getRuntime().removeShutdownHook(onExit);
    FileTree.remove(sockets);
  }
}

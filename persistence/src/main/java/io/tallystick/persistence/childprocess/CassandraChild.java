package io.tallystick.persistence.childprocess;

import io.tallystick.base.DaemonThreads;
import io.tallystick.base.TallystickException;
import io.tallystick.base.process.CassandraJava;
import io.tallystick.persistence.error.PersistenceError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running Cassandra child process. It ends when this process ends, for whatever reason. If it
 * exits by itself, it is restarted on the same ports after 1, 2, 4, … at most 30 s.
 *
 * <p>Errors of {@link #start}, and of {@link #begin} if detected before the process is launched:
 * {@code cassandra_jars_missing}, {@code java_17_missing}, {@code cassandra_folder_in_use}, {@code
 * cassandra_folder_foreign}, {@code cassandra_folder_version}, {@code cassandra_folder_unusable},
 * {@code cassandra_port_in_use}, {@code cassandra_orphan}, {@code disk_full}, {@code
 * out_of_memory}, {@code cassandra_start_failed}.
 */
public final class CassandraChild implements AutoCloseable {
  /** The data centre name that SimpleSnitch reports. */
  public static final String DATACENTER = "datacenter1";

  private static final int PORT_TRIES_MAX = 3;
  private static final long RESTART_MS_MIN = 1_000;
  private static final long RESTART_MS_MAX = 30_000;
  private static final Logger LOG = LoggerFactory.getLogger(CassandraChild.class);

  private final CassandraChildSettings settings;
  private final ChildFolder folder;
  private final List<Path> classPath;
  private final Path java;
  private final ClassArchive archive;
  private final RandomGenerator random;
  private final ScheduledExecutorService restarts;

  private volatile ChildPorts ports;
  private volatile ChildProcess child;
  private volatile boolean closing;
  private volatile String trouble = "";
  private final CountDownLatch up = new CountDownLatch(1);
  private long restartMs = RESTART_MS_MIN;

  private CassandraChild(CassandraChildSettings settings, ChildFolder folder, List<Path> jars)
      throws IOException {
    this.settings = settings;
    this.folder = folder;
    this.java = CassandraJava.onThisMachine().require().executable();
    this.archive = new ClassArchive(folder, java, jars);
    this.classPath = Stream.concat(Stream.of(archive.mainJar()), jars.stream()).toList();
    this.random = new Random();
    this.restarts =
        Executors.newSingleThreadScheduledExecutor(new DaemonThreads("cassandra-child-restart"));
  }

  /** Starts a child, after ending any orphan, and returns once CQL responds. */
  public static CassandraChild start(CassandraChildSettings settings, StartProgress progress) {
    List<Path> jars = CassandraJars.find(settings.jars());
    ChildFolder folder = ChildFolder.open(settings.folder());
    CassandraChild started = null;
    try {
      started = new CassandraChild(settings, folder, jars);
      started.comeUp(progress);
      return started;
    } catch (IOException | RuntimeException | InterruptedException e) {
      if (started == null) {
        folder.close();
      } else {
        started.close();
      }
      throw asFailure(e, folder);
    }
  }

  /**
   * Like {@link #start}, but returns at once and starts the child in the background, with retries.
   * {@link #awaitUp} waits for it; {@link #trouble} describes its state.
   *
   * @param progress called on another thread
   */
  public static CassandraChild begin(CassandraChildSettings settings, StartProgress progress) {
    List<Path> jars = CassandraJars.find(settings.jars());
    ChildFolder folder = ChildFolder.open(settings.folder());
    try {
      CassandraChild begun = new CassandraChild(settings, folder, jars);
      begun.trouble = "is starting";
      begun.restarts.execute(() -> begun.tryToComeUp(progress));
      return begun;
    } catch (IOException | RuntimeException e) {
      folder.close();
      throw asFailure(e, folder);
    }
  }

  /** First launch: ends any orphan, and retries until ports are free. */
  private void comeUp(StartProgress progress) throws IOException, InterruptedException {
    endOrphan(folder, progress);
    launchOnFreePorts(progress);
    up.countDown();
    restartWhenItEnds();
  }

  private static TallystickException asFailure(Exception e, ChildFolder folder) {
    if (e instanceof InterruptedException) {
      Thread.currentThread().interrupt();
    }
    return e instanceof TallystickException known
        ? known
        : PersistenceError.CASSANDRA_START_FAILED.error(
            "The Cassandra child in " + folder.root() + " did not start: " + e, e);
  }

  private static void endOrphan(ChildFolder folder, StartProgress progress) {
    Optional<ProcessHandle> orphan =
        OrphanProcess.find(folder.run("child.properties"), folder.root());
    if (orphan.isPresent()) {
      LOG.info("Ending process {}, left by an earlier node", orphan.get().pid());
      progress.at(StartProgress.Phase.ENDING_ORPHAN, 0);
      OrphanProcess.end(orphan.get());
    }
  }

  private void launchOnFreePorts(StartProgress progress) throws IOException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      ports = ChildPorts.choose(settings, folder.run("ports.properties"), random);
      try {
        launch(progress);
        ports.write(folder.run("ports.properties"));
        return;
      } catch (TallystickException e) {
        if (!e.is(PersistenceError.CASSANDRA_PORT_IN_USE) || attempt == PORT_TRIES_MAX) {
          throw e;
        }
        LOG.info("A port was taken in the meantime; trying others");
        Files.deleteIfExists(folder.log());
      }
    }
  }

  private void launch(StartProgress progress) throws IOException, InterruptedException {
    ChildConfiguration.write(
        folder, settings, ports, classPath, archive.option(settings.sharedArchive()));
    child = ChildProcess.launch(folder, ports, java);
    try {
      child.awaitReady(settings.startTimeoutMs(), progress);
      trouble = "";
    } catch (TallystickException | InterruptedException e) {
      child.process().destroyForcibly().waitFor(settings.stopTimeoutMs(), TimeUnit.MILLISECONDS);
      throw e;
    }
  }

  private void restartWhenItEnds() {
    child
        .process()
        .onExit()
        .thenAccept(
            ended -> {
              if (!closing && settings.restartOnExit()) {
                trouble = "exited with status " + ended.exitValue() + "; restarting it";
                LOG.warn("The Cassandra child {}", trouble);
                restarts.schedule(this::restart, restartMs, TimeUnit.MILLISECONDS);
              }
            });
  }

  private void restart() {
    tryToComeUp(StartProgress.SILENT);
  }

  /** Runs only on the restart thread; schedules a retry after a failure. */
  private void tryToComeUp(StartProgress progress) {
    if (closing) {
      return;
    }
    try {
      if (up.getCount() > 0) {
        comeUp(progress);
        LOG.info("The Cassandra child is up");
      } else {
        folder.checkSpace();
        folder.emptyTemporary();
        launch(progress);
        LOG.info("The Cassandra child is up again");
        restartWhenItEnds();
      }
      restartMs = RESTART_MS_MIN;
    } catch (IOException | RuntimeException e) {
      restartMs = Math.min(2 * restartMs, RESTART_MS_MAX);
      trouble = "does not start: " + e.getMessage();
      if (!closing) {
        LOG.warn("The Cassandra child does not start; retrying in {} ms: {}", restartMs, e + "");
        restarts.schedule(this::restart, restartMs, TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Waits until it has responded for the first time.
   *
   * @return false after a timeout
   */
  public boolean awaitUp(long timeoutMs) throws InterruptedException {
    return up.await(timeoutMs, TimeUnit.MILLISECONDS);
  }

  /**
   * The CQL address; it never changes after the first response.
   *
   * @throws TallystickException UNAVAILABLE {@code cassandra_unreachable} before that
   */
  public InetSocketAddress contactPoint() {
    if (up.getCount() > 0) {
      throw PersistenceError.CASSANDRA_UNREACHABLE.error("The Cassandra child " + trouble);
    }
    return new InetSocketAddress(InetAddress.getLoopbackAddress(), ports.nativePort());
  }

  /** Process id of the current child. */
  public long pid() {
    return child.process().pid();
  }

  public boolean isAlive() {
    return child.process().isAlive();
  }

  /** Description of a current problem for the status page; empty if there is none. */
  public String trouble() {
    return trouble;
  }

  public Path log() {
    return folder.log();
  }

  /** Stops the child: SIGTERM, a bounded wait, then SIGKILL. Idempotent. */
  @Override
  public void close() {
    closing = true;
    restarts.shutdownNow();
    boolean interrupted = false;
    try {
      restarts.awaitTermination(settings.stopTimeoutMs(), TimeUnit.MILLISECONDS);
      if (child != null && child.stop(settings.stopTimeoutMs())) {
        archive.keep();
        Files.deleteIfExists(folder.run("child.properties"));
      }
    } catch (InterruptedException e) {
      interrupted = true;
      child.process().destroyForcibly();
    } catch (IOException e) {
      LOG.warn("After stopping the Cassandra child: {}", e.toString());
    }
    archive.close();
    folder.close();
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Removes a child's folder with all its data, after ending any orphan. Does nothing if the folder
   * is missing; refuses one that is in use or was not written by a child, like {@link #start}.
   */
  public static void removeFolder(Path path) {
    Path root = path.toAbsolutePath().normalize();
    if (!Files.exists(root)) {
      return;
    }
    try {
      ChildFolder.removable(root);
      OrphanProcess.find(root.resolve("run/child.properties"), root).ifPresent(OrphanProcess::end);
      ChildFolder.removeTree(root);
    } catch (IOException e) {
      throw PersistenceError.CASSANDRA_FOLDER_UNUSABLE.error(
          "The folder " + root + " cannot be removed: " + e, e);
    }
  }
}

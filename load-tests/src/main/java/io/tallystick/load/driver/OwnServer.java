package io.tallystick.load.driver;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.base.process.Launcher;
import io.tallystick.base.process.NodeProcess;
import io.tallystick.config.tls.DevCertificates;
import io.tallystick.load.process.GroupPlan;
import io.tallystick.load.process.Network;
import io.tallystick.load.process.NodeGroup;
import io.tallystick.load.process.RunFiles;
import io.tallystick.load.process.RunFolder;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.PublicKeyInfo;
import io.tallystick.protocol.key.SigningKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A temporary node or group for a run, with its data in a new folder. It is stopped and removed at
 * the end. In a group the load goes to the leader, and the server's figures exclude the followers
 * and Cassandra.
 */
final class OwnServer implements AutoCloseable {
  private final Launcher launcher;
  private final Path folder;
  private final RunFiles files;
  private Runnable stop = () -> {};

  OwnServer(Path root, long seed) {
    launcher = Launcher.in(root);
    folder = RunFolder.of(null, launcher.folder(), "load", seed);
    String problem = RunFolder.problem(folder);
    if (problem != null) {
      throw TallystickException.of(ErrorKind.UNPROCESSABLE, "folder_exists", problem);
    }
    files = RunFiles.of(folder);
  }

  /** Starts what the options require, and sets their URL, process id, key and TLS folder. */
  void start(DriverOptions options) throws IOException {
    Files.createDirectories(folder);
    if (options.nodes() == 1 && !options.startsWithTls()) {
      startNode(options);
    } else {
      startGroup(options);
    }
  }

  private void startNode(DriverOptions options) throws IOException {
    List<String> more =
        new ArrayList<>(options.withoutCassandra ? List.of("--without-cassandra") : List.of());
    Path key = options.signed() ? folder.resolve("operator.pem") : null;
    if (key != null) {
      KeyFile.write(key, SigningKey.generate());
      more.addAll(List.of("--security", "signed", "--operator-key", key.toString()));
    }
    NodeProcess node =
        NodeProcess.start(launcher, folder.resolve("data"), 0, folder.resolve("node.log"), more)
            .requireReady();
    stop = node::close;
    options.url = node.url();
    options.serverPid = node.pid();
    options.key = key;
  }

  private void startGroup(DriverOptions options) throws IOException {
    GroupPlan plan = GroupPlan.of(options.nodes(), 0, folder);
    if (options.signed() || options.byCertificate) {
      SigningKey operator = SigningKey.generate();
      plan = plan.signedBy(operator);
      if (options.signed()) {
        options.key = folder.resolve("operator.pem");
        KeyFile.write(options.key, operator);
      }
      if (options.startsWithTls()) {
        options.tls = createCertificates(operator);
        plan = plan.over(options.tls);
      }
    }
    NodeGroup group = NodeGroup.start(plan, launcher, Network.LOOPBACK, !options.withoutCassandra);
    stop = group::close;
    int leader = group.awaitLeader();
    options.url = plan.url(leader);
    options.serverPid = group.process(leader).pid();
  }

  /** Returns the folder that {@link GroupPlan#over} requires. */
  private Path createCertificates(SigningKey operator) throws IOException {
    Path tls = folder.resolve("tls");
    DevCertificates certificates = new DevCertificates();
    certificates.make(tls, 1, List.of());
    KeyFile.write(tls.resolve("tls.key"), operator);
    certificates.issue(
        tls, PublicKeyInfo.of(operator.publicKey()), "operator", tls.resolve("tls.crt"));
    return tls;
  }

  @Override
  public void close() throws IOException {
    stop.run();
    files.close();
    files.remove();
  }
}

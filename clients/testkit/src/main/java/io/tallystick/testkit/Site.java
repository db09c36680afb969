package io.tallystick.testkit;

import io.tallystick.api.http.SwitchedPort;
import io.tallystick.config.NodeOptions;
import io.tallystick.node.launch.TemporaryFolder;
import io.tallystick.persistence.file.FileTree;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.SigningKey;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** What can outlast a ledger: its port, its members' keys, and the folder for their files. */
final class Site implements AutoCloseable {
  /** A test can wait in a debugger for hours. */
  private static final Duration ABANDONED_AFTER = Duration.ofDays(1);

  private final TemporaryFolder folder;
  private final SwitchedPort port;
  private final URI url;
  private final Map<String, MemberKey> keys = new HashMap<>();

  record MemberKey(SigningKey key, Path file) {}

  Site() {
    port = SwitchedPort.open(NodeOptions.DEFAULT_HOST).toCompletableFuture().join();
    url = URI.create("http://" + NodeOptions.DEFAULT_HOST + ":" + port.number());
    try {
      Path parent = Path.of(System.getProperty("java.io.tmpdir"));
      folder = TemporaryFolder.in(parent, "tallystick-testkit-", ABANDONED_AFTER);
    } catch (IOException problem) {
      port.close();
      throw new UncheckedIOException("cannot create a folder in java.io.tmpdir", problem);
    }
  }

  URI url() {
    return url;
  }

  SwitchedPort port() {
    return port;
  }

  Path newFolder() {
    try {
      return Files.createTempDirectory(folder.path(), "node-");
    } catch (IOException problem) {
      throw new UncheckedIOException(problem);
    }
  }

  void remove(Path nodeFolder) {
    try {
      FileTree.remove(nodeFolder);
    } catch (IOException problem) {
      throw new UncheckedIOException(problem);
    }
  }

  /** The same key for each call with this name. */
  synchronized MemberKey keyOf(String member) {
    return keys.computeIfAbsent(member, name -> newKey());
  }

  /** Files are numbered, since names that differ only in case would collide on some systems. */
  private MemberKey newKey() {
    MemberKey made =
        new MemberKey(SigningKey.generate(), folder.path().resolve("key-" + keys.size() + ".pem"));
    try {
      KeyFile.write(made.file(), made.key());
      return made;
    } catch (IOException problem) {
      throw new UncheckedIOException(problem);
    }
  }

  @Override
  public void close() {
    port.close().toCompletableFuture().join();
    remove(folder.path());
  }
}

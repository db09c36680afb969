package io.tallystick.persistence.childprocess;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/** Finds the Cassandra child that another process runs in a folder. */
public final class RunningChild {
  private RunningChild() {}

  /** The CQL address of the child running in this folder, if any. */
  public static Optional<InetSocketAddress> contactPoint(Path folder) {
    Path root = folder.toAbsolutePath().normalize();
    Path ports = root.resolve("run/ports.properties");
    try {
      if (!Files.isRegularFile(ports)
          || OrphanProcess.find(root.resolve("run/child.properties"), root).isEmpty()) {
        return Optional.empty();
      }
      Properties properties = new Properties();
      try (InputStream in = Files.newInputStream(ports)) {
        properties.load(in);
      }
      int port = Integer.parseInt(properties.getProperty("native", "0"));
      return port == 0
          ? Optional.empty()
          : Optional.of(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    } catch (IOException | IllegalArgumentException unreadable) {
      return Optional.empty();
    }
  }
}

package io.tallystick.program.lease;

import io.tallystick.options.lease.LeaseNote.Server;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;

/** Names this process in a lease, and recognises its predecessor after a restart. */
final class LocalProcesses {
  private static final Path HOST_NAME = Path.of("/proc/sys/kernel/hostname");
  private static final int HOST_CHARS_MAX = 64;

  private LocalProcesses() {}

  static Server self(int folder) {
    String host = hostName().replaceAll("[^\\w.-]", "_");
    return new Server(
        host.isEmpty() ? "unknown" : host.substring(0, Math.min(host.length(), HOST_CHARS_MAX)),
        ProcessHandle.current().pid(),
        new SecureRandom().nextInt(),
        folder);
  }

  /** A restarted container has the process id of its predecessor. */
  static boolean hasEnded(Server other, Server self) {
    return other.host().equals(self.host())
        && (other.pid() == self.pid() || ProcessHandle.of(other.pid()).isEmpty());
  }

  /** Prefers the kernel's file, because Java's own method waits for DNS. */
  private static String hostName() {
    try {
      return Files.exists(HOST_NAME)
          ? String.join("", Files.readAllLines(HOST_NAME))
          : InetAddress.getLocalHost().getHostName();
    } catch (IOException unnamed) {
      return "";
    }
  }
}

package io.tallystick.load.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;

/** Reads {@code /proc}. Results are empty for missing files and on other systems than Linux. */
public final class ProcFs {
  /** Linux reports CPU time to user programs in hundredths of a second (USER_HZ). */
  private static final long NANOS_PER_TICK = 10_000_000L;

  private static final int STAT_USER_TIME = 11;
  private static final int STAT_SYSTEM_TIME = 12;
  private static final long KIB = 1_024;
  private static final String LISTEN = "0A";
  private static final int TCP_LOCAL = 1;
  private static final int TCP_STATE = 3;
  private static final int TCP_INODE = 9;

  /** The system property that identifies a node's Cassandra among Java processes. */
  private static final String CASSANDRA_MARK = "-Dtallystick.cassandra.child=";

  private ProcFs() {}

  /**
   * One thread of a process.
   *
   * @param name at most 15 characters
   * @param cpuNanos user and system time that it has used (steps of 10 ms)
   */
  public record ThreadUse(String name, long cpuNanos) {
    private static ThreadUse of(String stat) {
      // The name may contain spaces and parentheses, so fields are counted after it.
      int nameEnd = stat.lastIndexOf(')');
      String[] fields = stat.substring(nameEnd + 2).split(" ");
      long ticks =
          Long.parseLong(fields[STAT_USER_TIME]) + Long.parseLong(fields[STAT_SYSTEM_TIME]);
      return new ThreadUse(stat.substring(stat.indexOf('(') + 1, nameEnd), ticks * NANOS_PER_TICK);
    }
  }

  /** User and system time that the process has used, in nanoseconds (steps of 10 ms). */
  public static OptionalLong cpuNanos(long pid) {
    try {
      String stat = text(Path.of("/proc", Long.toString(pid), "stat"));
      return OptionalLong.of(ThreadUse.of(stat).cpuNanos());
    } catch (IOException | RuntimeException e) {
      return OptionalLong.empty();
    }
  }

  /** The threads of a process by id; empty if it has ended. */
  public static Map<Long, ThreadUse> threads(long pid) {
    Map<Long, ThreadUse> threads = new HashMap<>();
    Path tasks = Path.of("/proc", Long.toString(pid), "task");
    try (DirectoryStream<Path> folders = Files.newDirectoryStream(tasks)) {
      for (Path folder : folders) {
        addThread(folder, threads);
      }
    } catch (IOException e) {
      return Map.of();
    }
    return threads;
  }

  private static void addThread(Path folder, Map<Long, ThreadUse> threads) {
    try {
      threads.put(
          Long.parseLong(folder.getFileName().toString()),
          ThreadUse.of(text(folder.resolve("stat"))));
    } catch (IOException | RuntimeException e) {
      // The thread has ended since, so its time is unknown.
      return;
    }
  }

  /** Lines of a file below {@code /proc}, such as {@code stat}; empty if it does not exist. */
  public static List<String> lines(String table) {
    try {
      return Files.readAllLines(Path.of("/proc", table));
    } catch (IOException e) {
      return List.of();
    }
  }

  /** Resident memory in bytes. */
  public static OptionalLong residentBytes(long pid) {
    return statusField(pid, "VmRSS:");
  }

  /** Highest resident memory since the process started, in bytes. */
  public static OptionalLong residentBytesPeak(long pid) {
    return statusField(pid, "VmHWM:");
  }

  private static OptionalLong statusField(long pid, String name) {
    return lines(pid + "/status").stream()
        .filter(line -> line.startsWith(name))
        .mapToLong(line -> Long.parseLong(line.trim().split("\\s+")[1]) * KIB)
        .findFirst();
  }

  /** The process that listens on a TCP port of this machine. */
  public static OptionalLong listener(int port) {
    Set<String> sockets = new HashSet<>();
    String suffix = String.format(Locale.ROOT, ":%04X", port);
    for (String table : List.of("net/tcp", "net/tcp6")) {
      for (String line : lines(table)) {
        String[] fields = line.trim().split("\\s+");
        if (fields.length > TCP_INODE
            && fields[TCP_LOCAL].endsWith(suffix)
            && fields[TCP_STATE].equals(LISTEN)) {
          sockets.add("socket:[" + fields[TCP_INODE] + "]");
        }
      }
    }
    return sockets.isEmpty() ? OptionalLong.empty() : owner(sockets);
  }

  private static OptionalLong owner(Set<String> sockets) {
    try (DirectoryStream<Path> processes = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
      for (Path process : processes) {
        if (holds(process, sockets)) {
          return OptionalLong.of(Long.parseLong(process.getFileName().toString()));
        }
      }
    } catch (IOException e) {
      return OptionalLong.empty();
    }
    return OptionalLong.empty();
  }

  private static boolean holds(Path process, Set<String> sockets) {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(process.resolve("fd"))) {
      for (Path file : files) {
        if (Files.isSymbolicLink(file)
            && sockets.contains(Files.readSymbolicLink(file).toString())) {
          return true;
        }
      }
    } catch (IOException e) {
      // The process has ended or belongs to another user.
      return false;
    }
    return false;
  }

  /** Whether a process is a Cassandra started by a node. */
  public static boolean isCassandraChild(long pid) {
    return commandLine(pid).contains(CASSANDRA_MARK);
  }

  /** The Cassandra among the process's descendants. */
  public static OptionalLong cassandraOf(long pid) {
    return ProcessHandle.of(pid).stream()
        .flatMap(ProcessHandle::descendants)
        .mapToLong(ProcessHandle::pid)
        .filter(ProcFs::isCassandraChild)
        .findFirst();
  }

  /** The command line of a process, separated by spaces; empty if it has ended. */
  public static String commandLine(long pid) {
    try {
      return text(Path.of("/proc", Long.toString(pid), "cmdline")).replace('\0', ' ').trim();
    } catch (IOException e) {
      return "";
    }
  }

  private static String text(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }
}

package io.tallystick.smoke;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The names of a process's threads, as {@code top -H} and {@code perf} show them. */
record ThreadNames(List<String> names) {
  /** Empty on systems other than Linux. */
  static Optional<ThreadNames> of(ProcessHandle process) throws IOException {
    if (!System.getProperty("os.name").equals("Linux")) {
      return Optional.empty();
    }
    List<String> names = new ArrayList<>();
    try (DirectoryStream<Path> tasks =
        Files.newDirectoryStream(Path.of("/proc/" + process.pid() + "/task"))) {
      for (Path task : tasks) {
        try {
          names.add(Files.readString(task.resolve("comm")).strip());
        } catch (IOException problem) {
          // An idle thread of a pool may have ended since it was listed.
          if (Files.exists(task)) {
            throw problem;
          }
        }
      }
    }
    return Optional.of(new ThreadNames(names));
  }

  /** The names without the numbers that a pool appends. */
  List<String> kinds() {
    return names.stream().map(name -> name.replaceFirst("[-0-9]+$", "")).distinct().toList();
  }
}

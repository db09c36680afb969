package io.tallystick.commands;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One command for bash, of one or more lines. Its comment says how it ends. */
record ShellCommand(String text) {
  private static final Pattern EXIT_CODE = Pattern.compile(" # .*exit code (\\d+)");
  private static final Pattern KEEPS_RUNNING = Pattern.compile(" # .*keeps running");

  int exitCode() {
    Matcher stated = EXIT_CODE.matcher(text);
    return stated.find() ? Integer.parseInt(stated.group(1)) : 0;
  }

  boolean keepsRunning() {
    return KEEPS_RUNNING.matcher(text).find();
  }

  /** Splits a script where a terminal would prompt for the next command. */
  static List<ShellCommand> split(List<String> script) throws IOException {
    List<ShellCommand> commands = new ArrayList<>();
    String begun = "";
    for (String line : script) {
      if (begun.isEmpty() && (line.isBlank() || line.startsWith("#"))) {
        continue;
      }
      begun += line + "\n";
      if (!line.endsWith("\\") && isComplete(begun)) {
        commands.add(new ShellCommand(begun));
        begun = "";
      }
    }
    if (!begun.isEmpty()) {
      throw new IllegalArgumentException("bash cannot parse:\n" + begun);
    }
    return commands;
  }

  /** An open here-document causes only a warning, so this checks the output, not the exit code. */
  private static boolean isComplete(String text) throws IOException {
    Process parser = new ProcessBuilder("bash", "-n").redirectErrorStream(true).start();
    try (var input = parser.getOutputStream()) {
      input.write(text.getBytes(StandardCharsets.UTF_8));
    }
    try (var complaints = parser.getInputStream()) {
      return !new String(complaints.readAllBytes(), StandardCharsets.UTF_8).contains(": line ");
    }
  }
}

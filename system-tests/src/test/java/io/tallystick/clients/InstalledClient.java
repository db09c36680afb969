package io.tallystick.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.system.Launcher;
import io.tallystick.system.Ran;
import io.tallystick.system.Running;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The Python or JavaScript client, installed from its package in a folder outside the checkout. */
final class InstalledClient implements Driver, AutoCloseable {
  /** Installed by .ci/clients. */
  static final Path TOOLS = Launcher.ROOT.resolve("target/clients");

  private static final Path PACKAGED = Launcher.ROOT.resolve("dist/target/package/clients");
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path folder;
  private final Path readme;
  private final Object interpreter;
  private final Running driver;
  private int calls;

  private InstalledClient(Path folder, Path readme, Object interpreter, String script)
      throws IOException {
    this.folder = folder;
    this.readme = readme;
    this.interpreter = interpreter;
    Files.copy(Launcher.ROOT.resolve("clients/cases").resolve(script), folder.resolve(script));
    driver = start(folder, Map.of(), interpreter, script);
  }

  static InstalledClient python(Path folder) throws IOException {
    Path wheel = built(".whl");
    Files.createDirectories(folder);
    // The base environment provides pip and cryptography, so that no index is required.
    Path base = TOOLS.resolve("python/bin/python");
    run(folder, base, "-m", "venv", "--system-site-packages", "--without-pip", "--copies", "venv")
        .ok();
    Path python = folder.resolve("venv/bin/python");
    run(folder, python, "-m", "pip", "install", "--no-index", wheel).ok();
    Path readme = Launcher.ROOT.resolve("clients/python/README.md");
    return new InstalledClient(folder, readme, python, "driver.py");
  }

  static InstalledClient javascript(Path folder) throws IOException {
    Path archive = built(".tgz");
    Files.writeString(Files.createDirectories(folder).resolve("package.json"), "{}");
    run(folder, "npm", "install", "--offline", "--no-audit", "--no-fund", archive).ok();
    Path readme = folder.resolve("node_modules/tallystick/README.md");
    return new InstalledClient(folder, readme, "node", "driver.mjs");
  }

  private static Path built(String suffix) throws IOException {
    assumeTrue(Files.isDirectory(TOOLS), "no tools for the clients: .ci/clients installs them");
    try (Stream<Path> files = Files.list(PACKAGED)) {
      return files.filter(file -> file.toString().endsWith(suffix)).findAny().orElseThrow();
    }
  }

  Path folder() {
    return folder;
  }

  @Override
  public JsonNode call(JsonNode step) throws IOException {
    driver.type(step + "\n");
    return JSON.readTree(driver.awaitOutput("^" + calls++ + " (.*)").group(1));
  }

  /** The README's first code block in a language. */
  String readmeBlock(String language) throws IOException {
    Matcher block =
        Pattern.compile("(?s)```" + language + "\n(.*?)```").matcher(Files.readString(readme));
    assertThat(block.find()).as("a block of %s in %s", language, readme).isTrue();
    return block.group(1);
  }

  /** Runs a program of clients/cases. */
  Ran runCase(String file, Map<String, String> environment) throws IOException {
    Files.copy(Launcher.ROOT.resolve("clients/cases").resolve(file), folder.resolve(file));
    return runScript(file, environment);
  }

  /** Runs a program that uses the client. */
  Ran runScript(String file, Map<String, String> environment) {
    try (Running script = start(folder, environment, interpreter, file)) {
      return script.awaitEnd();
    }
  }

  static Ran run(Path folder, Object... command) {
    try (Running program = start(folder, Map.of(), command)) {
      return program.awaitEnd();
    }
  }

  private static Running start(Path folder, Map<String, String> environment, Object... command) {
    ProcessBuilder builder = new ProcessBuilder(Stream.of(command).map(String::valueOf).toList());
    builder.environment().putAll(environment);
    return Running.start(builder.directory(folder.toFile()));
  }

  @Override
  public void close() {
    driver.close();
  }
}

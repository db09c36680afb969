package io.tallystick.notices;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes the Python client as a wheel (PEP 427), so that the build requires no Python. The same
 * sources and time give the same bytes. Run by dist/pom.xml.
 */
public final class Wheel {
  private static final String TAG = "py3-none-any";
  private static final Pattern PROJECT = Pattern.compile("(?ms)^\\[project]$(.*?)(?=^\\[|\\z)");
  private static final Set<String> KEYS =
      Set.of(
          "name",
          "version",
          "description",
          "readme",
          "license",
          "requires-python",
          "dependencies",
          "classifiers");

  private Wheel() {}

  /**
   * @param arguments the folder with {@code pyproject.toml} and {@code LICENSE}, the output folder,
   *     and the time of all entries in ISO 8601
   */
  public static void main(String[] arguments) throws IOException, NoSuchAlgorithmException {
    Path source = Path.of(arguments[0]);
    Config project = project(Files.readString(source.resolve("pyproject.toml")));
    String name = project.getString("name") + "-" + project.getString("version");
    String info = name + ".dist-info/";
    String wheel = "Wheel-Version: 1.0\nGenerator: tallystick\nRoot-Is-Purelib: true\nTag: " + TAG;

    Map<String, byte[]> files = modules(source.resolve("src"));
    files.put(info + "licenses/LICENSE", Files.readAllBytes(source.resolve("LICENSE")));
    files.put(info + "METADATA", metadata(project, source).getBytes(UTF_8));
    files.put(info + "WHEEL", (wheel + "\n").getBytes(UTF_8));
    files.put(info + "RECORD", (digests(files) + info + "RECORD,,\n").getBytes(UTF_8));
    Path out = Path.of(arguments[1], name + "-" + TAG + ".whl");
    write(out, files, OffsetDateTime.parse(arguments[2]).toLocalDateTime());
  }

  /** The table has only strings and lists of strings, which TOML and HOCON write alike. */
  private static Config project(String toml) {
    Matcher table = PROJECT.matcher(toml);
    Config project = ConfigFactory.parseString(table.find() ? table.group(1) : "");
    if (!project.root().keySet().equals(KEYS) || toml.contains("[project.")) {
      throw new IllegalArgumentException(
          "[project] in pyproject.toml must have exactly the keys that Wheel converts: " + KEYS);
    }
    return project;
  }

  private static Map<String, byte[]> modules(Path folder) throws IOException {
    Map<String, byte[]> files = new LinkedHashMap<>();
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path file : all.filter(Files::isRegularFile).sorted().toList()) {
        files.put(folder.relativize(file).toString().replace('\\', '/'), Files.readAllBytes(file));
      }
    }
    return files;
  }

  private static String metadata(Config project, Path source) throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add("Metadata-Version: 2.4");
    lines.add("Name: " + project.getString("name"));
    lines.add("Version: " + project.getString("version"));
    lines.add("Summary: " + project.getString("description"));
    lines.add("Requires-Python: " + project.getString("requires-python"));
    lines.add("Description-Content-Type: text/markdown");
    lines.add("License-Expression: " + project.getString("license"));
    project.getStringList("classifiers").forEach(one -> lines.add("Classifier: " + one));
    lines.add("License-File: LICENSE");
    project.getStringList("dependencies").forEach(one -> lines.add("Requires-Dist: " + one));
    lines.add("");
    lines.add(Files.readString(source.resolve(project.getString("readme"))));
    return String.join("\n", lines);
  }

  private static String digests(Map<String, byte[]> files) throws NoSuchAlgorithmException {
    MessageDigest sha256 = MessageDigest.getInstance("SHA-256");
    Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
    StringBuilder rows = new StringBuilder();
    files.forEach(
        (name, bytes) -> {
          String digest = base64.encodeToString(sha256.digest(bytes));
          rows.append(name + ",sha256=" + digest + "," + bytes.length + "\n");
        });
    return rows.toString();
  }

  private static void write(Path out, Map<String, byte[]> files, LocalDateTime time)
      throws IOException {
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(out))) {
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        ZipEntry entry = new ZipEntry(file.getKey());
        entry.setTimeLocal(time);
        zip.putNextEntry(entry);
        zip.write(file.getValue());
      }
    }
  }
}

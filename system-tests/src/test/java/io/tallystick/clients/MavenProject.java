package io.tallystick.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.persistence.file.FileTree;
import io.tallystick.system.Launcher;
import io.tallystick.system.Ran;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** A user's project outside the checkout, which finds our artifacts only in the package. */
final class MavenProject {
  /** That of Debian 12. Its default plugins are far older than those of Maven 3.9. */
  private static final String MAVEN = "3.8.7";

  private static final String WRAPPER = ".mvn/wrapper/maven-wrapper.properties";

  /** Keeps other people's libraries between runs. The developer's repository stays unchanged. */
  private static final Path REPOSITORY = Path.of("target/users-repository").toAbsolutePath();

  private final Path folder;

  MavenProject(Path folder, String pom) throws IOException {
    this.folder = folder;
    write("pom.xml", pom.replace("file:///opt/tallystick/", Launcher.PACKAGE.toUri().toString()));
    String wrapper = Files.readString(Launcher.ROOT.resolve(WRAPPER));
    write(WRAPPER, wrapper.replaceAll("(apache-maven[/-])[0-9.]+", "$1" + MAVEN));
    Files.copy(
        Launcher.ROOT.resolve("mvnw"), folder.resolve("mvnw"), StandardCopyOption.COPY_ATTRIBUTES);
    FileTree.remove(REPOSITORY.resolve("io/tallystick"));
  }

  /** For sources of ours that no module compiles. The pom must have a list of plugins. */
  static MavenProject withErrorProne(Path folder, String pom) throws IOException {
    assertThat(pom).contains("<plugins>");
    MavenProject project =
        new MavenProject(folder, pom.replace("<plugins>", "<plugins>" + errorProne()));
    project.write(".mvn/jvm.config", Files.readString(Launcher.ROOT.resolve(".mvn/jvm.config")));
    return project;
  }

  /** The code blocks of a page of the manual. */
  static List<String> blocks(String page, String language) throws IOException {
    return Pattern.compile("(?s)```" + language + "\n(.*?)```")
        .matcher(Files.readString(Launcher.ROOT.resolve(page)))
        .results()
        .map(block -> block.group(1))
        .toList();
  }

  void write(String file, String text) throws IOException {
    Files.createDirectories(folder.resolve(file).getParent());
    Files.writeString(folder.resolve(file), text);
  }

  /** Runs Maven, which must succeed, and returns its output. */
  String maven(String... arguments) {
    List<Object> command = new ArrayList<>(List.of(folder.resolve("mvnw"), "--show-version"));
    command.addAll(List.of("--batch-mode", "--no-transfer-progress", "--strict-checksums"));
    command.add("-Dmaven.repo.local=" + REPOSITORY);
    command.addAll(List.of(arguments));
    Ran ran = InstalledClient.run(folder, command.toArray()).ok();
    assertThat(ran.out()).contains("Apache Maven " + MAVEN);
    return ran.out();
  }

  /** The compiler plugin of the root pom's profile {@code ci}. */
  private static String errorProne() throws IOException {
    String root = Files.readString(Launcher.ROOT.resolve("pom.xml"));
    String configuration =
        first("(?s)(<compilerArgs combine.*?</annotationProcessorPaths>)", root)
            .replace("${errorprone.version}", first("<errorprone.version>(.*?)<", root));
    return "<plugin><artifactId>maven-compiler-plugin</artifactId><configuration>%s</configuration></plugin>"
        .formatted(configuration);
  }

  private static String first(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).results().findFirst().orElseThrow().group(1);
  }
}

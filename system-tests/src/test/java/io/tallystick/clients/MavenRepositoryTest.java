package io.tallystick.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.Launcher;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A project outside the checkout that follows docs/guides/java-client.md, with only the package.
 */
@Tag("packages")
class MavenRepositoryTest {
  private static final String PROJECT =
      """
      <project xmlns="http://maven.apache.org/POM/4.0.0">
        <modelVersion>4.0.0</modelVersion><groupId>a</groupId><artifactId>b</artifactId><version>1</version>
        <repositories>%s</repositories>
        <dependencies>%s</dependencies>
      </project>""";

  @TempDir Path project;

  @Test
  void mavenFindsTheClientWithSourcesAndJavadoc() throws IOException {
    List<String> xml = blocks("xml");
    String client = xml.get(0);
    String repository =
        xml.get(1).replace("file:///opt/tallystick/", Launcher.PACKAGE.toUri().toString());
    String dependencies = client + classified(client, "sources") + classified(client, "javadoc");
    Files.writeString(project.resolve("pom.xml"), PROJECT.formatted(repository, dependencies));
    Files.writeString(project.resolve("PayInvoice.java"), blocks("java").get(0));

    // Other libraries are read from the developer's repository, which stays unchanged.
    InstalledClient.run(
            project,
            Launcher.ROOT.resolve("mvnw"),
            "--batch-mode",
            "--strict-checksums",
            "--file=" + project.resolve("pom.xml"),
            "-Dmaven.repo.local=" + project.resolve("repository"),
            "-Dmaven.repo.local.tail=" + Path.of(System.getProperty("user.home"), ".m2/repository"),
            "-Dmdep.stripVersion",
            "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies")
        .ok();

    assertThat(entries("sources")).contains("io/tallystick/client/LedgerClient.java");
    assertThat(entries("javadoc"))
        .contains("io/tallystick/client/LedgerClient.html", "io/tallystick/base/ErrorKind.html");
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    try (TestNode node = TestNode.in(project.resolve("data")).embed()) {
      Object[] pay = {java, "-cp", "target/dependency/*", "PayInvoice.java", node.url()};
      assertThat(InstalledClient.run(project, pay).ok().out()).isEqualTo("created\n1250\n");
    }
  }

  private static String classified(String dependency, String classifier) {
    return dependency.replace(
        "</version>", "</version><classifier>" + classifier + "</classifier>");
  }

  private List<String> entries(String classifier) throws IOException {
    Path file = project.resolve("target/dependency/tallystick-client-" + classifier + ".jar");
    try (ZipFile jar = new ZipFile(file.toFile())) {
      return jar.stream().map(ZipEntry::getName).toList();
    }
  }

  private static List<String> blocks(String language) throws IOException {
    String page = Files.readString(Launcher.ROOT.resolve("docs/guides/java-client.md"));
    return Pattern.compile("(?s)```" + language + "\n(.*?)```")
        .matcher(page)
        .results()
        .map(block -> block.group(1))
        .toList();
  }
}

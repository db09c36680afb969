package io.tallystick.clients;

import static io.tallystick.clients.MavenProject.blocks;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.Launcher;
import io.tallystick.system.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Projects that follow the manual's poms, with only the package and Maven 3.8. */
@Tag("packages")
class MavenRepositoryTest {
  private static final String CLIENT_GUIDE = "docs/build/java-client.md";
  private static final String KIT_GUIDE = "docs/build/testkit.md";
  private static final Path SPRING_SERVICE = Path.of("src/test/spring-service");

  private static final String CLIENT_PROJECT =
      """
      <project xmlns="http://maven.apache.org/POM/4.0.0">
        <modelVersion>4.0.0</modelVersion><groupId>a</groupId><artifactId>b</artifactId><version>1</version>
        <dependencies>%s</dependencies>
        <repositories>%s</repositories>
        %s
      </project>""";

  private static final String SPRING_IMPORTS =
      """
      package shop;
      import io.tallystick.testkit.*;
      import org.junit.jupiter.api.*;
      import org.junit.jupiter.api.extension.*;
      import org.springframework.boot.test.context.*;
      import org.springframework.test.context.*;
      """;

  @TempDir Path folder;

  @Test
  void mavenFindsTheClientWithSourcesAndJavadoc() throws IOException {
    List<String> xml = blocks(CLIENT_GUIDE, "xml");
    String client = xml.get(0);
    String dependencies = client + classified(client, "sources") + classified(client, "javadoc");
    MavenProject project =
        new MavenProject(folder, CLIENT_PROJECT.formatted(dependencies, xml.get(1), xml.get(2)));
    project.write("src/main/java/PayInvoice.java", blocks(CLIENT_GUIDE, "java").get(0));

    project.maven(
        "compile",
        "-Dmdep.stripVersion",
        "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies");

    assertThat(entries("sources")).contains("io/tallystick/client/LedgerClient.java");
    assertThat(entries("javadoc"))
        .contains("io/tallystick/client/LedgerClient.html", "io/tallystick/base/ErrorKind.html");
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    String program = "io.tallystick.examples.PayInvoice";
    try (TestNode node = TestNode.in(folder.resolve("data")).embed()) {
      Object[] pay = {java, "-cp", "target/classes:target/dependency/*", program, node.url()};
      assertThat(InstalledClient.run(folder, pay).ok().out()).isEqualTo("created\n1250\n");
    }
  }

  @Test
  void theTestsOfTheKitsGuidePass() throws IOException {
    MavenProject project = new MavenProject(folder, blocks(KIT_GUIDE, "xml").get(0));
    List<String> java = blocks(KIT_GUIDE, "java");
    String withoutLastBrace = java.get(0).substring(0, java.get(0).lastIndexOf('}'));
    project.write(
        "src/test/java/PaymentTest.java",
        withoutLastBrace + String.join("", java.subList(1, 4)) + "}");

    assertThat(project.maven("test"))
        .contains("Tests run: 4, Failures: 0, Errors: 0, Skipped: 0")
        .doesNotContain("[WARN");
  }

  /** WebFlux and the actuator bring Spring Boot's own Netty and Micrometer. */
  @ParameterizedTest
  @CsvSource({"3.5.16", "4.2.1"})
  void theKitWorksWithTheLibrariesOfSpringBoot(String version) throws IOException {
    String pom =
        Files.readString(SPRING_SERVICE.resolve("project.xml"))
            .replace("SPRING_BOOT", version)
            .replace("TALLYSTICK_DEPENDENCIES", ourDependencies(blocks(KIT_GUIDE, "xml").get(0)));
    MavenProject project = MavenProject.withErrorProne(folder, pom);
    project.write(
        "src/main/java/shop/Shop.java", Files.readString(SPRING_SERVICE.resolve("Shop.java")));
    project.write(
        "src/test/java/shop/ShopTests.java",
        Files.readString(SPRING_SERVICE.resolve("ShopTests.java")));
    project.write(
        "src/test/java/shop/ServiceTest.java", SPRING_IMPORTS + blocks(KIT_GUIDE, "java").get(4));
    Path temporary = Files.createDirectory(folder.resolve("tmp"));

    assertThat(project.maven("test", "-DargLine=-Djava.io.tmpdir=" + temporary))
        .contains("Tests run: 6, Failures: 0, Errors: 0, Skipped: 0")
        .containsOnlyOnce(":: Spring Boot ::")
        .doesNotContainPattern("(INFO|WARN|ERROR) .* (i|io)\\.(t|tallystick)\\.");
    assertThat(temporary).isDirectoryNotContaining("glob:**/tallystick-*");
  }

  @Test
  void aSimulationRunsWithGatlingsPlugin() throws IOException {
    MavenProject project = new MavenProject(folder, blocks("gatling/README.md", "xml").get(0));
    project.write(
        "src/test/java/Payday.java",
        Files.readString(Launcher.ROOT.resolve("gatling/examples/Payday.java")));

    try (TestNode node = TestNode.in(folder.resolve("data")).embed()) {
      String run =
          "gatling:test -Dgatling.simulationClass=Payday -Drate=2 -Dseconds=3 -DwarmUpSeconds=1"
              + " -Daccounts=10 -Dp99Ms=60000 -Durl="
              + node.url();
      assertThat(project.maven(run.split(" "))).contains("p99 of successful");
    }
  }

  private static String ourDependencies(String pom) {
    return String.join(
        "\n", pom.lines().filter(line -> line.contains("<artifactId>tallystick-")).toList());
  }

  private static String classified(String dependency, String classifier) {
    return dependency.replace(
        "</version>", "</version><classifier>" + classifier + "</classifier>");
  }

  private List<String> entries(String classifier) throws IOException {
    Path file = folder.resolve("target/dependency/tallystick-client-" + classifier + ".jar");
    try (ZipFile jar = new ZipFile(file.toFile())) {
      return jar.stream().map(ZipEntry::getName).toList();
    }
  }
}

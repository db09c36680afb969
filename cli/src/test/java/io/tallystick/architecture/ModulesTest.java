package io.tallystick.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.lang.ArchRule;
import io.tallystick.api.auth.OptionalSignatureGate;
import io.tallystick.node.launch.TemporaryNode;
import io.tallystick.pipeline.Pipelines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Dependencies between modules follow docs/internals/architecture.md, and packages have no cycles.
 */
@Tag("ci")
class ModulesTest {
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new DoNotIncludeTests())
          .withImportOption(location -> !location.contains("-tests.jar"))
          .importPackages("io.tallystick");

  private static final String BASE = "io.tallystick.base..";
  private static final String LEDGER = "io.tallystick.ledger..";
  private static final String SIMULATION = "io.tallystick.simulation..";
  private static final String ORDERING = "io.tallystick.ordering..";
  private static final String QUERIES = "io.tallystick.query..";
  private static final String STORAGE = "io.tallystick.storage..";
  private static final String RECOVERY = "io.tallystick.recovery..";

  @Test
  void ledgerIsPureAndKnowsNoOtherModule() {
    ArchRule rule =
        classes()
            .that()
            .resideInAPackage(LEDGER)
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                LEDGER,
                "io.tallystick.protocol..",
                BASE,
                "java.lang..",
                "java.util..",
                "java.math..",
                "java.security..",
                "java.nio.charset..",
                "java.nio",
                "");
    rule.check(CLASSES);
  }

  @Test
  void ledgerHasNoClockNoRandomAndNoThreads() {
    ArchRule rule =
        noClasses()
            .that()
            .resideInAPackage(LEDGER)
            .should()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.util.Random")
            .orShould()
            .dependOnClassesThat()
            .resideInAPackage("java.util.concurrent..");
    rule.check(CLASSES);
  }

  @Test
  void orderingSeesBytesOnly() {
    ArchRule rule =
        noClasses()
            .that()
            .resideInAPackage(ORDERING)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                LEDGER,
                "io.tallystick.batch..",
                "io.tallystick.pipeline..",
                "io.tallystick.api..",
                "io.tallystick.node..",
                STORAGE,
                RECOVERY,
                "io.tallystick.cli..",
                "io.tallystick.persistence..");
    rule.check(CLASSES);
  }

  @Test
  void batchKnowsOnlyTheLedger() {
    ArchRule rule =
        noClasses()
            .that()
            .resideInAPackage("io.tallystick.batch..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                ORDERING,
                "io.tallystick.pipeline..",
                "io.tallystick.api..",
                "io.tallystick.node..",
                STORAGE,
                RECOVERY,
                "io.tallystick.cli..",
                "io.tallystick.persistence..",
                "akka..");
    rule.check(CLASSES);
  }

  @Test
  void theCoreOfRaftHasNoActorsAndNoFiles() {
    ArchRule rule =
        noClasses()
            .that()
            .resideInAPackage("io.tallystick.ordering.raft..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("akka..", "java.io..", "java.nio.channels..", "java.nio.file..");
    rule.check(CLASSES);
  }

  /** Scala's {@code private[akka]} is public to Java, and leaves no mark in a class file. */
  @Test
  void onlyOnePackageUsesAkkasInternalClasses() {
    noClasses()
        .that()
        .resideOutsideOfPackage("io.tallystick.cluster.internals")
        .should()
        .dependOnClassesThat()
        .haveNameMatching(
            "akka\\.(.*\\.(impl|internal|ssl)\\..*|.*(Internal|Impl|Cell|ReadView).*"
                + "|cluster\\.Reachability.*|dispatch\\.DefaultDispatcherPrerequisites)")
        .check(CLASSES);
  }

  @Test
  void persistenceKnowsNothingOfMoney() {
    ArchRule rule =
        noClasses()
            .that()
            .resideInAPackage("io.tallystick.persistence..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                LEDGER,
                "io.tallystick.batch..",
                ORDERING,
                "io.tallystick.pipeline..",
                "io.tallystick.api..",
                "io.tallystick.node..",
                STORAGE,
                RECOVERY,
                "io.tallystick.cli..");
    rule.check(CLASSES);
  }

  @Test
  void ringsAreBelowTheEdges() {
    ArchRule rule =
        noClasses()
            .that()
            .resideInAPackage("io.tallystick.pipeline..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                "io.tallystick.api..",
                "io.tallystick.node..",
                QUERIES,
                STORAGE,
                RECOVERY,
                "io.tallystick.cli..");
    rule.check(CLASSES);
  }

  @Test
  void storageIsBelowRecoveryAndRecoveryBelowTheNode() {
    noClasses()
        .that()
        .resideInAPackage(STORAGE)
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(RECOVERY, "io.tallystick.node..")
        .check(CLASSES);
    noClasses()
        .that()
        .resideInAPackage(RECOVERY)
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.tallystick.node..")
        .check(CLASSES);
  }

  @Test
  void theEdgeKnowsNeitherNodeNorStores() {
    ArchRule rule =
        noClasses()
            .that()
            .resideInAPackage("io.tallystick.api..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                "io.tallystick.node..",
                STORAGE,
                RECOVERY,
                "io.tallystick.cli..",
                "io.tallystick.persistence..",
                ORDERING);
    rule.check(CLASSES);
  }

  @Test
  void theSimulationIsBelowTheEdges() {
    ArchRule rule =
        noClasses()
            .that()
            .resideInAPackage(SIMULATION)
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                "io.tallystick.api..",
                "io.tallystick.node..",
                RECOVERY,
                "io.tallystick.cli..",
                "io.tallystick.config..",
                "akka..");
    rule.check(CLASSES);
  }

  @Test
  void theSimulationHasNoClockNoThreadsAndNoChanceOfItsOwn() {
    ArchRule rule =
        noClasses()
            .that()
            .resideInAPackage(SIMULATION)
            .and()
            .doNotHaveSimpleName("SimulationRuns")
            .should()
            .callMethod(System.class, "nanoTime")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .dependOnClassesThat()
            .belongToAnyOf(
                Thread.class,
                java.time.Instant.class,
                java.time.Clock.class,
                java.util.Random.class,
                java.util.concurrent.ThreadLocalRandom.class,
                java.util.concurrent.ExecutorService.class);
    rule.check(CLASSES);
  }

  @Test
  void onlyTheCommandLineSimulates() {
    ArchRule rule =
        noClasses()
            .that()
            .resideOutsideOfPackages(SIMULATION, "io.tallystick.cli..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage(SIMULATION);
    rule.check(CLASSES);
  }

  @Test
  void nothingDependsOnTheCommandLine() {
    ArchRule rule =
        noClasses()
            .that()
            .resideOutsideOfPackage("io.tallystick.cli..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.tallystick.cli..");
    rule.check(CLASSES);
  }

  @Test
  void theProtocolKnowsBaseAlone() {
    knowsOnly("io.tallystick.protocol..", BASE);
  }

  /** Receipts can be verified, and witnesses run, without a ledger. */
  @Test
  void thePublicLogKnowsTheProtocolAlone() {
    knowsOnly("io.tallystick.transparency..", "io.tallystick.protocol..", BASE);
  }

  /** A program that uses the client does not depend on the server. */
  @Test
  void theJavaClientKnowsTheProtocolAlone() {
    knowsOnly("io.tallystick.client..", "io.tallystick.protocol..", BASE);
  }

  @Test
  void sharedOptionsBringNoServer() {
    knowsOnly(
        "io.tallystick.options..",
        "io.tallystick.client..",
        "io.tallystick.config.tls..",
        "io.tallystick.tables..",
        BASE);
  }

  @Test
  void theToolkitBringsNoServerAndNoCommandLine() {
    noClasses()
        .that()
        .resideInAPackage("io.tallystick.toolkit..")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.tallystick.api..",
            "io.tallystick.node..",
            STORAGE,
            RECOVERY,
            "io.tallystick.config..",
            "io.tallystick.options..",
            "akka..",
            "io.netty..",
            "picocli..")
        .check(CLASSES);
  }

  /** A production node must neither skip time nor take an unsigned request for the operator's. */
  @Test
  void onlyTheTestKitsNodeSkipsTimeAndSignatures() {
    noClasses()
        .that()
        .doNotBelongToAnyOf(TemporaryNode.class, OptionalSignatureGate.class)
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(TemporaryNode.class, OptionalSignatureGate.class)
        .orShould()
        .callMethod(Pipelines.class, "skipTime", long.class)
        .check(CLASSES);
  }

  /** Reads the POMs, since not every support module is on this class path. */
  @Test
  void supportDependsOnNothingAboveIt() throws IOException {
    Pattern artifact = Pattern.compile("<artifactId>tallystick-([^<]+)</artifactId>");
    List<Path> modules;
    try (Stream<Path> folders = Files.list(Path.of("..", "support"))) {
      modules = folders.filter(folder -> Files.exists(folder.resolve("pom.xml"))).toList();
    }
    List<String> allowed = new ArrayList<>(List.of("support"));
    modules.forEach(module -> allowed.add(module.getFileName().toString()));
    assertThat(allowed).contains("base", "tables");
    for (Path module : modules) {
      Stream<String> named =
          artifact
              .matcher(Files.readString(module.resolve("pom.xml")))
              .results()
              .map(found -> found.group(1));
      assertThat(named).as(module.toString()).isNotEmpty().isSubsetOf(allowed);
    }
  }

  private static void knowsOnly(String module, String... others) {
    ArchRule rule =
        noClasses()
            .that()
            .resideInAPackage(module)
            .should()
            .dependOnClassesThat(
                resideInAPackage("io.tallystick..")
                    .and(resideOutsideOfPackage(module))
                    .and(resideOutsideOfPackages(others)));
    rule.check(CLASSES);
  }

  @Test
  void packagesHaveNoCycles() {
    ArchRule rule = slices().matching("io.tallystick.(**)").should().beFreeOfCycles();
    rule.check(CLASSES);
  }
}

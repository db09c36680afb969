package io.tallystick.fx.app;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.program.architecture.NoteReaders;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Permitted dependencies between the packages of {@code fx} and of {@code queue}, which it uses.
 */
@Tag("ci")
class FxRoomsTest {
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new DoNotIncludeTests())
          .withImportOption(location -> !location.contains("-tests.jar"))
          .importPackages("io.tallystick.fx", "io.tallystick.queue");

  @Test
  void packagesHaveNoCycles() {
    slices().matching("io.tallystick.(**)").should().beFreeOfCycles().check(CLASSES);
    slices().matching("io.tallystick.fx.(*).(*)..").should().beFreeOfCycles().check(CLASSES);
  }

  @ParameterizedTest
  @ValueSource(strings = {"io.tallystick.fx.club..", "io.tallystick.fx.bilateral.."})
  void onlyTheAppKnowsAKindOfDesk(String kind) {
    noClasses()
        .that()
        .resideOutsideOfPackages(kind, "io.tallystick.fx.app..")
        .should()
        .dependOnClassesThat()
        .resideInAPackage(kind)
        .check(CLASSES);
  }

  /** {@code FxMoney} passes the own bank on, and {@code KindChange} compares it with the former. */
  @Test
  void tradesAndFormatsDoNotAskForTheKindOfDesk() {
    noClasses()
        .that()
        .resideInAnyPackage("io.tallystick.fx.trades..", "io.tallystick.fx.formats..")
        .and()
        .haveNameNotMatching(".*[.](DeskTables|FxMoney|KindChange)")
        .should()
        .accessTargetWhere(target(owner(type(DeskTables.class))).and(target(name("ownBank"))))
        .check(CLASSES);
  }

  @Test
  void theDeskSpeaksToThePortOfTheLedgerAlone() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "io.tallystick.fx.*.desk",
            "io.tallystick.fx.club.day",
            "io.tallystick.fx.club.defaults..",
            "io.tallystick.fx.club.funding",
            "io.tallystick.fx.trades.history",
            "io.tallystick.fx.club.position",
            "io.tallystick.fx.club.settle",
            "io.tallystick.fx.trades.tables",
            "io.tallystick.fx.trades.ledger",
            "io.tallystick.fx.trades.book",
            "io.tallystick.fx.trades.booking",
            "io.tallystick.fx.club.net",
            "io.tallystick.fx.club.risk",
            "io.tallystick.fx.trades.rates")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.tallystick.program.remote..",
            "io.tallystick.program.cli..",
            "io.tallystick.fx.app..")
        .orShould()
        .dependOnClassesThat()
        .haveNameMatching("io[.]tallystick[.]client[.](LedgerClient|ApiClient|ClientOptions)")
        .check(CLASSES);
  }

  @Test
  void rulesOfTradesNetsAndRiskKnowNoLedger() {
    noClasses()
        .that()
        .resideInAnyPackage(
            "io.tallystick.fx.trades.currency",
            "io.tallystick.fx.trades.calendar",
            "io.tallystick.fx.club.defaults.book",
            "io.tallystick.fx.trades.book",
            "io.tallystick.fx.club.net",
            "io.tallystick.fx.club.risk",
            "io.tallystick.fx.trades.rates")
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.tallystick.client..",
            "io.tallystick.program.ledger..",
            "io.tallystick.program.remote..",
            "io.tallystick.program.cli..",
            "io.tallystick.fx.trades.ledger")
        .check(CLASSES);
  }

  @Test
  void onlyTheCommandLineAsksTheClockOrWritesToTheTerminal() {
    noClasses()
        .that()
        .resideOutsideOfPackages("io.tallystick.queue.cli", "io.tallystick.fx.app.cli")
        .should()
        .callMethod(System.class, "nanoTime")
        .orShould()
        .callMethod(System.class, "currentTimeMillis")
        .orShould()
        .accessField(System.class, "out")
        .check(CLASSES);
  }

  @Test
  void onlyEventsReadNotes() {
    assertThat(NoteReaders.in("io.tallystick.fx", "io.tallystick.nostro", "io.tallystick.queue"))
        .isEmpty();
  }
}

package io.tallystick.program.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The ledger interface does not depend on servers or terminals. */
@Tag("ci")
class ProgramPackagesTest {
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new DoNotIncludeTests())
          .importPackages("io.tallystick.program");

  @Test
  void theLedgerAsProgramsSeeItKnowsNoServer() {
    // It uses values of the client, such as results and balances, but no connection.
    noClasses()
        .that()
        .resideInAPackage("io.tallystick.program.ledger")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("io.tallystick.program.remote..")
        .orShould()
        .dependOnClassesThat()
        .haveNameMatching("io[.]tallystick[.]client[.](LedgerClient|ApiClient|ClientOptions)")
        .check(CLASSES);
  }

  @Test
  void onlyEventsReadNotes() {
    assertThat(NoteReaders.in("io.tallystick.program")).isEmpty();
  }
}

package io.tallystick.cards.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.tallystick.program.architecture.NoteReaders;
import io.tallystick.program.ledger.Ledger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Dependencies between packages follow the module's description. */
@Tag("ci")
class PackagesTest {
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("io.tallystick.cards");

  @Test
  void noPackagesUseEachOther() {
    slices().matching("io.tallystick.cards.(*).(*)..").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void eachPartUsesOnlyThoseBelowIt() {
    layeredArchitecture()
        .consideringOnlyDependenciesInLayers()
        .layer("app")
        .definedBy("..cards.app..")
        .layer("settlement")
        .definedBy("..cards.settlement..")
        .layer("clearing")
        .definedBy("..cards.clearing..")
        .layer("authorisation")
        .definedBy("..cards.authorisation..")
        .layer("scheme")
        .definedBy("..cards.scheme..")
        .whereLayer("app")
        .mayNotBeAccessedByAnyLayer()
        .whereLayer("settlement")
        .mayOnlyBeAccessedByLayers("app")
        .whereLayer("clearing")
        .mayOnlyBeAccessedByLayers("app", "settlement")
        .whereLayer("authorisation")
        .mayOnlyBeAccessedByLayers("app", "clearing")
        .check(CLASSES);
  }

  @Test
  void keptAndRoutedCardsDoNotKnowEachOther() {
    slices()
        .matching("..cards.authorisation.(kept|routed)..")
        .should()
        .notDependOnEachOther()
        .check(CLASSES);
  }

  @Test
  void whatDecidesIsNotGivenTheLedger() {
    noClasses()
        .that()
        .resideInAnyPackage("..clearing.fee..", "..scheme.file..", "..scheme.token..")
        .or()
        .haveNameMatching(".*(Rules|Rows|Chains|Proof|Note|State|Netting|Settlement|Shortfall)")
        .should()
        .dependOnClassesThat()
        .areAssignableTo(Ledger.class)
        .check(CLASSES);
  }

  @Test
  void onlyEventsReadNotes() {
    assertThat(NoteReaders.in("io.tallystick.cards")).isEmpty();
  }
}

package io.tallystick.cards.architecture;

import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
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
    slices().matching("io.tallystick.cards.(*)..").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void whatDecidesKnowsNothingOfSteps() {
    layeredArchitecture()
        .consideringOnlyDependenciesInLayers()
        .layer("cli")
        .definedBy("..cards.cli..")
        .layer("demo")
        .definedBy("..cards.demo..", "..cards.console..")
        .layer("exchange")
        .definedBy("..cards.exchange..", "..cards.acceptor..", "..cards.drive..")
        .layer("flow")
        .definedBy("..cards.flow..")
        .layer("decisions")
        .definedBy(
            "..cards.audit..",
            "..cards.card..",
            "..cards.clearing..",
            "..cards.dispute..",
            "..cards.fee..",
            "..cards.refund..",
            "..cards.table..",
            "..cards.window..",
            "..cards.statement..",
            "..cards.token..")
        .layer("forms")
        .definedBy("..cards.file..", "..cards.ledger..")
        .whereLayer("cli")
        .mayNotBeAccessedByAnyLayer()
        .whereLayer("exchange")
        .mayOnlyBeAccessedByLayers("cli", "demo")
        .whereLayer("demo")
        .mayOnlyBeAccessedByLayers("cli")
        .whereLayer("flow")
        .mayOnlyBeAccessedByLayers("cli", "demo", "exchange")
        .whereLayer("decisions")
        .mayOnlyBeAccessedByLayers("cli", "demo", "exchange", "flow")
        .check(CLASSES);
  }
}

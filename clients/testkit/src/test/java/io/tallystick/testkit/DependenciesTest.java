package io.tallystick.testkit;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class DependenciesTest {
  /** So the kit cannot restate a rule, or answer a request in the node's place. */
  @Test
  void theKitSeesOnlyTheOutsideOfANode() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage(
            "io.tallystick.ledger..",
            "io.tallystick.participant..",
            "io.tallystick.settlement..",
            "io.tallystick.pipeline..",
            "io.tallystick.query..",
            "io.tallystick.storage..",
            "io.tallystick.account..",
            "io.tallystick.api.endpoint..")
        .check(
            new ClassFileImporter()
                .withImportOption(new DoNotIncludeTests())
                .importPackagesOf(TestLedger.class));
  }
}

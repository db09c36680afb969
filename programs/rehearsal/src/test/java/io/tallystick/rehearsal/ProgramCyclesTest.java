package io.tallystick.rehearsal;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No program has a cycle between its top-level packages. */
@Tag("ci")
final class ProgramCyclesTest {
  /** A package with all those below it. The classes of a program's root count as one more. */
  private static final class TopLevel implements SliceAssignment {
    private static final int DEPTH = 4;

    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
      return SliceIdentifier.of(
          Stream.of(type.getPackageName().split("[.]")).limit(DEPTH).toList());
    }

    @Override
    public String getDescription() {
      return "top-level packages";
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"cards", "fx", "nostro", "program", "queue", "traffic"})
  void topLevelPackagesHaveNoCycles(String program) {
    JavaClasses classes =
        new ClassFileImporter()
            .withImportOption(new DoNotIncludeTests())
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages("io.tallystick." + program);

    slices().assignedFrom(new TopLevel()).should().beFreeOfCycles().check(classes);
  }
}

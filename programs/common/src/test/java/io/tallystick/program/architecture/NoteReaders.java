package io.tallystick.program.architecture;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import io.tallystick.client.Transfer;
import io.tallystick.program.ledger.TransferRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Finds code that reads a transfer's note outside the {@code event} packages. */
public final class NoteReaders {
  /** These pass a note on, or measure it, without regard to its content. */
  private static final Set<String> TRANSPORT =
      Set.of(
          "io.tallystick.program.console.RequestRemark",
          "io.tallystick.program.ledger.Body",
          "io.tallystick.program.ledger.Settled",
          "io.tallystick.program.remote.Translation");

  private NoteReaders() {}

  /** Describes each call and method reference in the main code of these packages. */
  public static List<String> in(String... packages) {
    // Always imported, since ArchUnit may be set not to resolve the supertypes of other classes.
    List<String> all = new ArrayList<>(List.of(TransferRow.class.getPackageName()));
    all.addAll(List.of(packages));
    return new ClassFileImporter()
            .withImportOption(new DoNotIncludeTests())
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages(all)
            .stream()
            .filter(
                type -> !type.getPackageName().matches("io[.]tallystick[.][a-z.]+[.]event([.].*)?"))
            .filter(type -> !TRANSPORT.contains(type.getName()))
            .flatMap(type -> type.getCodeUnitAccessesFromSelf().stream())
            .filter(
                access -> access.getName().equals("note") && isTransfer(access.getTargetOwner()))
            .map(JavaAccess::getDescription)
            .sorted()
            .toList();
  }

  private static boolean isTransfer(JavaClass type) {
    return type.isAssignableTo(TransferRow.class) || type.isEquivalentTo(Transfer.class);
  }
}

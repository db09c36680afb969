package io.tallystick.program.cli;

import io.tallystick.options.Invocation;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.inbox.FolderId;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Keeps a drill's files apart from the live ones. Against a drill's node, a command uses only
 * folders that it creates, or that such a command has created. Against any other node, it uses none
 * of those.
 */
final class DrillFolders {
  /** The options that name a folder which a command may change, if their label is {@code DIR}. */
  private static final Set<String> OPTIONS = Set.of("--folder", "--out", "--report");

  private static final String MARK = ".drill";

  private DrillFolders() {}

  /** Checks a command's folders before it runs, and creates those of a drill. */
  static void prepare(CommandSpec command, Ledger ledger) throws IOException {
    List<OptionSpec> options =
        command.options().stream()
            .filter(option -> OPTIONS.contains(option.longestName()))
            .filter(option -> option.paramLabel().equals("DIR") && option.getValue() != null)
            .toList();
    boolean isDrill = !options.isEmpty() && ledger.identity().isDrill();
    for (OptionSpec option : options) {
      Path folder = option.<Path>getValue().toAbsolutePath().normalize();
      if (isDrill) {
        claim(
            folder,
            option.longestName(),
            Invocation.of(command).folder().toAbsolutePath().normalize());
      } else if (Files.exists(folder.resolve(MARK))) {
        throw ProgramError.FOLDER_OF_DRILL.error(
            "%s has the files of a drill, but this node is not a drill: check --url, or delete the folder"
                .formatted(folder));
      }
    }
  }

  /** Folders above the working directory do not count, so that an empty one always serves. */
  private static void claim(Path folder, String option, Path workingDirectory) throws IOException {
    Path top = folder.startsWith(workingDirectory) ? workingDirectory : folder.getRoot();
    Optional<Path> owner =
        Stream.iterate(folder, path -> path != null && path.startsWith(top), Path::getParent)
            .filter(path -> Files.exists(path.resolve(MARK)) || FolderId.exists(path))
            .findFirst();
    if (owner.map(path -> !Files.exists(path.resolve(MARK))).orElse(Files.exists(folder))) {
      throw ProgramError.FOLDER_OF_DRILL.error(
          ("this node is a drill, and %s may be in use by the live program. Run the command in an"
                  + " empty directory, or give %s a folder that does not exist yet")
              .formatted(folder, option));
    }
    create(folder);
  }

  /** Marks each new folder: one command's {@code --out} lies within another's {@code --folder}. */
  private static void create(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      create(folder.getParent());
      Files.write(Files.createDirectories(folder).resolve(MARK), new byte[0]);
    }
  }
}

package io.tallystick.nostro.payout;

import io.tallystick.nostro.load.BankFolder;
import io.tallystick.program.inbox.FolderId;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The folders that receive the files of pay-outs.
 *
 * @param orders for the settlement bank, or for the program that sends files to it
 * @param advices for currencies without a nostro account
 * @param marks the folder in which {@link BookingMarks} keeps its own
 * @param program the program's folder, which {@link FolderCheck} compares with the ledger's; empty
 *     if an operator has named the folder of the file
 */
public record PayOutFolders(Path orders, Path advices, Path marks, Optional<Path> program) {
  /** The folders of a program whose banks' files are in {@code bank}. */
  public static PayOutFolders ofBank(Path bank) {
    return new PayOutFolders(
        BankFolder.orders(bank),
        bank.resolveSibling("payments"),
        bank,
        Optional.of(programOf(bank)));
  }

  /**
   * The folders of a command with the option {@code --out}.
   *
   * @param out its value; empty without the option
   * @param bank that of the program's default folder
   */
  public static PayOutFolders ofCommand(Optional<Path> out, Path bank) {
    if (out.isEmpty()) {
      return ofBank(bank);
    }
    Path folder = out.get();
    Path marks = bankOf(folder).orElse(FolderId.exists(programOf(bank)) ? bank : folder);
    return new PayOutFolders(folder, folder, marks, Optional.empty());
  }

  /** Recognises the two folders of a program, which its console passes as {@code --out}. */
  private static Optional<Path> bankOf(Path out) {
    Path folder = out.toAbsolutePath().normalize();
    if (folder.endsWith("bank/out")) {
      return Optional.of(folder.getParent());
    }
    return Optional.of(folder.resolveSibling("bank"))
        .filter(bank -> folder.endsWith("payments") && FolderId.exists(folder.getParent()));
  }

  private static Path programOf(Path bank) {
    return bank.toAbsolutePath().getParent();
  }
}

package io.tallystick.nostro.payout;

import io.tallystick.base.Checks;
import io.tallystick.nostro.load.BankFolder;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.program.inbox.FolderId;
import io.tallystick.program.treasury.BookingMarks;
import java.nio.file.Path;
import java.util.List;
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
  private static final String BANK = "bank";

  /**
   * The folders of a program whose banks' files are in {@code bank}.
   *
   * @param bank the subfolder {@code bank}. Its parent gets the program's id and the advices
   */
  public static PayOutFolders ofBank(Path bank) {
    Checks.that(bank.endsWith(BANK), "banks' files are in the subfolder bank");
    return new PayOutFolders(
        BankFolder.orders(bank),
        bank.resolveSibling("payments"),
        bank,
        Optional.of(bank.toAbsolutePath().getParent()));
  }

  BookingMarks bookingMarks(MemberMoney money) {
    // A command with --out and without --folder leaves its mark beside its file.
    return new BookingMarks(
        money.ledger(), money.program(), money.none(), marks, List.of(orders, advices));
  }

  /** The folders of a command with the options {@code --folder} and {@code --out}. */
  public static PayOutFolders ofCommand(Path program, Optional<Path> out) {
    Path bank = program.resolve(BANK);
    if (out.isEmpty()) {
      return ofBank(bank);
    }
    Path named = out.get();
    return new PayOutFolders(
        named, named, FolderId.exists(program) ? bank : named, Optional.empty());
  }
}

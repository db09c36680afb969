package io.tallystick.gatling.feed;

import io.tallystick.gatling.ledger.Accounts;
import io.tallystick.gatling.transfer.Details;
import io.tallystick.gatling.transfer.IdSequence;
import io.tallystick.gatling.transfer.Transfer;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Draws the transfers of one bank's request. They debit the bank's own accounts and credit those of
 * any bank. All banks number their accounts alike.
 */
public final class BankRows {
  private static final long AMOUNT_MAX = 100_000;

  private BankRows() {}

  /**
   * @param banks codes of participants
   * @param accounts of each bank
   */
  public static Feed of(IdSequence ids, List<String> banks, Accounts accounts, int rows) {
    SplittableRandom random = new SplittableRandom();
    return new Feed(TransferRows.KEY, () -> next(ids, banks, accounts, rows, random));
  }

  private static List<Transfer> next(
      IdSequence ids, List<String> banks, Accounts accounts, int rows, SplittableRandom random) {
    String owner = banks.get(random.nextInt(banks.size()));
    List<Transfer> transfers = new ArrayList<>(rows);
    for (int i = 0; i < rows; i++) {
      String payee = banks.get(random.nextInt(banks.size()));
      long credit = accounts.draw(random);
      long debit = accounts.drawOther(random, credit);
      transfers.add(
          Transfer.of(
                  ids.next(), 0, 0, 1 + random.nextLong(AMOUNT_MAX), accounts.currency().number())
              .with(Details.of(owner, idOf(debit, owner), idOf(credit, payee))));
    }
    return transfers;
  }

  private static Id idOf(long number, String bank) {
    return new Id(0, number).numberIn(bank);
  }
}

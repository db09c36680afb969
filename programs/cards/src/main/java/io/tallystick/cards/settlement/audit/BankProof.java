package io.tallystick.cards.settlement.audit;

import io.tallystick.program.ledger.AccountKind;
import io.tallystick.program.ledger.ChainRow;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.Settled;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The bank's reports in a chain. Each backs members' money once. */
final class BankProof {
  private static final String BANK = "cards-bank:";

  private final List<ChainRow> chain;

  /** By currency, minor units of the credit entries that no pay-in has used. */
  private final Map<String, Long> entries = new HashMap<>();

  /** Unused moves of payments that earlier entries have reported. They state no amount. */
  private int moves;

  BankProof(List<ChainRow> chain) {
    this.chain = chain;
    for (ChainRow row : chain) {
      Movement moved = row.transfer().movement();
      boolean isCredit = moved.credit().startsWith(BANK);
      if (row.isOwn() && row.transfer().code() == Codes.BANK_ENTRY && isCredit) {
        entries.merge(moved.ledger(), moved.amount(), Long::sum);
      } else if (row.isOwn()
          && row.transfer().code() == Codes.BANK_MOVE
          && (isCredit || moved.debit().startsWith(BANK))) {
        moves++;
      }
    }
  }

  /** Whether a report backs a credit of a member's funds, which uses the report up. */
  boolean backs(int at) {
    Settled row = chain.get(at).transfer();
    Movement moved = row.movement();
    if (Target.isDebt(moved.debit())) {
      return coversDebit(at);
    }
    if (!Target.isFunds(moved.credit()) || !isOfBank(moved.debit())) {
      return false;
    }
    if (row.code() == Codes.BANK_BACK) {
      // An order has come back.
      return at > 0
          && Set.of(Codes.BANK_STATE, Codes.BANK_ORDER_STEP)
              .contains(chain.get(at - 1).transfer().code());
    }
    if (isMoveNext(at) && moves > 0) {
      moves--;
      return true;
    }
    long left = entries.getOrDefault(moved.ledger(), 0L) - moved.amount();
    if (left >= 0) {
      entries.put(moved.ledger(), left);
    }
    return left >= 0;
  }

  private static boolean isOfBank(String account) {
    return AccountKind.EXTERNAL.includes(account) || AccountKind.CARD_BANKS.includes(account);
  }

  /** The record of a move follows its money, after at most a repayment. */
  private boolean isMoveNext(int at) {
    return chain.subList(at + 1, chain.size()).stream()
        .map(row -> row.transfer().code())
        .dropWhile(code -> code == Codes.BANK_DEBT)
        .limit(1)
        .anyMatch(code -> code == Codes.BANK_MOVE);
  }

  /** A member that lacks what the bank takes back is lent it for the next row. */
  private boolean coversDebit(int at) {
    Movement lent = chain.get(at).transfer().movement();
    return chain.subList(at + 1, chain.size()).stream()
        .limit(1)
        .filter(next -> next.transfer().phase().type() == Phase.Type.SINGLE)
        .map(next -> next.transfer().movement())
        .anyMatch(
            next ->
                next.debit().equals(lent.credit())
                    && isOfBank(next.credit())
                    && next.amount() >= lent.amount());
  }
}

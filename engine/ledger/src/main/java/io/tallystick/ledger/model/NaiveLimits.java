package io.tallystick.ledger.model;

import static io.tallystick.protocol.TransferFlags.BALANCING_CREDIT;
import static io.tallystick.protocol.TransferFlags.BALANCING_DEBIT;
import static io.tallystick.protocol.TransferFlags.CLOSING_CREDIT;
import static io.tallystick.protocol.TransferFlags.CLOSING_DEBIT;
import static io.tallystick.protocol.TransferFlags.PENDING;
import static io.tallystick.protocol.TransferFlags.POST_PENDING_TRANSFER;
import static io.tallystick.protocol.TransferFlags.VOID_PENDING_TRANSFER;

import io.tallystick.protocol.member.KeyLimit;
import io.tallystick.protocol.member.KeyLimit.Kind;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** What a limited key may submit. */
final class NaiveLimits {
  private NaiveLimits() {}

  /**
   * @param hold the open hold that the row ends, if the submitter is a party to it; else null
   * @param dr the debit account of the transfer or that hold; null if it is not the submitter's to
   *     use
   * @param cr the credit account; null if there is none
   */
  static boolean permit(
      List<KeyLimit> limits,
      NaiveEscrows.Row row,
      NaiveTransfer hold,
      NaiveAccount dr,
      NaiveAccount cr) {
    NaiveTransfer t = row.transfer();
    return limits.isEmpty()
        || limits.stream()
            .filter(limit -> kinds(t).contains(limit.kind()))
            .filter(limit -> limit.code() == t.code() || (t.resolves() && t.code() == 0))
            .filter(limit -> hold == null || limit.code() == hold.code())
            .anyMatch(
                limit ->
                    dr == null
                        || cr == null
                        || (limit.debitAccountCode() == dr.code()
                            && limit.creditAccountCode() == cr.code()
                            && (!limit.ownAccounts() || (row.actsFor(dr) && row.actsFor(cr)))));
  }

  private static Set<Kind> kinds(NaiveTransfer t) {
    int phases =
        Integer.bitCount(t.flags() & (PENDING | POST_PENDING_TRANSFER | VOID_PENDING_TRANSFER));
    if (phases > 1 || t.isEscrow() || t.is(CLOSING_DEBIT | CLOSING_CREDIT)) {
      return Set.of();
    } else if (phases == 1) {
      return Set.of(
          t.is(PENDING) ? Kind.HOLD : t.is(POST_PENDING_TRANSFER) ? Kind.POST : Kind.VOID);
    }
    Set<Kind> kinds = EnumSet.of(Kind.TRANSFER);
    if (t.amount().signum() == 0) {
      kinds.add(Kind.MARK);
    }
    if (t.is(BALANCING_DEBIT) && t.is(BALANCING_CREDIT)) {
      kinds.add(Kind.BALANCING);
    }
    return kinds;
  }
}

package io.tallystick.nostro.money;

import io.tallystick.nostro.table.Nostro;
import java.util.List;

/** The money of members who pay in first, so that a debit beyond a balance is a debt. */
public interface PrefundedMoney extends MemberMoney {

  /**
   * Credit line of a member's account, in minor units: credited to it, but not the member's money.
   */
  default long creditLine(String member, String currency) {
    return 0;
  }

  @Override
  List<Typed> typedPayIns(Nostro nostro, long fromNs, long toNs);

  @Override
  default Debts debts() {
    return new Debts(this);
  }
}

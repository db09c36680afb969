package io.tallystick.cards.scheme.window;

import io.tallystick.cards.scheme.error.ClearingError;
import io.tallystick.cards.scheme.event.settlement.SuspensionChanged;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.MemberAccounts;
import io.tallystick.client.Balances;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.treasury.Treasury.Booking;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Suspends and reinstates members. A member is suspended while its account {@link
 * Accounts#suspended} has a balance of 1, so one request reads all members as of any time. Not
 * thread-safe.
 */
public final class Suspensions {
  private final Ledger ledger;
  private final Ids ids = new Ids();

  public Suspensions(Ledger ledger) {
    this.ledger = ledger;
  }

  /**
   * Those of some members that are suspended at a time.
   *
   * @param atNs nanoseconds since 1970, or {@link Ledger#NOW}
   */
  public static Set<String> at(Ledger ledger, Collection<String> members, long atNs) {
    Map<String, Balances> balances =
        ledger.balances(members.stream().map(Accounts::suspended).toList(), atNs);
    return members.stream()
        .filter(member -> balances.get(Accounts.suspended(member)).net() > 0)
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Requests a member's suspension. A second person approves it. */
  public PaymentOutcome suspend(String member, String reason, String who) {
    return change(member, /* suspends= */ true, reason, who);
  }

  /** Requests the end of a member's suspension. A second person approves it. */
  public PaymentOutcome reinstate(String member, String reason, String who) {
    return change(member, /* suspends= */ false, reason, who);
  }

  private PaymentOutcome change(String member, boolean suspends, String reason, String who) {
    String account = Accounts.suspended(member);
    Balances before = ledger.balance(account);
    if ((before.net() > 0) == suspends) {
      return PaymentOutcome.DONE_BEFORE;
    }
    ledger.open(List.of(MemberAccounts.suspended(member)));
    long number = before.creditsPosted() + before.debitsPosted();
    SuspensionChanged change = new SuspensionChanged(member, suspends, reason, who);
    Evidence evidence = Evidence.NONE.and("The requester's reason: " + reason);
    Booking booking =
        new Booking(
            attempt -> change.posting(number, ids, attempt),
            () ->
                ClearingError.REQUEST_WAITING.error(
                    "another request for " + member + " waits: approve or decline that one first"),
            Answers::refused);
    return FourEyes.request(ledger, booking, evidence, row -> List.of());
  }
}

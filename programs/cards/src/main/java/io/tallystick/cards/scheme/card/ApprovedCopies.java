package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.event.cardholder.CopyRecorded;
import java.util.HashSet;
import java.util.Set;

/** The copies of one message that may have got its approval, and those that were answered late. */
public final class ApprovedCopies {
  private final Set<Integer> approved = new HashSet<>();
  private final Set<Integer> late = new HashSet<>();
  private boolean isWithdrawn;

  public void add(int copy) {
    approved.add(copy);
  }

  public void apply(CopyRecorded.Step step, int copy) {
    if (step == CopyRecorded.Step.REPEATED) {
      add(copy);
    } else {
      approved.remove(copy);
      late.add(copy);
      isWithdrawn |= step == CopyRecorded.Step.WITHDRAWN;
    }
  }

  /** Includes the late ones. */
  public int count() {
    return approved.size() + late.size();
  }

  /** Whether this very copy may have got the approval. */
  public boolean lists(int copy) {
    return approved.contains(copy);
  }

  /** Whether no other copy can withdraw the approval while this copy has it. */
  public boolean isKeptFor(int copy) {
    return lists(copy) || lists(CardRequest.NEVER_WITHDRAWN);
  }

  /** Whether a copy that did not get the approval has yet to record that. */
  public boolean awaitsWithdrawalOf(int copy) {
    return !isWithdrawn && !late.contains(copy) && !lists(CardRequest.NEVER_WITHDRAWN);
  }

  public boolean hasOtherThan(int copy) {
    return approved.stream().anyMatch(other -> other != copy);
  }

  public boolean isWithdrawn() {
    return isWithdrawn;
  }
}

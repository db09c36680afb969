package io.tallystick.cards.scheme.presentment;

import io.tallystick.cards.scheme.event.clearing.RecordCleared;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.Attempts;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.LedgerLookups;
import io.tallystick.program.ledger.Lookup;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Finds the original records of reversals and disputes, thousands in one request. */
public final class Originals {
  /** Number of records looked up together; each has two ids. */
  public static final int TOGETHER_MAX = Ledger.ROWS_MAX / RecordTransfers.LEGS;

  private final LedgerLookups ledger;

  public Originals(LedgerLookups ledger) {
    this.ledger = ledger;
  }

  /**
   * The first ids of a record that no refusal has used up.
   *
   * @param cleared the record that has taken them
   * @param isDisputed whether a dispute has taken them, so that its sale cannot be reversed
   */
  public record Slot(int attempt, Optional<Original> cleared, boolean isDisputed) {}

  /** The cleared record of each ARN that has one. */
  public Map<String, Original> find(Collection<String> arns) {
    Map<String, Original> originals = new HashMap<>();
    slots(arns, false)
        .forEach((arn, slot) -> slot.cleared().ifPresent(one -> originals.put(arn, one)));
    return originals;
  }

  /**
   * The slot of each ARN.
   *
   * @param ofReversals whether to read those of the reversals of these records instead
   */
  public Map<String, Slot> slots(Collection<String> arns, boolean ofReversals) {
    Map<String, Slot> slots = new HashMap<>();
    Attempts.inRounds(
        List.copyOf(arns), (open, attempt) -> addSlots(open, attempt, ofReversals, slots));
    return slots;
  }

  /** Returns the ARNs whose ids for this attempt are used up. */
  private List<String> addSlots(
      List<String> open, int attempt, boolean ofReversals, Map<String, Slot> slots) {
    Ids ids = new Ids();
    List<Id> legs = new ArrayList<>();
    for (String arn : open) {
      for (int leg = 0; leg < RecordTransfers.LEGS; leg++) {
        legs.add(RecordCleared.id(arn, ofReversals, attempt, leg, ids));
      }
    }
    List<Lookup> found = ledger.findAll(legs);
    List<String> refused = new ArrayList<>();
    for (int at = 0; at < open.size(); at++) {
      Lookup principal = found.get(2 * at);
      Lookup fee = found.get(2 * at + 1);
      if (principal.transfer().isEmpty() && (principal.isRefused() || fee.isRefused())) {
        refused.add(open.get(at));
        continue;
      }
      if (principal.transfer().filter(one -> one.code() == Code.DISPUTE_MARK).isPresent()) {
        slots.put(open.get(at), new Slot(attempt, Optional.empty(), true));
        continue;
      }
      // The chain may have settled between the two lookups.
      Id feeId = legs.get(2 * at + 1);
      Supplier<Settled> interchange =
          () -> fee.transfer().or(() -> ledger.find(feeId)).orElseThrow();
      slots.put(
          open.get(at),
          new Slot(
              attempt,
              principal.transfer().map(one -> new Original(one, interchange.get())),
              false));
    }
    return refused;
  }
}

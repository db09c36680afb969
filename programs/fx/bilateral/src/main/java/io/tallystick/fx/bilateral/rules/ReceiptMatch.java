package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.event.ReceiptEvent;
import java.util.List;
import java.util.Optional;

/**
 * An entry with what it settles.
 *
 * @param parts all of one counterparty; at least one
 * @param claim the tolerated shortfall on the last part, in minor units
 */
public record ReceiptMatch(UnappliedEntry entry, List<ReceiptEvent.Applied> parts, long claim) {
  public String counterparty() {
    return parts.get(0).counterparty();
  }

  public List<FixingName> names() {
    return parts.stream().map(ReceiptEvent.Applied::fixing).toList();
  }

  public Optional<ReceiptEvent.Claimed> claimed() {
    return claim == 0
        ? Optional.empty()
        : Optional.of(
            new ReceiptEvent.Claimed(
                entry.name(), parts.get(parts.size() - 1).fixing(), entry.rest().sized(claim)));
  }
}

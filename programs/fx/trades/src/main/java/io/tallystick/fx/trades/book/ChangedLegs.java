package io.tallystick.fx.trades.book;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.error.TradeError;
import java.util.List;

/**
 * Turns a change that came over FIX into one change for each trade that it concerns. A swap is two
 * trades, and a drop copy names its fill by an ExecID instead of a reference. Pure.
 */
public final class ChangedLegs {
  private final TradeVersions versions;

  public ChangedLegs(TradeVersions versions) {
    this.versions = versions;
  }

  /** Fails if the change fits no trade, or several. */
  public List<TradeMessage> of(TradeMessage change) {
    if (change.delivery().isEmpty()) {
      return List.of(change);
    }
    if (!change.delivery().get().report().isDropCopy()) {
      return ofCaptureReport(change);
    }
    return change.action() == Action.CANCEL
        ? new NamedFills(versions, change).bust()
        : change.legs().stream().map(leg -> new NamedFills(versions, leg).correction()).toList();
  }

  private List<TradeMessage> ofCaptureReport(TradeMessage change) {
    String far = LegReferences.far(change.replaces());
    if (change.isSwap() || ReferenceUses.of(versions, change, far).own().isEmpty()) {
      return change.legs();
    }
    if (change.action() == Action.AMEND) {
      throw ambiguous(
          change,
          "it is a swap: state both legs, or name one as %s or %s"
              .formatted(change.replaces() + ReferenceUses.SEPARATOR + 1, far));
    }
    return List.of(
        change,
        new TradeMessage(
            Action.CANCEL,
            change.bank(),
            LegReferences.far(change.reference()),
            far,
            change.content(),
            change.route()));
  }

  private static TallystickException ambiguous(TradeMessage change, String remedy) {
    return TradeError.REFERENCE_AMBIGUOUS.field("replaces", change.replaces(), remedy);
  }
}

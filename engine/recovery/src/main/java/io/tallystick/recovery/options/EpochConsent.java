package io.tallystick.recovery.options;

import io.tallystick.config.NodeOptions;
import java.util.Set;

/**
 * The loss that an operator has accepted. A cluster's history gets a new epoch only with it.
 *
 * @param place the recovered node, and the peers that must be asked first
 * @param isGiven {@code --new-epoch}
 * @param givenUp {@code --give-up}: silent nodes, whose later transfers may be lost
 */
public record EpochConsent(NodeOptions.Place place, boolean isGiven, Set<Integer> givenUp) {
  /** Enough for a single node. */
  public static final EpochConsent NONE =
      new EpochConsent(NodeOptions.Place.SINGLE, false, Set.of());

  public EpochConsent {
    givenUp = Set.copyOf(givenUp);
  }
}

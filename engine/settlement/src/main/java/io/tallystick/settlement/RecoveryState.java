package io.tallystick.settlement;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * What a ledger node could be recovered from, and what its last recovery has left to do.
 *
 * @param holdsPayOuts whether a recovery still waits for an operator's confirmation
 * @param isDrill whether the node runs on the folder of {@code recover --drill}
 * @param voters number of voting members, as the node knows them
 * @param votersExpected number of nodes in its list of peers that were not removed
 * @param backup evaluated only on demand, since it reads a batch header from the local store
 */
public record RecoveryState(
    boolean holdsPayOuts,
    boolean isDrill,
    int voters,
    int votersExpected,
    Supplier<Backup> backup) {
  /**
   * @param archive empty if the node has none
   * @param copy empty if the archive has none
   * @param lostPolicies names of the guarded accounts whose policy is lost
   */
  public record Backup(Optional<Place> archive, Optional<Place> copy, List<String> lostPolicies) {}

  /**
   * An archive's folder, or its copy.
   *
   * @param height of its last batch; empty while it cannot be read
   * @param ageMs age of the oldest batch that it lacks; 0 if it lacks none
   * @param verifiedAtMs when it had last been reread completely, since 1970; empty if never
   */
  public record Place(
      String address,
      OptionalLong height,
      long ageMs,
      OptionalLong verifiedAtMs,
      Optional<String> failure) {}
}

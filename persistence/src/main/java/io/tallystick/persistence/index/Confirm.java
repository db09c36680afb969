package io.tallystick.persistence.index;

/**
 * Compares a match with the wanted id by reading the stored record, which only the owner of the
 * records can do.
 */
@FunctionalInterface
public interface Confirm {
  /**
   * Whether record {@code number} has this id in the role given by {@code kind}. Called on the
   * thread of the lookup, at most a few times; {@code number} is below the lookup's limit.
   */
  boolean matches(int kind, long number, long idHigh, long idLow);

  /** Asks {@code next} only if this one matches. */
  default Confirm and(Confirm next) {
    return (kind, number, idHigh, idLow) ->
        matches(kind, number, idHigh, idLow) && next.matches(kind, number, idHigh, idLow);
  }
}

package io.tallystick.fx.trades.book;

/**
 * References shared by both sides of a trade. Empty if unknown.
 *
 * @param uti unique transaction identifier (ISO 23897)
 * @param brokerReference reference of the broker or venue
 */
public record References(String uti, String brokerReference) {
  /** No references. */
  public static final References NONE = new References("", "");

  boolean hasUtiOf(References other) {
    return !uti.isEmpty() && uti.equals(other.uti);
  }

  boolean hasBrokerReferenceOf(References other) {
    return !brokerReference.isEmpty() && brokerReference.equals(other.brokerReference);
  }

  /** Whether both have a UTI and the two differ, so that they are not the same trade. */
  public boolean hasOtherUti(References other) {
    return differ(uti, other.uti);
  }

  /** Whether both sides have a reference of the same kind and the values differ. */
  boolean contradicts(References other) {
    return differ(uti, other.uti) || differ(brokerReference, other.brokerReference);
  }

  static boolean differ(String ours, String theirs) {
    return !ours.isEmpty() && !theirs.isEmpty() && !ours.equals(theirs);
  }
}

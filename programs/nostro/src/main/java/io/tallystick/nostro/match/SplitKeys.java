package io.tallystick.nostro.match;

/** The keys of the two payments that replace an item of which operators have assigned a part. */
public record SplitKeys(String part, String rest) {
  /**
   * @param nostro short name, which begins every key
   * @param item the name for commands
   */
  public static SplitKeys of(String nostro, String item) {
    String prefix = nostro + "/split/" + item;
    return new SplitKeys(prefix + "/part", prefix + "/rest");
  }
}

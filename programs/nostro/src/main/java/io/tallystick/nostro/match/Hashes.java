package io.tallystick.nostro.match;

/** Hashes of 64 bits that stand for references in memory. They are stored, so they never change. */
public final class Hashes {
  private static final long FNV_OFFSET = 0xcbf29ce484222325L;
  private static final long FNV_PRIME = 0x100000001b3L;

  private Hashes() {}

  /** FNV-1a over the text in capitals; 0 for an empty text. */
  public static long of(String text) {
    long hash = FNV_OFFSET;
    for (int at = 0; at < text.length(); at++) {
      hash = (hash ^ Character.toUpperCase(text.charAt(at))) * FNV_PRIME;
    }
    return text.isEmpty() ? 0 : hash;
  }

  /** Combines two numbers; their order matters. */
  public static long of(long first, long second) {
    return mix(mix(first) + second);
  }

  /** One step of SplitMix64. */
  private static long mix(long value) {
    long mixed = value + 0x9e3779b97f4a7c15L;
    mixed = (mixed ^ (mixed >>> 30)) * 0xbf58476d1ce4e5b9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
    return mixed ^ (mixed >>> 31);
  }
}

package io.tallystick.rehearsal;

import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.IntSupplier;

/**
 * The random choices of one party. They depend only on the seed and the party's name, so a party
 * that draws more often does not shift the numbers of any other.
 */
public final class Dice {
  /** In basis points. Even the roughest run lets some steps succeed. */
  private static final int FAULT_CHANCE_MAX = 9_000;

  public final Random random;
  private final IntSupplier roughness;

  /**
   * @param roughness scales the chance of every fault, in percent; 0 while the world is calm
   */
  public Dice(int seed, String party, IntSupplier roughness) {
    // Neighbouring seeds of Random begin with nearly the same numbers.
    this.random =
        new Random(new SplittableRandom(((long) party.hashCode() << 32) + seed).nextLong());
    this.roughness = roughness;
  }

  /** A number from 0 to {@code bound - 1}. */
  public int below(int bound) {
    return random.nextInt(bound);
  }

  public boolean chance(int percent) {
    return below(100) < percent;
  }

  /** A {@link #chance} that never comes while the world is calm. */
  public boolean fault(int percent) {
    return below(10_000) < Math.min(FAULT_CHANCE_MAX, percent * roughness.getAsInt());
  }

  public <T> T anyOf(List<T> choices) {
    return choices.get(below(choices.size()));
  }

  public void shuffle(List<?> list) {
    Collections.shuffle(list, random);
  }
}

package io.tallystick.nostro.match;

import java.util.Arrays;
import java.util.stream.LongStream;

/** The references of one report, as {@link Hashes}; 0 stands for none. */
public final class ReferenceSet {
  /** Keeps a report's note within its limit. */
  private static final int REFERENCES_MAX = 10;

  private final long bank;
  private final long uetr;
  private final long[] all;

  /** The bank's own reference, the UETR and any others. */
  public ReferenceSet(long bank, long uetr, LongStream others) {
    this.bank = bank;
    this.uetr = uetr;
    this.all =
        LongStream.concat(LongStream.of(bank, uetr), others)
            .filter(one -> one != 0)
            .distinct()
            .limit(REFERENCES_MAX)
            .toArray();
  }

  public long bank() {
    return bank;
  }

  public long uetr() {
    return uetr;
  }

  public LongStream all() {
    return Arrays.stream(all);
  }

  boolean sharesAny(ReferenceSet other) {
    for (long reference : all) {
      if (other.has(reference)) {
        return true;
      }
    }
    return false;
  }

  /** Whether either report quotes the bank's reference of the other, in any field. */
  boolean sharesBankReference(ReferenceSet other) {
    return has(other.bank) || other.has(bank);
  }

  /** Whether both have a reference of the bank, and neither quotes the other's. */
  boolean differsInBankReference(ReferenceSet other) {
    return bank != 0 && other.bank != 0 && !sharesBankReference(other);
  }

  /** Whether they have a reference in common that is not the bank's. */
  boolean sharesPayerReference(ReferenceSet other) {
    return besideBanks(other).anyMatch(other::has);
  }

  private LongStream besideBanks(ReferenceSet other) {
    return all().filter(one -> one != bank && one != other.bank);
  }

  /** Whether they may be two payments of one batch, which has the bank's reference. */
  boolean sharesOnlyBankReference(ReferenceSet other) {
    return sharesBankReference(other)
        && besideBanks(other).findAny().isPresent()
        && other.besideBanks(this).findAny().isPresent()
        && !sharesPayerReference(other);
  }

  boolean sharesUetr(ReferenceSet other) {
    return uetr != 0 && uetr == other.uetr;
  }

  boolean differsInUetr(ReferenceSet other) {
    return uetr != 0 && other.uetr != 0 && uetr != other.uetr;
  }

  private boolean has(long reference) {
    for (long own : all) {
      if (own == reference) {
        return true;
      }
    }
    return false;
  }
}

package io.tallystick.program.projection;

import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** The transfers of a {@link Projection}. */
@FunctionalInterface
public interface Feed {
  /**
   * The end of a read.
   *
   * @param completeNs no further transfer will settle up to this time; may be 0
   * @param skipped transfers that were read, but not passed on
   */
  record Progress(long completeNs, long skipped) {}

  /**
   * Passes on the transfers of a period, oldest first. Times are inclusive, in nanoseconds since
   * 1970.
   *
   * @param toNs may be in the future
   */
  Progress read(Ledger ledger, long fromNs, long toNs, Consumer<Settled> each);

  /** Leaves out the transfers that fail a test. */
  default Feed where(Predicate<Settled> isWanted) {
    return (ledger, fromNs, toNs, each) -> {
      LongAdder skipped = new LongAdder();
      LongAccumulator newestNs = new LongAccumulator(Math::max, 0);
      Progress all =
          read(
              ledger,
              fromNs,
              toNs,
              transfer -> {
                newestNs.accumulate(transfer.timestampNs());
                if (isWanted.test(transfer)) {
                  each.accept(transfer);
                } else {
                  skipped.increment();
                }
              });
      return new Progress(
          Math.max(all.completeNs(), newestNs.get()), all.skipped() + skipped.sum());
    };
  }

  /** Skips for good what is older than a time, in nanoseconds since 1970, which may advance. */
  default Feed notBefore(LongSupplier firstNs) {
    return (ledger, fromNs, toNs, each) ->
        read(ledger, Math.max(fromNs, firstNs.getAsLong()), toNs, each);
  }

  /** The program's transfers of one account. */
  static Feed ofAccount(String account) {
    return (ledger, fromNs, toNs, each) -> {
      ledger.transfersOf(account, fromNs, toNs, each);
      return new Progress(0, 0);
    };
  }

  /** The program's transfers with one of these codes. */
  static Feed ofCodes(int... codes) {
    return new CodeFeed(CodeFeed.PART_ROWS, codes);
  }
}

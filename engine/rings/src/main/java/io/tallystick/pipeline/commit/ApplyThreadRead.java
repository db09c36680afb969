package io.tallystick.pipeline.commit;

/** A read of the ledger's state, such as the lookup of the account that a transfer debits. */
@FunctionalInterface
public interface ApplyThreadRead<T> {
  /**
   * Called at most once, on the apply thread between two batches. It must be short, since
   * settlement waits for it. An exception fails only this read.
   */
  T read();
}

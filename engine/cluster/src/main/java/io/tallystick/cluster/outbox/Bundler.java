package io.tallystick.cluster.outbox;

import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Sends small items to one actor of another node, together if they wait at the same time. Items
 * keep their order. Thread-safe; callers limit the number of items.
 *
 * @param <T> the items
 */
public final class Bundler<T> {
  /** Maximum size of a bundle, well within the smallest frame. A larger item travels alone. */
  public static final int BYTES_MAX = 32 << 10;

  /** Turns the items that waited together into messages for the receiver. */
  @FunctionalInterface
  public interface Packer<T, M> {
    /**
     * Called once for each bundle, which is never empty, on the thread that sends the outbox's
     * round. Must not block.
     */
    List<M> pack(List<T> items);
  }

  private final Outbox outbox;
  private final ActorRef<Object> receiver;
  private final ToIntFunction<T> bytes;
  private final Packer<T, ?> packer;

  /**
   * @param bytes the maximum size of an item
   */
  public <M> Bundler(
      Outbox outbox, ActorRef<M> receiver, ToIntFunction<T> bytes, Packer<T, M> packer) {
    this.outbox = outbox;
    this.receiver = receiver.unsafeUpcast();
    this.bytes = bytes;
    this.packer = packer;
  }

  public void add(T item, Wait wait) {
    outbox.add(this, item, bytes.applyAsInt(item), wait);
  }

  List<Parcel> pack(List<T> items) {
    return packer.pack(items).stream().map(message -> new Parcel(receiver, message)).toList();
  }
}

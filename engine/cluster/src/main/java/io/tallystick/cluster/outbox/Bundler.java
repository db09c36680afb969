package io.tallystick.cluster.outbox;

import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.function.Function;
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

  private final Outbox outbox;
  private final ToIntFunction<T> bytes;
  private final Function<List<T>, List<Parcel>> pack;

  /**
   * @param bytes the maximum size of an item
   * @param pack creates the messages for a bundle of items, which is never empty; must not block
   */
  public <M> Bundler(
      Outbox outbox,
      ActorRef<M> receiver,
      ToIntFunction<T> bytes,
      Function<List<T>, List<M>> pack) {
    this.outbox = outbox;
    this.bytes = bytes;
    this.pack =
        items ->
            pack.apply(items).stream()
                .map(message -> new Parcel(receiver.unsafeUpcast(), message))
                .toList();
  }

  public void add(T item, Wait wait) {
    outbox.add(this, item, bytes.applyAsInt(item), wait);
  }

  List<Parcel> pack(List<T> items) {
    return pack.apply(items);
  }
}

package io.tallystick.cluster.outbox;

import io.tallystick.cluster.wire.WireWriter;
import java.util.ArrayList;
import java.util.List;

/** The items that leave an {@link Outbox} together, in order. Not thread-safe. */
final class Round {
  /** With the envelopes around it, this fits the smallest frame that a node accepts. */
  static final int PACKET_BYTES_MAX = 2 * Bundler.BYTES_MAX;

  /** Room for the head of a bundle, which may contain an address. */
  private static final int HEAD_BYTES = 2 * WireWriter.TEXT_BYTES_MAX;

  private final List<Bundle<?>> bundles = new ArrayList<>();

  /** Consecutive items of one bundler. */
  private static final class Bundle<T> {
    private final Bundler<T> bundler;
    private final List<T> items = new ArrayList<>();
    private long bytes;

    Bundle(Bundler<T> bundler) {
      this.bundler = bundler;
    }

    /** Items without a size travel even with a large one. */
    boolean hasRoomFor(int more) {
      return bytes == 0 || bytes + more <= Bundler.BYTES_MAX;
    }

    List<Parcel> pack() {
      return bundler.pack(items);
    }
  }

  boolean isEmpty() {
    return bundles.isEmpty();
  }

  <T> void add(Bundler<T> bundler, T item, int bytes) {
    Bundle<T> bundle = withRoom(bundler, bytes);
    bundle.items.add(item);
    bundle.bytes += bytes;
  }

  @SuppressWarnings("unchecked") // A bundle has the type of its bundler.
  private <T> Bundle<T> withRoom(Bundler<T> bundler, int bytes) {
    Bundle<?> last = isEmpty() ? null : bundles.get(bundles.size() - 1);
    if (last != null && last.bundler == bundler && last.hasRoomFor(bytes)) {
      return (Bundle<T>) last;
    }
    Bundle<T> next = new Bundle<>(bundler);
    bundles.add(next);
    return next;
  }

  /** Its messages, in as few groups as fit one frame each. */
  List<List<Parcel>> packets() {
    List<List<Parcel>> packets = new ArrayList<>(1);
    long bytes = 0;
    for (Bundle<?> bundle : bundles) {
      List<Parcel> parcels = bundle.pack();
      long more = bundle.bytes + (long) parcels.size() * HEAD_BYTES;
      if (packets.isEmpty() || bytes + more > PACKET_BYTES_MAX) {
        packets.add(new ArrayList<>());
        bytes = 0;
      }
      packets.get(packets.size() - 1).addAll(parcels);
      bytes += more;
    }
    return packets;
  }
}

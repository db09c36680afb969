package io.tallystick.persistence.entity;

import akka.serialization.SerializerWithStringManifest;
import io.tallystick.persistence.error.PersistenceError;

/**
 * Stores the bytes of events and snapshots unchanged. Identifier and manifest are stored with each
 * and must never change.
 */
public final class EntityEventSerializer extends SerializerWithStringManifest {
  /** Listed in the kryo package's table of all identifiers. */
  public static final int IDENTIFIER = 1_861_004;

  /** Serializer manifest stored with events. */
  public static final String MANIFEST = "event-1";

  /** Serializer manifest stored with snapshots. */
  public static final String SNAPSHOT_MANIFEST = "snapshot-1";

  @Override
  public int identifier() {
    return IDENTIFIER;
  }

  @Override
  public String manifest(Object object) {
    return object instanceof EntityState ? SNAPSHOT_MANIFEST : MANIFEST;
  }

  @Override
  public byte[] toBinary(Object object) {
    return object instanceof EntityState state
        ? state.snapshot().orElseThrow()
        : ((EntityEvent) object).bytes();
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) {
    return switch (manifest) {
      case MANIFEST -> new EntityEvent(bytes);
      case SNAPSHOT_MANIFEST -> new EntityState(bytes);
      default -> throw PersistenceError.JOURNAL_FOREIGN_EVENT.error("Unknown manifest " + manifest);
    };
  }
}

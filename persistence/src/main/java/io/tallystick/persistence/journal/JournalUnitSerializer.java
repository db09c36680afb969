package io.tallystick.persistence.journal;

import akka.serialization.SerializerWithStringManifest;
import io.tallystick.persistence.error.PersistenceError;

/**
 * Serializes a {@link UnitEvent} for Akka: identifier {@link #IDENTIFIER}, manifest {@link
 * #MANIFEST}, bytes by {@link JournalUnitCodec}. All three are stored with every event and must
 * never change.
 */
public final class JournalUnitSerializer extends SerializerWithStringManifest {
  /** Stored with every event; listed in the kryo package's table of all identifiers. */
  public static final int IDENTIFIER = 1_861_001;

  public static final String MANIFEST = "unit-1";

  @Override
  public int identifier() {
    return IDENTIFIER;
  }

  @Override
  public String manifest(Object object) {
    return MANIFEST;
  }

  @Override
  public byte[] toBinary(Object object) {
    return object instanceof EncodedUnit encoded
        ? encoded.bytes()
        : JournalUnitCodec.encode((JournalUnit) object);
  }

  @Override
  public Object fromBinary(byte[] bytes, String manifest) {
    if (!manifest.equals(MANIFEST)) {
      throw PersistenceError.JOURNAL_FOREIGN_EVENT.error("Unknown manifest " + manifest);
    }
    return JournalUnitCodec.decode(bytes);
  }
}
